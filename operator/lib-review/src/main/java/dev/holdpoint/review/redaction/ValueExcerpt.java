package dev.holdpoint.review.redaction;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Excerpt;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Formats a value as one short line. Every string is redacted before it is shortened. */
final class ValueExcerpt {
    /** Characters of a text of which a few are to be shown. */
    private static final int WINDOW = 8_192;

    private final UnaryOperator<String> redact;

    private final UnaryOperator<String> redactKey;

    ValueExcerpt(UnaryOperator<String> redact, UnaryOperator<String> redactKey) {
        this.redactKey = redactKey;
        this.redact = redact;
    }

    String show(Value value, int most) {
        String text = switch (value) {
            case Value.Null n -> "none";
            case Value.Unknown u -> "known after apply";
            case Value.Secret s -> Taint.MASK;
            case Value.Flag(var set) -> Boolean.toString(set);
            case Value.Digits(var digits) -> redact.apply(digits);
            case Value.Text(var raw) -> text(raw, most);
            case Value.Many(var items) -> list(items, most);
            case Value.Fields(var entries) -> block(entries, most);
        };
        return Excerpt.marked(text, most);
    }

    private String text(String raw, int most) {
        long lines = raw.lines().count();
        if (lines > 1) {
            return "(text of " + lines + " lines)";
        }
        if (raw.length() <= WINDOW) {
            return "\"" + redact.apply(raw) + "\"";
        }
        // The window may end in half a secret, which redaction would miss: it must end far from the part shown.
        String begins = redact.apply(raw.substring(0, WINDOW));
        return begins.length() < WINDOW / 2 + most ? "(text of " + raw.length() + " characters)" : "\"" + begins;
    }

    private String list(List<Value> items, int most) {
        StringBuilder out = new StringBuilder("[");
        for (Value item : items) {
            out.append(out.length() > 1 ? ", " : "").append(show(item, most));
            if (out.length() > most) {
                return "[" + items.size() + " items]";
            }
        }
        return out.append(']').toString();
    }

    private String block(Map<String, Value> entries, int most) {
        StringBuilder out = new StringBuilder("{");
        for (Map.Entry<String, Value> entry : entries.entrySet()) {
            if (!entry.getValue().isEmpty()) {
                out.append(out.length() > 1 ? ", " : "")
                        .append(redactKey.apply(entry.getKey()))
                        .append(" = ")
                        .append(show(entry.getValue(), most));
            }
            if (out.length() > most) {
                return "{" + entries.size() + " fields}";
            }
        }
        return out.append('}').toString();
    }
}
