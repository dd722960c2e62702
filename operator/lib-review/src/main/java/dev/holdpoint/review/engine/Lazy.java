package dev.holdpoint.review.engine;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.Value;
import java.io.IOException;
import java.util.Arrays;
import java.util.Set;

/**
 * A JSON value that is parsed on first use. Engines write all of a resource's values before saying which are sensitive,
 * and most resources in most plans are unchanged, so their values are never needed.
 */
final class Lazy {
    private final byte[] json;
    private final boolean marks;
    private Value value;

    private Lazy(byte[] json, boolean marks, Value value) {
        this.json = json;
        this.marks = marks;
        this.value = value;
    }

    /** Where nothing stands. */
    static Lazy nothing() {
        return new Lazy(new byte[0], false, Value.nothing());
    }

    /** Leaves the parser on the end of the value on which it stands. */
    static Lazy read(JsonParser json) throws IOException {
        JsonToken token = json.currentToken();
        if (!token.isStructStart()) {
            return new Lazy(new byte[0], marks(token), JsonSource.value(json));
        }
        DocumentBytes document = (DocumentBytes) json.getInputSource();
        document.keep();
        long start = json.currentLocation().getByteOffset() - 1;
        boolean marks = false;
        int depth = 1;
        while (depth > 0) {
            token = json.nextToken();
            if (token.isStructStart()) {
                depth++;
            } else if (token.isStructEnd()) {
                depth--;
            } else {
                marks |= marks(token);
            }
        }
        return new Lazy(document.kept(start, json.currentLocation().getByteOffset()), marks, null);
    }

    /** In a tree of marks, whatever is not a plain {@code false} counts. */
    private static boolean marks(JsonToken token) {
        return token.isScalarValue() && token != JsonToken.VALUE_FALSE && token != JsonToken.VALUE_NULL;
    }

    /** Notes the strings that these marks make sensitive. */
    void tell(Lazy sensitive, Set<String> secrets) throws IOException {
        if (sensitive.marks) {
            secrets.addAll(Marks.secrets(Marks.lay(value(), Value.nothing(), sensitive.value())));
        }
    }

    boolean same(Lazy other) {
        return Arrays.equals(json, other.json) && (json.length > 0 || value.equals(other.value));
    }

    /** @throws IOException when a text in it is too large, which nobody sees who reads it over */
    Value value() throws IOException {
        if (value == null) {
            value = JsonSource.value(json);
        }
        return value;
    }

    /** A copy that keeps only the bytes, which are much smaller than a parsed value. */
    Lazy unparsed() {
        return json.length == 0 ? this : new Lazy(json, marks, null);
    }
}
