package dev.holdpoint.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Formats a value of a state as {@code terraform output} does, as in {@code tolist(["a"])}. */
final class HclValue {
    private static final String STEP = "  ";
    private static final String ESCAPED = "\"\\\007\b\f\n\r\t\013";
    private static final String ESCAPES = "\"\\abfnrtv";

    private HclValue() {}

    /** @param type as the state writes it: {@code "string"}, or a pair such as {@code ["list", "string"]} */
    static String format(JsonNode value, JsonNode type) {
        return format(value, type, "");
    }

    private static String format(JsonNode value, JsonNode type, String indent) {
        if (value.isNull() || value.isMissingNode()) {
            return typedNull(type);
        }
        if (value.isTextual()) {
            return value.asText().contains("\n") ? heredoc(value.asText(), indent) : quoted(value.asText());
        }
        if (!value.isContainerNode()) {
            return value.isNumber() ? value.decimalValue().toPlainString() : value.asText();
        }
        String body = value.isArray() ? sequence(value, type, indent) : mapping(value, type, indent);
        return isCollection(type) ? "to" + kind(type) + "(" + body + ")" : body;
    }

    private static String sequence(JsonNode value, JsonNode type, String indent) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < value.size(); i++) {
            JsonNode element = isCollection(type) ? type.path(1) : type.path(1).path(i);
            lines.add(format(value.get(i), element, indent + STEP) + ",");
        }
        return block("[", lines, "]", indent);
    }

    private static String mapping(JsonNode value, JsonNode type, String indent) {
        TreeSet<String> keys = new TreeSet<>();
        value.fieldNames().forEachRemaining(keys::add);
        List<String> lines = new ArrayList<>();
        for (String key : keys) {
            JsonNode element = isCollection(type) ? type.path(1) : type.path(1).path(key);
            lines.add(quoted(key) + " = " + format(value.get(key), element, indent + STEP));
        }
        return block("{", lines, "}", indent);
    }

    private static String block(String open, List<String> lines, String close, String indent) {
        String separator = "\n" + indent + STEP;
        return lines.isEmpty()
                ? open + close
                : open + separator + String.join(separator, lines) + "\n" + indent + close;
    }

    private static String typedNull(JsonNode type) {
        return switch (kind(type)) {
            case "string", "number", "bool" -> "to" + kind(type) + "(null)";
            case "list", "set", "map" -> "to" + kind(type) + "(null) /* of " + name(type.path(1)) + " */";
            case "object", "tuple" -> "null /* " + kind(type) + " */";
            default -> "null";
        };
    }

    private static String name(JsonNode type) {
        return isCollection(type) ? kind(type) + " of " + name(type.path(1)) : kind(type);
    }

    private static String kind(JsonNode type) {
        return (type.isArray() ? type.path(0) : type).asText();
    }

    private static boolean isCollection(JsonNode type) {
        return List.of("list", "set", "map").contains(kind(type));
    }

    private static String heredoc(String text, String indent) {
        List<String> lines = List.of(text.split("\n", -1));
        List<String> stripped = lines.stream().map(String::strip).toList();
        String end = "EOT";
        while (stripped.contains(end)) {
            end += "_";
        }
        String separator = "\n" + indent;
        return (indent.isEmpty() ? "<<" : "<<-") + end + separator + String.join(separator, lines) + separator + end;
    }

    private static String quoted(String text) {
        StringBuilder out = new StringBuilder("\"");
        text.codePoints().forEach(c -> {
            if (ESCAPED.indexOf(c) >= 0) {
                out.append('\\').append(ESCAPES.charAt(ESCAPED.indexOf(c)));
            } else if (Character.isISOControl(c) || Character.getType(c) == Character.FORMAT) {
                out.append(String.format(c < 0x80 ? "\\x%02x" : c <= 0xffff ? "\\u%04x" : "\\U%08x", c));
            } else {
                out.appendCodePoint(c);
            }
        });
        return out.append('"').toString();
    }
}
