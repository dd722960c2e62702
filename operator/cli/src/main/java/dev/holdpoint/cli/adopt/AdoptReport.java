package dev.holdpoint.cli.adopt;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.holdpoint.api.Stage;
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
     * @param guessedStage from names; production if nothing was guessed
     * @param complete false if the draft depends on an option that was not given
     */
    public record AdoptedStack(
            String name,
            String path,
            String file,

            Readiness status,
            List<Need> needs,
            List<Reason> reasons,
            @JsonIgnore List<String> notes,
            @JsonIgnore Stage guessedStage,
            @JsonIgnore boolean complete) {
        /** Whether {@code init} writes and signs it. */
        @JsonIgnore
        public boolean getsFile() {
            return complete && status != Readiness.UNSUPPORTED;
        }
    }

    /** A folder that gets no stack. */
    public record Skipped(String path, String reason) {}

    /** A finding for which the stack cannot be planned until the repository is edited. */
    public record Reason(String rule, String message) {}

    /**
     * An input that only a person can give.
     *
     * @param hint what to do
     * @param advice the same in words that fit every stack with such a need
     */
    public record Need(
            NeedKind kind,
            String name,
            @JsonIgnore String hint,
            @JsonIgnore String advice) {
        static final String IMPORT =
                "Import each after the installation, with the command at the top of the stack's file.";
        static final String LOCAL_IMPORT = "`holdpoint install` offers to import it.";

        /** Whether an import of the stack's own state meets it. */
        @JsonIgnore
        public boolean isImport() {
            return advice.equals(IMPORT) || advice.equals(LOCAL_IMPORT);
        }
    }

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
