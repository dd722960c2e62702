package dev.holdpoint.review.engine;

import com.fasterxml.jackson.core.JsonParser;
import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.Program;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.ExternalPrograms;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.review.redaction.Redactor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** {@code configuration}: which programs it would run, which variables are sensitive, which words stand in it literally. */
final class ConfigurationJson {
    /** A provider's static credentials stand here in clear; they are not marked by any engine. */
    private static final List<String> CREDENTIAL_NAMES =
            List.of("secret", "password", "token", "access_key", "api_key");

    private final Set<String> secrets;
    private final Set<String> sensitiveVariables = new HashSet<>();
    private final Set<String> sensitiveOutputs = new HashSet<>();
    private final Set<String> literals = new TreeSet<>();

    /** Without a configuration nobody knows which variables are sensitive. */
    private boolean known;

    private final List<Program> programs = new ArrayList<>();
    private final Map<String, Map<String, Set<String>>> configured = new HashMap<>();
    private final Map<String, Value> providers = new HashMap<>();
    private final Map<String, String> providerKeys = new HashMap<>();
    private final NullVariables nulls = new NullVariables();

    /** @param secrets where sensitive strings are noted */
    ConfigurationJson(Set<String> secrets) {
        this.secrets = secrets;
    }

    /** Root variables declared sensitive. */
    Set<String> sensitiveVariables() {
        return sensitiveVariables;
    }

    /** Root outputs declared sensitive. */
    Set<String> sensitiveOutputs() {
        return sensitiveOutputs;
    }

    Set<String> literals() {
        return literals;
    }

    Map<String, Value> providers() {
        return providers;
    }

    Map<String, String> providerKeys() {
        return providerKeys;
    }

    /** See {@link NullVariables#expressions}. */
    Map<String, Value> expressions(Map<String, Value> given) {
        return nulls.expressions(given);
    }

    List<Program> programs() {
        return programs;
    }

    /** Address of each thing → the attributes and blocks that are set there → what each refers to. */
    Map<String, Map<String, Set<String>>> configured() {
        return configured;
    }

    void read(JsonParser json) throws IOException {
        JsonSource.fields(json, name -> {
            switch (name) {
                case "root_module" -> {
                    known = true;
                    module(json, "");
                }
                case "provider_config" ->
                    JsonSource.fields(json, key -> {
                        Value provider = JsonSource.value(json);
                        credentials(provider, false);
                        providers.put(key, provider.at("expressions").getFirst());
                    });
                default -> json.skipChildren();
            }
        });
    }

    /**
     * Values of root variables: what nobody calls sensitive may be shown as well as if it stood in a file, but for what looks
     * like a credential, since nobody has read it in Git.
     */
    void given(Map<String, Value> variables) {
        Set<String> written = Frozen.set(literals);
        variables.forEach((name, value) -> {
            if (known && !sensitiveVariables.contains(name)) {
                words(value);
            }
        });
        literals.removeIf(word -> !written.contains(word) && Redactor.suspects(word));
    }

    private void module(JsonParser json, String path) throws IOException {
        JsonSource.fields(json, name -> {
            switch (name) {
                case "resources" -> JsonSource.items(json, item -> resource(JsonSource.value(item), path));
                case "actions" -> JsonSource.items(json, item -> action(JsonSource.value(item), path));
                case "variables" ->
                    JsonSource.fields(json, variable -> variable(JsonSource.value(json), variable, path));
                case "outputs" ->
                    JsonSource.fields(json, output -> {
                        if (JsonSource.value(json).at("sensitive").contains(new Value.Flag(true)) && path.isEmpty()) {
                            sensitiveOutputs.add(output);
                        }
                    });
                case "module_calls" -> JsonSource.fields(json, call -> call(json, path, path + "module." + call + "."));
                default -> json.skipChildren();
            }
        });
    }

