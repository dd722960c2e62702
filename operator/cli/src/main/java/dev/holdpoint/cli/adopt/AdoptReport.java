package dev.holdpoint.cli.adopt;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;

/**
 * The result of {@code adopt}, and its JSON form.
 *
 * @param skipped folders with configuration that get no stack
 * @param notes about the repository as a whole
 */
public record AdoptReport(
        String format,
        List<AdoptedStack> stacks,
        @JsonIgnore List<Skipped> skipped,
        @JsonIgnore List<String> notes) {
    static final String FORMAT = "holdpoint.dev/adopt/v1";

    /**
     * One stack.
     *
     * @param file the file in the output folder that has this run's version
     */
    public record AdoptedStack(
            String name,
            String path,
            String file,

            Readiness status,
            List<Need> needs,
            List<Reason> reasons,
            @JsonIgnore List<String> notes) {}

    /** A folder that gets no stack. */
    public record Skipped(String path, String reason) {}

    /** A finding for which the stack cannot be planned until the repository is edited. */
    public record Reason(String rule, String message) {}

    /**
     * An input that only a person can give.
     *
     * @param hint what to do
     */
    public record Need(
            NeedKind kind, String name, @JsonIgnore String hint) {}

    /** The kinds of needs. */
    public enum NeedKind {
        VARIABLE,
        SECRET,
        CREDENTIAL,
        WORKSPACE,
        STATE,
        MODULE,
        TOOL,
        NETWORK;

        @JsonValue
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** How far a stack is from its first plan. */
    public enum Readiness {
        READY,
        NEEDS_INPUT,
        UNSUPPORTED;

        @JsonValue
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
