package dev.holdpoint.app.main;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Lists the names that users depend on, in the form of the files in {@code compat/}. */
final class PublicNames {
    private PublicNames() {}

    /** As {@code holdpoint settings verify} and {@code holdpoint settings verify --roster}. */
    static Set<String> commands() {
        Set<String> names = new TreeSet<>();
        addCommand("holdpoint", Commands.whole(), names);
        // The commands of pods are left out of the completion.
        Commands.names().forEach(name -> addCommand("holdpoint", Commands.lineFor(name), names));
        return names;
    }

    private static void addCommand(String path, CommandLine command, Set<String> names) {
        names.add(path);
        command.getCommandSpec().optionsMap().keySet().forEach(flag -> names.add(path + " " + flag));
        command.getSubcommands().forEach((name, below) -> addCommand(path + " " + name, below, names));
    }

    /** Each field with its type, as {@code StackState/v1alpha1.spec.stack: string}, and each value of an enum. */
    static Set<String> crdFields(Path folder) throws IOException {
        Set<String> names = new TreeSet<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".yaml")).toList()) {
                JsonNode spec = new YAMLMapper().readTree(file.toFile()).path("spec");
                for (JsonNode version : spec.path("versions")) {
                    String kind = spec.at("/names/kind").asText() + "/"
                            + version.path("name").asText();
                    addField(kind, version.at("/schema/openAPIV3Schema"), names);
                    spec.at("/names/shortNames").forEach(name -> names.add(kind + " alias " + name.asText()));
                }
            }
        }
        return names;
    }

    private static void addField(String path, JsonNode schema, Set<String> names) {
        if (!schema.isObject()) {
            return;
        }
        names.add(path + ": " + schema.path("type").asText("any"));
        schema.path("enum").forEach(value -> names.add(path + " = " + value.asText()));
        schema.path("properties")
                .properties()
                .forEach(field -> addField(path + "." + field.getKey(), field.getValue(), names));
        addField(path + "[]", schema.path("items"), names);
        addField(path + ".*", schema.path("additionalProperties"), names);
    }
}
