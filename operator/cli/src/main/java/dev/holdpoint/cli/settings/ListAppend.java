package dev.holdpoint.cli.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.adopt.SettingsYaml;
import dev.holdpoint.settings.SettingsRevision;
import dev.holdpoint.settings.YamlDocuments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Adds items to a list in a document's spec. The comments and the layout of the other items stay. */
final class ListAppend {
    private ListAppend() {}

    /** Empty if the spec is not written as indented lines. */
    static Optional<String> append(String text, int index, String field, List<?> items) {
        if (items.isEmpty()) {
            return Optional.of(text);
        }
        if (text.contains("\r\n")) {
            return append(text.replaceAll("\r+\n", "\n"), index, field, items)
                    .map(edited -> edited.replace("\n", "\r\n"));
        }
        String yaml = SettingsYaml.text(List.of(), items);
        List<JsonNode> expected = YamlDocuments.read(text).orThrow();
        ArrayNode all = ((ObjectNode) expected.get(index).path("spec")).withArrayProperty(field);
        all.addAll((ArrayNode) YamlDocuments.read(yaml).orThrow().getFirst());
        List<String> lines = List.of(text.split("\n", -1));
        return IntStream.range(0, lines.size())
                .filter(at -> lines.get(at).matches(" +" + field + ": *(#.*)?"))
                .mapToObj(at -> below(lines, at, yaml))
                .filter(edited -> YamlDocuments.read(edited).ok().equals(Optional.of(expected)))
                .findFirst()
                // The list is absent, or written in brackets.
                .or(() -> SettingsRevision.withField(text, index, field, "\n" + SettingsYaml.text(List.of(), all)));
    }

    private static String below(List<String> lines, int field, String yaml) {
        int depth = indent(lines.get(field));
        int itemDepth = depth;
        int last = field;
        for (int at = field + 1; at < lines.size(); at++) {
            String line = lines.get(at);
            if (line.isBlank() || line.strip().startsWith("#")) {
                continue;
            }
            if (indent(line) < depth || (indent(line) == depth && !line.strip().startsWith("-"))) {
                break;
            }
            itemDepth = last == field ? indent(line) : itemDepth;
            last = at;
        }
        List<String> edited = new ArrayList<>(lines);
        edited.addAll(last + 1, yaml.indent(itemDepth).lines().toList());
        return String.join("\n", edited);
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }
}
