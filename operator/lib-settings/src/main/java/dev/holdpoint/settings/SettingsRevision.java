package dev.holdpoint.settings;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sets the version of one document of a YAML file and removes its signatures, line by line, so that comments and layout
 * stay. The result is parsed again and must differ in nothing else.
 */
public final class SettingsRevision {
    /** The spec of a document, or of an item of a {@code kind: List}. */
    private static final Pattern SPEC = Pattern.compile("(?:/items/[0-9]+)*/spec");

    private static final Pattern VERSION = Pattern.compile("( *[\"']?version[\"']? *:[ \\t]+)[^\\s#]+(.*)");

    private SettingsRevision() {}

    /**
     * The text with this version and without signatures.
     *
     * @param index of the document in the file, from 0
     * @return empty if the document's spec is not written as indented lines
     */
    public static Optional<String> revise(String text, int index, long version) {
        if (text.contains("\r\n")) {
            return revise(text.replaceAll("\r+\n", "\n"), index, version).map(edited -> edited.replace("\n", "\r\n"));
        }
        Map<String, Integer> fields = specFields(text).get(index);
        List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
        if (!fields.containsKey("version") || Collections.max(fields.values()) >= lines.size()) {
            return Optional.empty();
        }
        Matcher line = VERSION.matcher(lines.get(fields.get("version")));
        if (!line.matches()) {
            return Optional.empty();
        }
        lines.set(fields.get("version"), line.group(1) + version + line.group(2));
        if (fields.containsKey("signatures")) {
            removeList(lines, fields.get("signatures"));
        }
        String edited = String.join("\n", lines);
        return isOnlyThat(text, edited, index, version) ? Optional.of(edited) : Optional.empty();
    }

    /**
     * The text with one field of a spec set to this value.
     *
     * @param yaml the lines after the field's name and colon: the rest of that line, and any lines below it, indented as
     *     if the field were not
     * @return empty if the document's spec is not written as indented lines
     */
    public static Optional<String> withField(String text, int index, String name, String yaml) {
        if (text.contains("\r\n")) {
            return withField(text.replaceAll("\r+\n", "\n"), index, name, yaml)
                    .map(edited -> edited.replace("\n", "\r\n"));
        }
        Map<String, Integer> fields = specFields(text).get(index);
        List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
        if (!fields.containsKey("version") || Collections.max(fields.values()) >= lines.size()) {
            return Optional.empty();
        }
        int at = fields.getOrDefault(name, fields.get("version") + 1);
        String field = name + ":" + yaml;
        String indent = " ".repeat(indent(lines.get(fields.get("version"))));
        if (fields.containsKey(name)) {
            removeList(lines, at);
        }
        lines.addAll(at, field.lines().map(line -> indent + line).toList());
        String edited = String.join("\n", lines);
        List<JsonNode> expected = YamlDocuments.read(text).orThrow();
        ((ObjectNode) expected.get(index).path("spec"))
                .set(name, YamlDocuments.read(field).orThrow().getFirst().get(name));
        return YamlDocuments.read(edited).ok().filter(expected::equals).map(same -> edited);
    }

    /**
     * The text without one field of a spec.
     *
     * @return empty if the document's spec is not written as indented lines
     */
    public static Optional<String> withoutField(String text, int index, String name) {
        if (text.contains("\r\n")) {
            return withoutField(text.replaceAll("\r+\n", "\n"), index, name)
                    .map(edited -> edited.replace("\n", "\r\n"));
        }
        Map<String, Integer> fields = specFields(text).get(index);
        List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
        if (fields.containsKey(name) && fields.get(name) < lines.size()) {
            removeList(lines, fields.get(name));
        }
        String edited = String.join("\n", lines);
        List<JsonNode> expected = YamlDocuments.read(text).orThrow();
        ((ObjectNode) expected.get(index).path("spec")).remove(name);
        return YamlDocuments.read(edited).ok().filter(expected::equals).map(same -> edited);
    }

    /** Removes a field and its items. Comments stay, because one may belong to the next field. */
    private static void removeList(List<String> lines, int start) {
        int depth = indent(lines.remove(start));
        int at = start;
        while (at < lines.size()) {
            String line = lines.get(at);
            if (line.isBlank() || line.strip().startsWith("#")) {
                at++;
            } else if (indent(line) > depth
                    || (indent(line) == depth && line.strip().startsWith("- "))) {
                lines.remove(at);
            } else {
                return;
            }
        }
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    private static boolean isOnlyThat(String before, String after, int index, long version) {
        List<JsonNode> expected = YamlDocuments.read(before).orThrow();
        ObjectNode spec = (ObjectNode) expected.get(index).path("spec");
        spec.remove("signatures");
        spec.put("version", version);
        // As text, because a parsed number is an int where this one is a long.
        return YamlDocuments.read(after).ok().map(Object::toString).equals(Optional.of(expected.toString()));
    }

    /** For each document, the line of each field of its spec, from 0. */
    private static List<Map<String, Integer>> specFields(String text) {
        List<Map<String, Integer>> specs = new ArrayList<>();
        try (YAMLParser parser = YamlDocuments.parser(text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token != JsonToken.FIELD_NAME) {
                    continue;
                }
                JsonPointer path = parser.getParsingContext().pathAsPointer();
                if (SPEC.matcher(path.toString()).matches()) {
                    specs.add(new HashMap<>());
                } else if (SPEC.matcher(path.head().toString()).matches()) {
                    specs.getLast()
                            .put(
                                    parser.currentName(),
                                    parser.currentTokenLocation().getLineNr() - 1);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a text that was read before cannot be read again", e);
        }
        return specs;
    }
}
