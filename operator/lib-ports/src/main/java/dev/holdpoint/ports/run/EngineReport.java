package dev.holdpoint.ports.run;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A summary of the engine's JSON event stream.
 *
 * @param started addresses whose change began, in order
 * @param undone addresses with planned changes that did not all complete
 * @param failed addresses whose change failed
 * @param created addresses at which creating a resource began
 * @param replaced those of them whose former resource was deleted in the same run
 * @param unended addresses whose change began and neither completed nor failed: they may exist without being in the
 *     state
 * @param diagnostics errors and warnings, redacted
 * @param whole false when the stream was too long to be read to its end
 * @param misconfigured whether an error is certainly the configuration's, so that a retry cannot help
 * @param unsaved whether the engine reported, anywhere in the stream, that it could not save its last state
 */
public record EngineReport(
        List<String> started,
        List<String> undone,
        List<String> failed,
        List<String> unended,
        Set<String> created,
        Set<String> replaced,
        List<RunApi.Diagnostic> diagnostics,
        boolean whole,
        boolean misconfigured,
        boolean unsaved) {
    /** Said by both engines after every change was made, when the last state could not be posted and lies in a file. */
    public static final Set<String> SAVE_FAILED = Set.of("Failed to save state", "Failed to persist state to backend");

    /** The word for an error in {@link RunApi.Diagnostic#severity}. */
    public static final String ERROR = "error";

    public EngineReport {
        started = List.copyOf(started);
        undone = List.copyOf(undone);
        failed = List.copyOf(failed);
        unended = List.copyOf(unended);
        created = Collections.unmodifiableSet(new LinkedHashSet<>(created));
        replaced = Set.copyOf(replaced);
        diagnostics = List.copyOf(diagnostics);
    }

    /** One whose errors, if there are any, may be anybody's. */
    public EngineReport(
            List<String> started,
            List<String> undone,
            List<String> failed,
            List<String> unended,
            Set<String> created,
            Set<String> replaced,
            List<RunApi.Diagnostic> diagnostics,
            boolean whole) {
        this(started, undone, failed, unended, created, replaced, diagnostics, whole, false, false);
    }

    /** The errors. */
    public List<RunApi.Diagnostic> errors() {
        return diagnostics.stream().filter(d -> d.severity().equals(ERROR)).toList();
    }
}
