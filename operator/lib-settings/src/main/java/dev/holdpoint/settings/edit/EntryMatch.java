package dev.holdpoint.settings.edit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.settings.TimeSpelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One field or item of an edited value, and the entry of the old value that it continues.
 *
 * @param position in the old value, from 0; -1 for a new entry
 * @param name empty for an item
 */
record EntryMatch(int position, Optional<String> name, JsonNode value) {
    /** In the order of the edited value. None unless both are objects or both are lists. */
    static List<EntryMatch> between(JsonNode old, JsonNode now) {
        if (old.isObject() && now.isObject()) {
            List<String> names = old.propertyStream().map(Map.Entry::getKey).toList();
            return now.propertyStream()
                    .map(it -> new EntryMatch(names.indexOf(it.getKey()), Optional.of(it.getKey()), it.getValue()))
                    .toList();
        }
        List<EntryMatch> items = new ArrayList<>();
        int from = 0;
        for (int i = 0; old.isArray() && now.isArray() && i < now.size(); i++) {
            JsonNode item = now.get(i);
            int position = IntStream.concat(
                            IntStream.range(from, old.size())
                                    .filter(at -> old.get(at).equals(item)),
                            IntStream.range(from, old.size()).filter(at -> sharesFirstField(old.get(at), item)))
                    .findFirst()
                    .orElse(-1);
            items.add(new EntryMatch(position, Optional.empty(), item));
            from = Math.max(from, position + 1);
        }
        return items;
    }

    /** The first field names an item, as {@code name} or {@code address} does. A time may have been written back in UTC. */
    private static boolean sharesFirstField(JsonNode old, JsonNode now) {
        return now.propertyStream()
                .limit(1)
                .anyMatch(it -> it.getValue().equals(old.get(it.getKey()))
                        || TimeSpelling.same(
                                it.getValue().asText(), old.path(it.getKey()).asText()));
    }

    boolean isKept() {
        return position >= 0;
    }

    JsonNode in(JsonNode old) {
        return name.map(old::get).orElseGet(() -> old.get(position));
    }
}
