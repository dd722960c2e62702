package dev.holdpoint.settings;

import com.fasterxml.jackson.core.JsonParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.ReaderException;

/**
 * Why a text is not YAML. The parser's own message names its tokens and quotes the text, so it only selects a sentence.
 *
 * @param line from 1
 */
public record YamlMistake(int line, String cause) {
    private static final Pattern KEY = Pattern.compile("[-\\s]*+([A-Za-z][\\w.-]{0,60}):(?:\\h|$)");
    private static final String QUOTE =
            "expected a field and its value; quote a value with special characters, as in `name: '@a: b'`";

    /** @param failure of SnakeYAML, or of Jackson's YAML parser */
    public static YamlMistake of(Exception failure, String text) {
        YamlMistake found = switch (failure.getCause() instanceof YAMLException cause ? cause : failure) {
            case MarkedYAMLException marked -> syntax(marked, text);
            case ReaderException unreadable -> character(unreadable.getCodePoint(), text);
            case JsonParseException token ->
                new YamlMistake(
                        token.getLocation() == null ? 1 : token.getLocation().getLineNr(),
                        token.getOriginalMessage().startsWith("Duplicate field")
                                ? "a field is given twice; keep one"
                                : QUOTE);
            default -> new YamlMistake(1, "the file is too large or nested too deeply, or is not text");
        };
        Matcher key = KEY.matcher(lineOf(text, found.line));
        return key.lookingAt() ? new YamlMistake(found.line, found.cause + " (at " + key.group(1) + ")") : found;
    }

    public String message() {
        return "line " + line + ": " + cause;
    }

    private static YamlMistake character(int codePoint, String text) {
        return new YamlMistake(
                (int) text.substring(0, text.indexOf(codePoint) + 1).lines().count(),
                "the control character U+%04X is not allowed; remove it".formatted(codePoint));
    }

    private static YamlMistake syntax(MarkedYAMLException failure, String text) {
        String said = failure.getContext() + " " + failure.getProblem();
        int at = failure.getProblemMark() == null ? 1 : failure.getProblemMark().getLine() + 1;
        // The parser notices an unfinished construct only on a later line.
        int start =
                failure.getContextMark() == null ? at : failure.getContextMark().getLine() + 1;
        String line = lineOf(text, at);
        if (said.contains("(TAB)") || line.matches(" *\t.*")) {
            return new YamlMistake(at, "a tab is not allowed here; indent YAML with spaces");
        } else if (text.contains(":\u00a0")) {
            return new YamlMistake(at, "the file has a non-breaking space after a colon, where YAML needs a plain one");
        } else if (said.contains("flow sequence") && line.matches(".*\\w\\[.*")) {
            return new YamlMistake(
                    at, "an address with an index must be quoted in a [...] list, as in ['aws_db_instance.orders[0]']");
        } else if (said.contains("alias")) {
            return new YamlMistake(at, "a value that starts with * is a YAML alias; quote it, as in '*.orders'");
        } else if (said.contains("escape")) {
            return new YamlMistake(
                    at, "a backslash in double quotes starts an escape; use single quotes, as in 'a\\.b'");
        } else if (said.contains("quoted scalar")) {
            return new YamlMistake(start, "expected a closing quote, as in `name: \"prod\"`");
        } else if (said.contains("a flow ")) {
            return new YamlMistake(
                    start,
                    "expected values with commas between them and a closing bracket, as in `[a, b]` or `{a: 1, b: 2}`");
        } else if (said.contains("simple key")) {
            return new YamlMistake(start, "expected a colon and a space after the field's name, as in `name: prod`");
        } else if (said.contains("not allowed here") || said.contains("parsing a block")) {
            return new YamlMistake(
                    at,
                    "expected one field or item per line, indented like its neighbours; quote a value that has a colon or a quote, as in `reason: 'a: b'`");
        }
        return new YamlMistake(at, QUOTE);
    }

    private static String lineOf(String text, int number) {
        return text.lines().skip(Math.max(0, number - 1)).findFirst().orElse("");
    }
}
