package dev.holdpoint.review.engine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import java.util.regex.Pattern;

/** Turns the engine's JSON events back into text for people. Nothing is redacted. */
final class EngineLogText {
    private static final ObjectReader JSON = new ObjectMapper().reader();
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");

    private EngineLogText() {}

    /** A line that is no event stays as it is, without colours. */
    static String of(String line) {
        return COLOUR.matcher(line.startsWith("{") ? event(line) : line).replaceAll("");
    }

    private static String event(String line) {
        JsonNode event;
        try {
            event = JSON.readTree(line);
        } catch (JsonProcessingException noEvent) {
            return line;
        }
        if (!event.has("@message")) {
            return line;
        }
        return event.path("@message").asText() + (event.has("diagnostic") ? explanation(event.path("diagnostic")) : "");
    }

    private static String explanation(JsonNode diagnostic) {
        StringBuilder text = new StringBuilder();
        if (diagnostic.hasNonNull("address")) {
            text.append("\n  with ").append(diagnostic.path("address").asText());
        }
        JsonNode range = diagnostic.path("range");
        if (range.isObject()) {
            text.append("\n  on " + range.path("filename").asText() + " line "
                    + range.at("/start/line").asInt());
        }
        JsonNode snippet = diagnostic.path("snippet");
        snippet.path("code")
                .asText()
                .lines()
                .forEach(code -> text.append("\n  | ").append(code));
        snippet.path("values")
                .forEach(value -> text.append("\n  " + value.path("traversal").asText() + " "
                        + value.path("statement").asText()));
        diagnostic
                .path("detail")
                .asText()
                .lines()
                .forEach(detail -> text.append("\n  ").append(detail));
        return text.toString();
    }
}
