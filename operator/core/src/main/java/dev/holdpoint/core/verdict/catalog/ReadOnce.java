package dev.holdpoint.core.verdict.catalog;

import dev.holdpoint.core.plan.Value;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;

/**
 * Caches the parsing of documents inside strings, because a dozen rules read the values of one chart. It contains plan
 * data, including secrets, so it lives only for one verdict.
 */
final class ReadOnce implements Function<String, Optional<Value>> {
    /** Shorter ones are read in no time, and a plan has many thousands of them. */
    private static final int SHORT = 200;

    /** Characters of all that is remembered; what was read of them takes some twenty bytes for each. */
    private static final int MOST = 1 << 19;

    /** However long they are: a rule holds both sides of a change anyway, and the next one asks for the same. */
    private static final int AT_LEAST = 4;

    private final Function<String, Optional<Value>> reader;
    private final SequencedMap<String, Optional<Value>> known = new LinkedHashMap<>();
    private long characters;

    ReadOnce(Function<String, Optional<Value>> reader) {
        this.reader = reader;
    }

    @Override
    public Optional<Value> apply(String text) {
        return text.length() < SHORT ? reader.apply(text) : remembered(text);
    }

    private synchronized Optional<Value> remembered(String text) {
        if (!known.containsKey(text)) {
            characters += text.length();
            while (characters > MOST && known.size() >= AT_LEAST) {
                characters -= known.pollFirstEntry().getKey().length();
            }
            known.put(text, reader.apply(text));
        }
        return known.get(text);
    }
}
