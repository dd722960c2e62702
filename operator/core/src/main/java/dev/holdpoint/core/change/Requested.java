package dev.holdpoint.core.change;

/** How a change was requested, which decides the words of each remedy. Each method returns an imperative clause. */
public enum Requested {
    /** Inline edits, a named commit or no edits: by {@code propose}, the MCP server or a custom resource. */
    PROPOSAL,
    /** A custom resource that follows a branch. */
    BRANCH,
    PULL_REQUEST,
    /** Unapplied commits on the base branch. */
    BASE_BRANCH,
    STATE_IMPORT,
    STATE_RESTORE,
    STATE_TAKE_IN;

    private static final String NEW_CHANGE = "open a new change that names this one in spec.supersedes";

    /** How to get corrected files planned. */
    public String revise() {
        return switch (this) {
            case PROPOSAL, STATE_IMPORT, STATE_RESTORE, STATE_TAKE_IN -> planAgain();
            case BRANCH -> "push a corrected version";
            case PULL_REQUEST -> "push the fix to this pull request";
            case BASE_BRANCH -> "open a pull request with the fix";
        };
    }

    /** How to get the same files planned as a new change. */
    public String planAgain() {
        return switch (this) {
            case PROPOSAL -> "run `holdpoint propose` again (with kubectl, " + NEW_CHANGE + ")";
            case BRANCH -> NEW_CHANGE;
            case PULL_REQUEST -> "comment `/holdpoint plan`";
            case BASE_BRANCH -> "run `holdpoint propose` with `--reapply` and `--stack`";
            case STATE_IMPORT -> "run `holdpoint state import` again";
            case STATE_RESTORE, STATE_TAKE_IN -> "run `holdpoint state restore` again";
        };
    }

    /** How to get them planned without reading any resource. */
    public String planWithoutRefresh() {
        return switch (this) {
            case PROPOSAL -> "run `holdpoint propose --no-refresh`";
            case BRANCH -> "open a change with `spec.refresh: Skip`";
            case PULL_REQUEST, BASE_BRANCH -> "comment `/holdpoint plan -refresh=false`";
            case STATE_IMPORT, STATE_RESTORE, STATE_TAKE_IN -> planAgain();
        };
    }
}
