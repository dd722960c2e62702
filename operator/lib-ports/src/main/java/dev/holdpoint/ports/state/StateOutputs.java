package dev.holdpoint.ports.state;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** Reads the root module's outputs from a state of format 4. No message quotes the state. */
public final class StateOutputs {
    /** Numbers are kept exactly, and a string may be as long as a state. */
    private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxStringLength(StateStore.MAX_STATE)
                            .build())
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private static final String MASKED = "masked";
    private static final String FROM_SECRET = "from_secret";

    /** A shorter value would occur in other outputs by chance. */
    private static final int SHORTEST_SECRET = 6;

    private StateOutputs() {}

    /**
     * The outputs as {@code output -json} prints them, sorted by name and without white space.
     *
     * @throws Stalled if the state is not JSON
     */
    public static String of(byte[] state) {
        return of(state, Set.of());
    }

    /**
     * The same, with {@code "masked": true} on each output that contains one of these secrets. The engines ignore that
     * field; {@code sensitive} would make them refuse configurations that work today.
     */
    public static String of(byte[] state, Set<String> secrets) {
        Map<String, JsonNode> outputs = new TreeMap<>();
        read(
                state,
                "outputs",
                json -> JSON.<JsonNode>readTree(json)
                        .properties()
                        .forEach(output -> outputs.put(output.getKey(), output(output.getValue(), secrets))));
        return JSON.createObjectNode().setAll(outputs).toString();
    }

    /** The names of the outputs that only one of two states has, or that have different values. */
    public static Set<String> changed(byte[] before, byte[] after) {
        Map<String, JsonNode> old = values(before);
        Map<String, JsonNode> now = values(after);
        Set<String> names = new HashSet<>(old.keySet());
        names.addAll(now.keySet());
        names.removeIf(name -> Objects.equals(old.get(name), now.get(name)));
        return names;
    }

    private static Map<String, JsonNode> values(byte[] state) {
        Map<String, JsonNode> values = new HashMap<>();
        read(
                state,
                "outputs",
                json -> JSON.<JsonNode>readTree(json)
                        .properties()
                        .forEach(output ->
                                values.put(output.getKey(), output.getValue().path("value"))));
        return values;
    }

    private static JsonNode output(JsonNode stored, Set<String> secrets) {
        ObjectNode output = JSON.createObjectNode()
                .put("sensitive", stored.path("sensitive").asBoolean());
        output.set("type", stored.get("type"));
        output.set("value", stored.get("value"));
        if (contains(stored, secrets)) {
            output.put(MASKED, true);
        }
        return output;
    }

    private static boolean contains(JsonNode output, Set<String> secrets) {
        return !secrets.isEmpty()
                && scalars(output.path("value")).stream()
                        .anyMatch(text -> secrets.stream()
                                .anyMatch(secret -> secret.length() >= SHORTEST_SECRET && text.contains(secret)));
    }

    /** Marks for masking the outputs that contain a value of their stack's Secrets. An imported state has no such marks. */
    public static String withSecretMarks(String outputs, Set<String> secrets) {
        return edited(outputs, output -> {
            if (contains(output, secrets)) {
                output.put(FROM_SECRET, true);
            }
        });
    }

    /** Marks all outputs for masking, where the values of their stack's Secrets are not known. */
    public static String allMasked(String outputs) {
        return edited(outputs, output -> output.put(MASKED, true));
    }

    /** Removes those marks, for a comparison in a role that cannot read Secrets. */
    public static String withoutSecretMarks(String outputs) {
        return edited(outputs, output -> output.remove(FROM_SECRET));
    }

    private static String edited(String outputs, Consumer<ObjectNode> edit) {
        try {
            JsonNode all = JSON.readTree(outputs);
            all.valueStream()
                    .filter(JsonNode::isObject)
                    .map(ObjectNode.class::cast)
                    .forEach(edit);
            return all.toString();
        } catch (IOException e) {
            throw unreadable();
        }
    }

    /** Of outputs as {@link #of} gives them, the strings and numbers to mask in each, by its name; none in a plain one. */
    static Map<String, Optional<Set<String>>> secrets(String outputs) {
        Map<String, Optional<Set<String>>> found = new HashMap<>();
        try {
            JSON.readTree(outputs)
                    .properties()
                    .forEach(output -> found.put(
                            output.getKey(),
                            Optional.of(output.getValue())
                                    .filter(it -> it.path("sensitive").asBoolean()
                                            || it.path(MASKED).asBoolean()
                                            || it.has(FROM_SECRET))
                                    .map(it -> scalars(it.path("value")))));
        } catch (IOException e) {
            throw unreadable();
        }
        return found;
    }

    /**
     * The strings and numbers that the {@code terraform_remote_state} data sources in a state got.
     *
     * @param wanted takes the data source's {@code config.path}, which may be empty, and the name of an output
     */
    static Set<String> remembered(byte[] state, BiPredicate<String, String> wanted) {
        Set<String> found = new HashSet<>();
        read(state, "resources", json -> {
            while (json.nextToken() == JsonToken.START_OBJECT) {
                JsonNode resource = JSON.readTree(json);
                if (resource.path("type").asText().equals("terraform_remote_state")) {
                    for (JsonNode instance : resource.path("instances")) {
                        String path =
                                instance.at("/attributes/config/value/path").asText();
                        instance.at("/attributes/outputs/value").properties().stream()
                                .filter(output -> wanted.test(path, output.getKey()))
                                .forEach(output -> found.addAll(scalars(output.getValue())));
                    }
                }
            }
        });
        return found;
    }

    private static Set<String> scalars(JsonNode value) {
        Set<String> found = new HashSet<>();
        if ((value.isTextual() || value.isNumber()) && !value.asText().isEmpty()) {
            found.add(value.asText());
        }
        value.forEach(member -> found.addAll(scalars(member)));
        return found;
    }

    private interface FieldReader {
        void read(JsonParser json) throws IOException;
    }

    /** Streams over the other fields, because a state may be large. */
    private static void read(byte[] state, String field, FieldReader reader) {
        try (JsonParser json = JSON.createParser(state)) {
            json.nextToken();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                boolean wanted = json.currentName().equals(field);
                if (json.nextToken().isStructStart() && wanted) {
                    reader.read(json);
                } else {
                    json.skipChildren();
                }
            }
        } catch (IOException e) {
            throw unreadable();
        }
    }

    private static Stalled unreadable() {
        return new Stalled("the outputs cannot be read from the state");
    }
}
