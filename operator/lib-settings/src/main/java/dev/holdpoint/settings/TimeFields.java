package dev.holdpoint.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.holdpoint.core.approval.Parsed;
import java.time.DateTimeException;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/**
 * Rewrites the times in a spec as its CRD stores them. The CRD's patterns tell which fields are times. A value that the CRD
 * accepts stays as it is, even with an offset, because signatures may cover it.
 */
final class TimeFields {
    private static final String DATE = "^\\d{4}-\\d{2}-\\d{2}";
    private static final String TIME_OF_DAY = "^([01]\\d|2[0-3]):[0-5]\\d$";

    /** The time of a roster's key, which has no pattern. */
    private static final String ADDED = "added";

    private TimeFields() {}

    /** Edits the value in place, and returns the first time that cannot be read. Other mistakes are left to the schema. */
    static Optional<FieldProblem> normalize(JsonNode schema, JsonNode value, String at) {
        Optional<FieldProblem> found = Optional.empty();
        for (int i = 0; value.isArray() && i < value.size() && found.isEmpty(); i++) {
            found = normalize(schema.path("items"), value.get(i), at + "[" + i + "]");
        }
        for (Map.Entry<String, JsonNode> field : value.properties()) {
            String name = field.getKey();
            found = found.or(() -> member(schema.path("properties").path(name), (ObjectNode) value, name, at));
        }
        return found;
    }

    private static Optional<FieldProblem> member(JsonNode schema, ObjectNode parent, String name, String parentAt) {
        String at = FieldProblem.child(parentAt, name);
        if (!parent.get(name).isTextual() || !schema.path("type").asText().equals("string")) {
            return normalize(schema, parent.get(name), at);
        }
        return switch (stored(schema, name, parent.get(name).asText())) {
            case Parsed.Bad<String>(var reason) -> Optional.of(FieldProblem.at(at, reason));
            case Parsed.Ok<String>(var text) -> {
                parent.put(name, text);
                yield Optional.empty();
            }
        };
    }

    private static Parsed<String> stored(JsonNode schema, String name, String text) {
        String pattern = schema.path("pattern").asText();
        if (pattern.equals(TIME_OF_DAY)) {
            return TimeSpelling.timeOfDay(text, name.equals("until")).then(time -> new Parsed.Ok<>(time.toString()));
        }
        if (pattern.equals(DATE + "$")) {
            return TimeSpelling.day(text).then(day -> new Parsed.Ok<>(day.toString()));
        }
        if ((pattern.startsWith(DATE + "T") || name.equals(ADDED)) && !isStorable(schema, text)) {
            return TimeSpelling.moment(text)
                    .then(time ->
                            new Parsed.Ok<>(time.truncatedTo(ChronoUnit.SECONDS).toString()));
        }
        return new Parsed.Ok<>(text);
    }

    private static boolean isStorable(JsonNode schema, String text) {
        // The roster is read with the laxer format, which also takes 24:00 and leap seconds.
        DateTimeFormatter format =
                schema.has("pattern") ? DateTimeFormatter.ISO_OFFSET_DATE_TIME : DateTimeFormatter.ISO_INSTANT;
        try {
            return format.parse(text).isSupported(ChronoField.INSTANT_SECONDS)
                    && FieldSchema.outOfLimits(schema, TextNode.valueOf(text)).isEmpty();
        } catch (DateTimeException e) {
            return false;
        }
    }
}
