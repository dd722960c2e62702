package dev.holdpoint.forge.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.ports.Stalled;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.function.Predicate;

/** Required fields of a forge's response, by JSON pointer. A missing or mistyped field is an error, never a default. */
public final class JsonFields {
    private JsonFields() {}

    public static long number(JsonNode json, String pointer) {
        return field(json, pointer, JsonNode::isIntegralNumber).asLong();
    }

    public static String text(JsonNode json, String pointer) {
        return field(json, pointer, JsonNode::isTextual).asText();
    }

    public static Instant time(JsonNode json, String pointer) {
        try {
            return OffsetDateTime.parse(text(json, pointer)).toInstant();
        } catch (DateTimeParseException e) {
            throw unexpected(pointer);
        }
    }

    public static JsonNode field(JsonNode json, String pointer, Predicate<JsonNode> fits) {
        JsonNode field = json.at(pointer);
        if (!fits.test(field)) {
            throw unexpected(pointer);
        }
        return field;
    }

    private static Stalled unexpected(String pointer) {
        return new Stalled("the forge's response has no usable " + (pointer.isEmpty() ? "list" : "field " + pointer)
                + "; check that spec.forge.type of the ChangeRepository names this forge's software");
    }
}