    private void call(JsonParser json, String caller, String path) throws IOException {
        JsonSource.fields(json, name -> {
            if (name.equals("module")) {
                module(json, path);
            } else {
                Value value = JsonSource.value(json);
                words(value);
                if (name.equals("expressions")) {
                    nulls.call(caller, path, value);
                }
            }
        });
    }

    private void variable(Value variable, String name, String path) {
        if (!(variable instanceof Value.Fields(var fields))) {
            return;
        }
        Value fallback = fields.getOrDefault("default", Value.nothing());
        nulls.variable(path, name, fallback);
        if (new Value.Flag(true).equals(fields.get("sensitive"))) {
            secrets.addAll(Marks.secrets(new Value.Secret(fallback)));
            if (path.isEmpty()) {
                sensitiveVariables.add(name);
            }
        } else {
            words(fallback);
        }
    }

    private void resource(Value resource, String path) {
        if (!(resource instanceof Value.Fields(var fields))) {
            return;
        }
        words(fields.getOrDefault("for_each_expression", Value.nothing()));
        String address = path + text(fields, "address");
        providerKeys.put(address, text(fields, "provider_config_key"));
        if (fields.get("expressions") instanceof Value.Fields(var set)) {
            Map<String, Set<String>> attributes = new HashMap<>();
            set.forEach((name, expression) -> attributes.put(name, references(expression)));
            if (fields.get("provider_config_key") instanceof Value.Text(var provider)) {
                attributes.put(Plan.PROVIDER, Set.of(provider));
            }
            configured.put(address, attributes);
            nulls.resource(path, address, fields.get("expressions"));
        }
        if (text(fields, "mode").equals("data") && ExternalPrograms.TYPES.contains(text(fields, "type"))) {
            programs.add(new Program(address, Program.Kind.EXTERNAL, text(fields, "type")));
        }
        if (fields.get("provisioners") instanceof Value.Many(var provisioners)) {
            provisioners.forEach(one -> programs.add(new Program(
                    address,
                    Program.Kind.PROVISIONER,
                    one instanceof Value.Fields(var parts) ? text(parts, "type") : "unknown")));
        }
    }

    /** Of an attribute; a block's own are not kept. */
    private static Set<String> references(Value expression) {
        return expression instanceof Value.Fields(var parts) && parts.get("references") instanceof Value.Many(var words)
                ? Frozen.set(
                        words.stream().flatMap(word -> word.plain().stream()).toList())
                : Set.of();
    }

    private void action(Value action, String path) {
        if (action instanceof Value.Fields(var fields)) {
            programs.add(new Program(path + text(fields, "address"), Program.Kind.ACTION, text(fields, "type")));
        }
    }

    private static String text(Map<String, Value> fields, String name) {
        return fields.getOrDefault(name, Value.nothing()).plain().orElse("");
    }

    private void words(Value value) {
        switch (value) {
            case Value.Text(var text) -> literals.add(text);
            case Value.Many(var items) -> items.forEach(this::words);
            case Value.Fields(var entries) -> {
                literals.addAll(entries.keySet());
                entries.values().forEach(this::words);
            }
            case Value.Secret s -> {}
            case Value.Digits d -> {}
            case Value.Flag f -> {}
            case Value.Null n -> {}
            case Value.Unknown u -> {}
        }
    }

    private void credentials(Value value, boolean named) {
        switch (value) {
            case Value.Text(var text) -> {
                if (named) {
                    secrets.add(text);
                }
            }
            case Value.Many(var items) -> items.forEach(item -> credentials(item, named));
            case Value.Fields(var entries) ->
                entries.forEach(
                        (name, item) -> credentials(item, (named && !name.equals("references")) || credential(name)));
            case Value.Secret s -> {}
            case Value.Digits d -> {}
            case Value.Flag f -> {}
            case Value.Null n -> {}
            case Value.Unknown u -> {}
        }
    }

    private static boolean credential(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return CREDENTIAL_NAMES.stream().anyMatch(lower::contains);
    }
}
