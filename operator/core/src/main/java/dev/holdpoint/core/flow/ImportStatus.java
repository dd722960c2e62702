package dev.holdpoint.core.flow;

/** Whether a change must wait for its stack's existing state. A plan without that state would create every resource again. */
public sealed interface ImportStatus {
    /** The stack is new or has its state, or this change is the import. */
    record NotNeeded() implements ImportStatus {}

    /** No import is open. {@code command} imports the state from {@code location}. */
    record Missing(String stack, String location, String command) implements ImportStatus {}

    /** The import {@code change} waits for a person. */
    record Waiting(String change) implements ImportStatus {}

    /** Holdpoint is planning or applying the import {@code change}, or counting its approvals. */
    record Running(String change) implements ImportStatus {}
}
