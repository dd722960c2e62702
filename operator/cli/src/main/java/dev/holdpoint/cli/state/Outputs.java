package dev.holdpoint.cli.state;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.StateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.SortedMap;
import java.util.TreeMap;

/** The outputs of a state, in the formats of {@code terraform output}. */
final class Outputs {
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxStringLength(StateStore.MAX_STATE)
                            .build())
                    .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private static final DefaultIndenter INDENT = new DefaultIndenter("  ", "\n");
    private static final DefaultPrettyPrinter PRETTY = new DefaultPrettyPrinter(Separators.createDefaultInstance()
                    .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                    .withObjectEmptySeparator("")
                    .withArrayEmptySeparator(""))
            .withArrayIndenter(INDENT)
            .withObjectIndenter(INDENT);

    private final SortedMap<String, JsonNode> byName = new TreeMap<>();

    private Outputs() {}

    /** @param state a JSON object with the field {@code outputs} */
    static Outputs of(byte[] state) {
        Outputs outputs = new Outputs();
        try {
            JSON.readTree(state)
                    .path("outputs")
                    .properties()
                    .forEach(output -> outputs.byName.put(output.getKey(), output.getValue()));
        } catch (IOException e) {
            // The parser's message could quote the state.
            throw new Stalled("the outputs cannot be read from the state");
        }
        return outputs;
    }

    SortedMap<String, JsonNode> byName() {
        return new TreeMap<>(byName);
    }

    boolean isEmpty() {
        return byName.isEmpty();
    }

    /** One {@code name = value} for each output; sensitive values are hidden. */
    String text() {
        StringBuilder text = new StringBuilder();
        byName.forEach((name, output) ->
                text.append(name).append(" = ").append(isSensitive(output) ? "<sensitive>\n" : text(name)));
        return text.toString();
    }

    String text(String name) {
        return HclValue.format(named(name).path("value"), named(name).path("type")) + "\n";
    }

    String json() {
        ObjectNode all = JSON.createObjectNode();
        byName.forEach((name, output) -> {
            ObjectNode one = all.putObject(name).put("sensitive", isSensitive(output));
            one.set("type", output.get("type"));
            one.set("value", output.get("value"));
        });
        return write(JSON.writer(PRETTY), all);
    }

    String json(String name) {
        return write(JSON.writer(), named(name).get("value"));
    }

    String raw(String name) {
        JsonNode value = named(name).path("value");
        if (value.isNumber()) {
            return value.decimalValue().toPlainString();
        }
        if (value.isTextual() || value.isBoolean()) {
            return value.asText();
        }
        throw UserError.badInput("-raw prints only strings, numbers and bools, and " + name + " is none; use -json");
    }

    private JsonNode named(String name) {
        JsonNode output = byName.get(name);
        if (output == null) {
            throw UserError.badInput("the state has no output " + name
                    + (isEmpty() ? "" : "; it has " + String.join(", ", byName.keySet())));
        }
        return output;
    }

    private static boolean isSensitive(JsonNode output) {
        return output.path("sensitive").asBoolean();
    }

    private static String write(ObjectWriter writer, JsonNode value) {
        try {
            return writer.writeValueAsString(value) + "\n";
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
    }
}
