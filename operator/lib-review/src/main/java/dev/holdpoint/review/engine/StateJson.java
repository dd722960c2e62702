package dev.holdpoint.review.engine;

import com.fasterxml.jackson.core.JsonParser;
import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.RegisteredState;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.plan.StateReading;
import dev.holdpoint.core.plan.StateResource;
import dev.holdpoint.core.plan.StateValues;
import dev.holdpoint.core.plan.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** A state as {@code state pull} prints it and the HTTP protocol posts it, version 4: lineage, serial, addresses, secrets. */
public final class StateJson {
    private String lineage = "";
    private long serial = -1;
    private long version = -1;
    private final Set<String> managed = new TreeSet<>();
    private final Map<String, ResourceIdentity> resources = new HashMap<>();
    private final Map<String, StateResource> held = new HashMap<>();
    private final Set<String> secrets = new TreeSet<>();

    private final List<String> outputs = new ArrayList<>();

    /** Present if the values are wanted, which take much more memory than their digests. */
    private Optional<List<PlannedAction>> values = Optional.empty();

    private StateJson() {}

    static Optional<StateValues> values(byte[] bytes) {
        StateJson reader = new StateJson();
        reader.values = Optional.of(new ArrayList<>());
        return JsonSource.read(bytes, reader::document).isPresent() || reader.version != 4
                ? Optional.empty()
                : reader.values.map(instances -> new StateValues(instances, reader.outputs, reader.secrets));
    }

    /** Reads a state; bad input is a value with place and reason. */
    public static StateReading read(byte[] bytes) {
        StateJson reader = new StateJson();
        Optional<JsonSource.Trouble> trouble = JsonSource.read(bytes, reader::document);
        if (trouble.isPresent()) {
            return new StateReading.Unreadable(
                    trouble.get().place(), trouble.get().reason());
        }
        if (reader.version != 4 || reader.lineage.isEmpty() || reader.serial < 0) {
            return new StateReading.Unreadable(
                    "the top level", "version 4, lineage or serial is missing; is this the output of state pull?");
        }
        return new StateReading.Sound(new RegisteredState(
                reader.lineage, reader.serial, reader.managed, reader.resources, reader.held, reader.secrets));
    }

    /** The managed things in a state that may have no lineage yet, as one inside a plan file; empty when it cannot be read. */
    static Optional<Map<String, StateResource>> held(byte[] bytes) {
        StateJson reader = new StateJson();
        return JsonSource.read(bytes, reader::document).isPresent() ? Optional.empty() : Optional.of(reader.held);
    }

    private void document(JsonParser json) throws IOException {
        JsonSource.fields(json, name -> {
            switch (name) {
                case "version" -> version = number(json);
                case "serial" -> serial = number(json);
                case "lineage" -> lineage = JsonSource.text(json);
                case "outputs" ->
                    JsonSource.fields(json, output -> {
                        outputs.add(output);
                        output(JsonSource.value(json));
                    });
                case "resources" -> JsonSource.items(json, item -> resource(JsonSource.value(item)));
                default -> json.skipChildren();
            }
        });
    }

    private static long number(JsonParser json) throws IOException {
        JsonSource.demand(
                json.currentToken().isNumeric() && json.getNumberType() != JsonParser.NumberType.DOUBLE,
                "a whole number is expected here");
        JsonSource.demand(json.getNumberType() != JsonParser.NumberType.BIG_INTEGER, "the number is too large");
        return json.getLongValue();
    }

    private void output(Value output) {
        if (output instanceof Value.Fields(var fields) && new Value.Flag(true).equals(fields.get("sensitive"))) {
            taint(fields.getOrDefault("value", Value.nothing()));
        }
    }

