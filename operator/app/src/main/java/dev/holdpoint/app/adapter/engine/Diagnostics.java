package dev.holdpoint.app.adapter.engine;

import dev.holdpoint.app.port.Engine;
import dev.holdpoint.app.port.RunDesk.Diagnostic;
import dev.holdpoint.app.review.Redactor;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.scan.EngineSnapshot;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Redacts the engine's errors before they leave a run pod. The role that publishes them masks them again with the secrets in
 * the state and the plan.
 */
final class Diagnostics {
    private static final String VALUE = "(value)";

    /** More than is ever shown, so that a secret at the end of the shown part is still found whole. */
    private static final int MAX_RAW = 16 << 10;

    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");

    /** The engine quotes names from the configuration after these words. */
    private static final List<String> BEFORE_NAME =
            List.of("named ", "Did you mean ", "Invalid value for ", "function ", "argument ", "attribute ");

    /** Provisioners and the external provider append whatever their program printed. */
    private static final Pattern PROGRAM_OUTPUT = Pattern.compile("(?s)\\b(Output|Error Message):.*");

    private final String stackPath;
    private final UnaryOperator<String> mask;

    Diagnostics(Engine.Context context) {
        this.stackPath = context.stackPath();
        this.mask = context.secrets().isEmpty()
                ? UnaryOperator.identity()
                : Redactor.of(
                        Catalog.of(List.of(), text -> Optional.empty(), text -> Optional.empty()),
                        Plan.nothing(),
                        context.secrets(),
                        Set.of())::string;
    }

    /**
     * A diagnostic as the engine printed it.
     *
     * @param file relative to the stack's folder
     * @param values the engine's statements about the values in the failed expression, as {@code is "abc"}
     */
    record Raw(String severity, String summary, String detail, String file, int line, List<String> values) {}

    Diagnostic redact(Raw raw) {
        return new Diagnostic(
                raw.severity(), SafeText.summary(mask.apply(raw.summary())), file(raw.file()), raw.line(), detail(raw));
    }

    private String file(String relative) {
        return relative.isEmpty() || relative.startsWith("/")
                ? ""
                : EngineSnapshot.folder(stackPath, relative).map(SafeText::file).orElse("");
    }

    private String detail(Raw raw) {
        String text = mask.apply(raw.detail());
        text = text.substring(0, Math.min(text.length(), MAX_RAW));
        text = PROGRAM_OUTPUT.matcher(text).replaceFirst("(the program's output is not shown)");
        boolean evaluated = !raw.values().isEmpty() || raw.summary().contains("function");
        return SafeText.detail(evaluated ? withoutValues(text, raw.values()) : text);
    }

    /** A failed plan has no sensitivity marks to consult, so no value that an expression produced is shown. */
    private static String withoutValues(String detail, List<String> statements) {
        String text = QUOTED.matcher(detail).replaceAll(quoted -> {
            boolean name =
                    BEFORE_NAME.stream().anyMatch(words -> detail.startsWith(words, quoted.start() - words.length()));
            return name ? Matcher.quoteReplacement(quoted.group()) : VALUE;
        });
        for (String statement : statements) {
            String value = statement.replaceFirst("(?s)^is \"?(.*?)\"?$", "$1");
            boolean describesType = !statement.startsWith("is \"") && value.contains(" ");
            if (!describesType && value.length() >= SafeText.SHORTEST_SECRET) {
                text = text.replace(value, VALUE);
            }
        }
        return text;
    }
}
