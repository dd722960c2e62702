package dev.holdpoint.review.engine;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.scan.EngineSnapshot;
import dev.holdpoint.core.scan.SecretVariables;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.EngineReport;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.review.redaction.Redactor;
import dev.holdpoint.review.scan.AwsRoles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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

    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*+`");

    /** The engine quotes names from the configuration after these words. */
    private static final List<String> BEFORE_NAME =
            List.of("named ", "Did you mean ", "Invalid value for ", "function ", "argument ", "attribute ");

    /** Provisioners and the external provider append whatever their program printed. */
    private static final Pattern PROGRAM_OUTPUT = Pattern.compile("(?s)\\b(Output|Error Message):.*");

    /** Summaries of failed conditions, whose detail starts with the configuration's own {@code error_message}. */
    private static final Pattern CONDITION =
            Pattern.compile(".*(condition|assertion) failed|Invalid value for variable");

    /** The AWS SDK's words for a profile that the run's config file lacks. */
    private static final Pattern UNLISTED_PROFILE = Pattern.compile("failed to get shared config profile, (\\S+)");

    private final Map<String, byte[]> files;
    private final String stackPath;
    private final UnaryOperator<String> mask;

    Diagnostics(Engine.Context context) {
        this.files = context.files();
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

    /** Redacts the {@code diagnostic} object of an event. */
    Diagnostic redact(JsonNode said) {
        JsonNode range = said.path("range");
        return redact(new Raw(
                said.path("severity").asText().equals(EngineReport.ERROR) ? EngineReport.ERROR : "warning",
                said.path("summary").asText(),
                said.path("detail").asText(),
                range.path("filename").asText(),
                range.path("start").path("line").asInt(),
                said.path("snippet")
                        .path("values")
                        .valueStream()
                        .map(value -> value.path("statement").asText())
                        .toList()));
    }

    Diagnostic redact(Raw raw) {
        Matcher unlisted = UNLISTED_PROFILE.matcher(raw.summary() + "\n" + raw.detail());
        if (unlisted.find()) {
            return unlisted(raw, unlisted.group(1));
        }
        return new Diagnostic(
                raw.severity(),
                EngineText.summary(mask.apply(raw.summary())),
                file(raw.file()),
                raw.line(),
                detail(raw));
    }

    /** A long name with a digit looks like a key, so it is shown only if a file of the repository has it. */
    private Diagnostic unlisted(Raw raw, String profile) {
        String name = mask.apply(profile);
        boolean role = AwsRoles.isArn(name);
        String shown = role && isWritten(name.substring(name.lastIndexOf('/') + 1)) ? name : EngineText.summary(name);
        boolean generated = raw.file().endsWith("_override.tf");
        return new Diagnostic(
                raw.severity(),
                "The stack does not list the AWS " + (role ? "role " : "profile ") + shown,
                generated ? "" : file(raw.file()),
                generated ? 0 : raw.line(),
                "Runs sign in only as the stack's own roles. Use one that the stack lists, or ask a platform engineer to add this name to"
                        + " cloud.awsProfiles with a plan role and an apply role (docs/install/cloud-sign-in.md).");
    }

    private String file(String relative) {
        return relative.isEmpty() || relative.startsWith("/")
                ? ""
                : EngineSnapshot.folder(stackPath, relative)
                        .map(EngineText::file)
                        .orElse("");
    }

    /** The engine's own text would puzzle a reader who finds no {@code sensitive = true} in the repository. */
    private boolean repeatsOverSecret(Raw raw) {
        return raw.summary().contains("for_each")
                && raw.detail().toLowerCase(Locale.ROOT).contains("sensitive")
                && files.keySet().stream().anyMatch(path -> path.endsWith(SecretVariables.OVERRIDE));
    }

    private String detail(Raw raw) {
        if (repeatsOverSecret(raw)) {
            return "for_each cannot use a sensitive value, and every variable in the stack's secrets.variables is"
                    + " sensitive. If the variable is not secret, move it to the stack's variables. If only a map's"
                    + " values are secret, iterate over nonsensitive(toset(keys(...))).";
        }
        if (CONDITION.matcher(raw.summary()).matches()) {
            String message = raw.detail()
                    .replaceFirst("(?s)\\s*This was checked by the validation rule.*", "")
                    .strip();
            return isWritten(message)
                    ? EngineText.detail(mask.apply(message))
                    : "(the error_message contains computed values and is not shown)";
        }
        String text = mask.apply(raw.detail());
        text = text.substring(0, Math.min(text.length(), MAX_RAW));
        text = PROGRAM_OUTPUT.matcher(text).replaceFirst("(the program's output is not shown)");
        boolean evaluated = !raw.values().isEmpty() || raw.summary().contains("function");
        return EngineText.detail(evaluated ? withoutValues(text, raw.values()) : text);
    }

    /** Whether a configuration file contains this text literally. */
    private boolean isWritten(String message) {
        String escaped = message.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        return files.entrySet().stream()
                .filter(file -> file.getKey().matches(".*\\.(tf|tofu)(\\.json)?"))
                .map(file -> new String(file.getValue(), StandardCharsets.UTF_8))
                .anyMatch(source -> source.contains(escaped) || source.contains(message));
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
            if (!describesType && value.length() >= EngineText.SHORTEST_SECRET) {
                // The value may be a part of a secret, so the rest of its word goes with it.
                text = text.replace(value, "\0").replaceAll("(?<!\\S)\\S*\0\\S*", VALUE);
            }
        }
        return text;
    }
}
