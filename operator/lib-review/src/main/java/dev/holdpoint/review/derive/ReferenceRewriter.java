package dev.holdpoint.review.derive;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.review.NestedJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Replaces references in the expressions of a configuration file, but not in its comments and literal text. */
final class ReferenceRewriter {
    private static final Pattern WORD = Pattern.compile("[A-Za-z_][\\w\\x{80}-\\x{10ffff}-]*");
    private static final Pattern COMMENT = Pattern.compile("(#|//)[^\\n]*|/\\*(?s:.*?)(\\*/|\\z)");
    private static final Pattern HEREDOC = Pattern.compile("<<-?([^\\s\"<]+)\\r?\\n");

    /** A string, with the colon that makes it a key, or a brace. */
    private static final Pattern JSON_TOKEN = Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\")(\\s*+:)?|[{}]");

    private static final Set<String> VALIDATION = Set.of("\"condition\"", "\"error_message\"");

    /** What ends each enclosing construct: one of these, or a heredoc's marker. */
    private static final String BRACE = "}";

    private static final String QUOTE = "\"";
    private static final String END_OF_TEMPLATE = "";

    private final String text;
    private final Rewrite rule;
    private final StringBuilder out = new StringBuilder();
    private final Deque<String> open = new ArrayDeque<>();
    private int at;
    private boolean afterDot;
    private boolean removing;

    private ReferenceRewriter(String text, Rewrite rule) {
        this.text = text;
        this.rule = rule;
    }

    /**
     * One kind of reference.
     *
     * @param word that each such reference contains
     * @param replacement as in {@link Matcher#replaceFirst(String)}
     * @param removed the headers, up to the opening brace, of blocks in native syntax that become empty lines
     */
    record Rewrite(String word, Pattern reference, String replacement, Optional<Pattern> removed) {}

    /** A file's new content; unchanged unless it is configuration with such a reference. */
    static byte[] in(Rewrite rule, String path, byte[] content) {
        if (path.endsWith(".tf") || path.endsWith(".tofu")) {
            // Latin-1 keeps every byte as it is.
            String text = new String(content, StandardCharsets.ISO_8859_1);
            return new ReferenceRewriter(text, rule).rewrite().getBytes(StandardCharsets.ISO_8859_1);
        }
        return path.endsWith(".tf.json") || path.endsWith(".tofu.json") ? json(rule, content) : content;
    }

    /** In the JSON syntax every string is a template, except the default and description of a variable. */
    private static byte[] json(Rewrite rule, byte[] content) {
        String text = new String(content, StandardCharsets.UTF_8);
        Matcher token = JSON_TOKEN.matcher(text);
        StringBuilder out = new StringBuilder();
        int copied = 0;
        int depth = 0;
        String block = "";
        String key = "";
        while (token.find()) {
            String string = token.group(1);
            if (string == null) {
                depth += token.group().equals("{") ? 1 : -1;
                continue;
            }
            if (token.group(2) != null) {
                key = string;
                block = depth == 1 ? string : block;
            }
            if (string.contains(rule.word()) && (!block.equals("\"variable\"") || VALIDATION.contains(key))) {
                out.append(text, copied, token.start()).append(jsonString(rule, string));
                copied = token.end(1);
            }
        }
        return copied == 0
                ? content
                : out.append(text, copied, text.length()).toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String jsonString(Rewrite rule, String quoted) {
        Optional<String> text = NestedJson.parse("[" + quoted + "]").stream()
                .flatMap(list -> list instanceof Value.Many(var items) ? items.stream() : Stream.empty())
                .findFirst()
                .flatMap(Value::plain);
        if (text.isEmpty()) {
            return quoted;
        }
        ReferenceRewriter template = new ReferenceRewriter(text.get(), rule);
        template.open.push(END_OF_TEMPLATE);
        StringBuilder json = new StringBuilder("\"");
        for (char c : template.rewrite().toCharArray()) {
            json.append(c < ' ' ? "\\u%04x".formatted((int) c) : c == '"' || c == '\\' ? "\\" + c : String.valueOf(c));
        }
        return json.append('"').toString();
    }

    private String rewrite() {
        while (at < text.length()) {
            step();
        }
        return out.toString();
    }

    private void step() {
        if (open.isEmpty() || open.peek().equals(BRACE)) {
            expression();
        } else {
            template(open.peek());
        }
    }

    /** Skips the block, except for its line breaks. */
    private void removeBlock(int bodyStart) {
        int start = at;
        int kept = out.length();
        int depth = open.size();
        at = bodyStart;
        removing = true;
        open.push(BRACE);
        while (at < text.length() && open.size() > depth) {
            step();
        }
        removing = false;
        out.setLength(kept);
        out.append(text.substring(start, at).replaceAll("[^\\n]+", ""));
    }

    private void expression() {
        char c = text.charAt(at);
        if (Character.isWhitespace(c)) {
            copy(1);
            return;
        }
        Matcher found = here(COMMENT);
        if (found.lookingAt()) {
            copy(found.end() - at);
            return;
        }
        if (!afterDot && found.usePattern(rule.reference()).lookingAt()) {
            out.append(rule.reference().matcher(found.group()).replaceFirst(rule.replacement()));
            at = found.end();
        } else if (!removing
                && rule.removed()
                        .filter(header -> found.usePattern(header).lookingAt())
                        .isPresent()) {
            removeBlock(found.end());
        } else if (found.usePattern(WORD).lookingAt()) {
            copy(found.end() - at);
        } else if (found.usePattern(HEREDOC).lookingAt()) {
            open.push(found.group(1));
            copy(found.end() - at);
        } else {
            if (c == '{' || c == '"') {
                open.push(c == '{' ? BRACE : QUOTE);
            } else if (c == '}') {
                open.poll();
            }
            copy(1);
        }
        afterDot = c == '.';
    }

    private void template(String end) {
        boolean quoted = end.equals(QUOTE);
        if (!quoted
                && !end.equals(END_OF_TEMPLATE)
                && text.charAt(at - 1) == '\n'
                && line().strip().equals(end)) {
            open.pop();
            copy(line().length());
        } else if (text.startsWith("$${", at) || text.startsWith("%%{", at)) {
            copy(3);
        } else if (text.startsWith("${", at) || text.startsWith("%{", at)) {
            open.push(BRACE);
            copy(2);
        } else if (quoted && text.charAt(at) == '\\') {
            copy(2);
        } else {
            if (quoted && text.charAt(at) == '"') {
                open.pop();
            }
            copy(1);
        }
    }

    private String line() {
        int end = text.indexOf('\n', at);
        return text.substring(at, end < 0 ? text.length() : end);
    }

    private Matcher here(Pattern pattern) {
        return pattern.matcher(text).region(at, text.length());
    }

    private void copy(int length) {
        int end = Math.min(at + length, text.length());
        out.append(text, at, end);
        at = end;
    }
}