    private void resource(Value resource) throws IOException {
        JsonSource.demand(resource instanceof Value.Fields, "a resource is an object");
        Map<String, Value> fields = known(((Value.Fields) resource).entries());
        String module = text(fields, "module");
        String base = (module.isEmpty() ? "" : module + ".") + text(fields, "type") + "." + text(fields, "name");
        String mode = text(fields, "mode");
        // A mistyped mode would hide the resource, and a take-in would report it as forgotten.
        JsonSource.demand(mode.matches("|managed|data|ephemeral"), "a resource's mode is neither managed nor data");
        boolean ours = mode.equals("managed");
        if (!(fields.get("instances") instanceof Value.Many(var instances))) {
            throw new JsonSource.Unexpected("a resource has no instances");
        }
        for (Value instance : instances) {
            JsonSource.demand(instance instanceof Value.Fields, "an instance is an object");
            Map<String, Value> parts = known(((Value.Fields) instance).entries());
            if (ours) {
                String address = base + key(parts.getOrDefault("index_key", Value.nothing()));
                managed.add(address);
                Value attributes = parts.getOrDefault("attributes", Value.nothing());
                Optional<ResourceIdentity> identity = ResourceIdentity.of(text(fields, "type"), attributes);
                String deposed = text(parts, "deposed");
                held.put(
                        deposed.isEmpty() ? address : address + " (deposed " + deposed + ")",
                        new StateResource(
                                text(parts.containsKey("provider") ? parts : fields, "provider"),
                                schema(parts),
                                identity,
                                Canonical.digests(attributes)));
                // A deposed copy is another thing at the same address.
                if (!parts.containsKey("deposed")) {
                    identity.ifPresent(one -> resources.put(address, one));
                }
            }
            values.filter(any -> !parts.containsKey("deposed"))
                    .ifPresent(all -> all.add(new PlannedAction(
                            base + key(parts.getOrDefault("index_key", Value.nothing())),
                            Optional.empty(),
                            ours ? PlannedAction.Mode.MANAGED : PlannedAction.Mode.DATA,
                            text(fields, "type"),
                            "",
                            Effect.NOOP,
                            false,
                            "",
                            parts.getOrDefault("attributes", Value.nothing()),
                            Value.nothing(),
                            List.of())));
            sensitive(parts);
        }
    }

    /** The engines read these names in any case, and the last one counts: two forms of one name would hide something. */
    private static Map<String, Value> known(Map<String, Value> fields) throws IOException {
        for (String name : fields.keySet()) {
            JsonSource.demand(
                    name.chars().allMatch(c -> (c >= 'a' && c <= 'z') || c == '_'),
                    "an engine writes the names of a resource's fields in small letters");
        }
        return fields;
    }

    /** Terraform before 0.12 stored another form; anything newer counts as rewritten. */
    private static long schema(Map<String, Value> instance) {
        String version = text(instance, "schema_version");
        return instance.containsKey("attributes") && version.matches("\\d{1,9}") ? Long.parseLong(version) : -1;
    }

    private static String key(Value index) {
        return switch (index) {
            case Value.Text(var text) ->
                "[\"" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"]";
            case Value.Digits(var text) -> "[" + text + "]";
            case Value.Null n -> "";
            case Value.Flag f -> "";
            case Value.Many m -> "";
            case Value.Fields f -> "";
            case Value.Secret s -> "";
            case Value.Unknown u -> "";
        };
    }

    /** Paths of steps, as {@code [[{"type": "get_attr", "value": "password"}]]}; a step we cannot follow taints all below. */
    private void sensitive(Map<String, Value> instance) {
        if (!(instance.get("sensitive_attributes") instanceof Value.Many(var paths))) {
            return;
        }
        for (Value path : paths) {
            if (path instanceof Value.Many(var steps)) {
                taint(follow(instance.getOrDefault("attributes", Value.nothing()), new ArrayList<>(steps)));
            }
        }
    }

    private static Value follow(Value value, List<Value> steps) {
        if (steps.isEmpty()) {
            return value;
        }
        Value step = steps.removeFirst();
        String name = step instanceof Value.Fields(var parts) ? stepName(parts) : "";
        return switch (value) {
            case Value.Fields(var entries) -> entries.containsKey(name) ? follow(entries.get(name), steps) : value;
            case Value.Many(var items) -> value;
            case Value.Text t -> value;
            case Value.Digits d -> value;
            case Value.Flag f -> value;
            case Value.Null n -> value;
            case Value.Unknown u -> value;
            case Value.Secret s -> value;
        };
    }

    private static String stepName(Map<String, Value> step) {
        return switch (step.getOrDefault("value", Value.nothing())) {
            case Value.Text(var text) -> text;
            case Value.Fields(var index) -> text(index, "value");
            case Value.Digits d -> "";
            case Value.Flag f -> "";
            case Value.Many m -> "";
            case Value.Null n -> "";
            case Value.Secret s -> "";
            case Value.Unknown u -> "";
        };
    }

    private static String text(Map<String, Value> fields, String name) {
        return fields.getOrDefault(name, Value.nothing()).plain().orElse("");
    }

    private void taint(Value value) {
        secrets.addAll(Marks.secrets(new Value.Secret(value)));
    }
}
