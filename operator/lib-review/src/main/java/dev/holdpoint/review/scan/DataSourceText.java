package dev.holdpoint.review.scan;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import dev.holdpoint.core.scan.hcl.Unreadable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A data source whose arguments can be copied into a generated file.
 *
 * @param arguments each expression in native syntax; it may span lines and end with a comment
 */
public record DataSourceText(String name, int line, Map<String, String> arguments, boolean hasBlocks) {

    /** The data sources of one type in a configuration file, also those in checks; none if it cannot be parsed. */
    public static List<DataSourceText> in(String path, byte[] content, String type) {
        String text = new String(content, StandardCharsets.UTF_8).replaceFirst("^\\x{FEFF}", "");
        // A label may spell the type with escapes.
        if (!text.contains(type) && !text.contains("\\")) {
            return List.of();
        }
        return path.endsWith(".json") ? inJson(text, type) : inNative(text, type);
    }

    /** The expression in parentheses, or {@code null} if the argument is not set. */
    public String argument(String argument) {
        return arguments.containsKey(argument) ? "(\n" + arguments.get(argument) + "\n)" : "null";
    }

    /** Any text as a string literal. */
    public static String quoted(String text) {
        return "\""
                + text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                        .replace("${", "$${")
                        .replace("%{", "%%{")
                + "\"";
    }

    private static List<DataSourceText> inNative(String text, String type) {
        IdentityHashMap<Attribute, String> sources = new IdentityHashMap<>();
        if (!(HclReader.read(text, sources::put) instanceof HclReading.Read(var body))) {
            return List.of();
        }
        return Stream.concat(Stream.of(body), body.blocks("check").stream().map(Block::body))
                .flatMap(scope -> scope.blocks("data").stream())
                .filter(block -> block.label(0).equals(type))
                .map(block -> new DataSourceText(
                        block.label(1),
                        block.line(),
                        block.body().attributes().stream().collect(Collectors.toMap(Attribute::name, sources::get)),
                        !block.body().blocks().isEmpty()))
                .toList();
    }

    private static List<DataSourceText> inJson(String text, String type) {
        List<DataSourceText> found = new ArrayList<>();
        try {
            for (JsonValue.Members byName : objects(JsonValue.read(text), "data", type)) {
                for (String name : byName.all().keySet()) {
                    for (JsonValue.Members block : objects(byName, name)) {
                        found.add(new DataSourceText(
                                name, block.line(), members(block), block.all().containsKey("lifecycle")));
                    }
                }
            }
        } catch (Unreadable e) {
            // The scan refuses such a file before any run.
            return List.of();
        }
        return found;
    }

    /** The objects at a path of keys. The JSON syntax allows a list of objects at each step. */
    static List<JsonValue.Members> objects(JsonValue value, String... keys) {
        if (value instanceof JsonValue.Items items) {
            return items.all().stream()
                    .flatMap(item -> objects(item, keys).stream())
                    .toList();
        }
        if (!(value instanceof JsonValue.Members members)) {
            return List.of();
        }
        return keys.length == 0
                ? List.of(members)
                : objects(members.all().get(keys[0]), Arrays.copyOfRange(keys, 1, keys.length));
    }

    static Map<String, String> members(JsonValue.Members object) throws Unreadable {
        Map<String, String> members = new LinkedHashMap<>();
        for (Map.Entry<String, JsonValue> member : object.all().entrySet()) {
            members.put(member.getKey(), expression(member.getValue()));
        }
        return members;
    }

    private static String expression(JsonValue value) throws Unreadable {
        return switch (value) {
            case JsonValue.Members object -> {
                StringBuilder text = new StringBuilder("{\n");
                for (Map.Entry<String, String> member : members(object).entrySet()) {
                    text.append("(" + template(member.getKey()) + ") = " + member.getValue() + "\n");
                }
                yield text + "}";
            }
            case JsonValue.Items list -> {
                StringBuilder text = new StringBuilder("[");
                for (JsonValue item : list.all()) {
                    text.append(expression(item)).append(", ");
                }
                yield text + "]";
            }
            case JsonValue.Text text -> template(text.text());
            case JsonValue.Scalar scalar -> scalar.text();
            case JsonValue.Nothing nothing -> "null";
        };
    }

    /** A string of the JSON syntax is a template without escapes, as a heredoc is. */
    private static String template(String text) throws Unreadable {
        List<Expr.Part> parts = HclReader.template(text).parts();
        if (parts.size() == 1
                && parts.getFirst() instanceof Expr.Part.Hole
                && text.startsWith("${")
                && text.endsWith("}")) {
            // A lone interpolation keeps the type of its value.
            return "\"" + text + "\"";
        }
        // The text cannot contain its own digest, so it cannot end the heredoc.
        String marker = "END" + Sha256.of(text.getBytes(StandardCharsets.UTF_8)).hex();
        return "trimsuffix(<<" + marker + "\n" + text + "\n" + marker + "\n, \"\\n\")";
    }
}
