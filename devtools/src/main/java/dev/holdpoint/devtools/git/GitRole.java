package dev.holdpoint.devtools.git;

import java.util.Optional;

/** The push permissions of a user of the local Git server. Every user with a password may read. */
public enum GitRole {
    /**
     * Branches of changes, commits that wait for permission, downloaded modules, merges to the base branch, deleting the tags of
     * ended changes.
     */
    OPERATOR,
    /** The ledger. */
    ATTESTOR,
    /** Votes, which are never moved or deleted, and ordinary branches. */
    PERSON,
    /** Branches under agents/. */
    AGENT,
    /** Nothing. */
    READER;

    private static final String CHANGES = "refs/heads/holdpoint";
    private static final String HELD = "refs/holdpoint";
    private static final String LEDGER = "refs/heads/holdpoint-ledger";
    private static final String MODULE_STORE = "refs/heads/modules/holdpoint.downloads";
    private static final String AGENTS = "refs/heads/agents";
    private static final String VOTES = "refs/tags/holdpoint";

    boolean mayPush() {
        return this != READER;
    }

    /** Why this is not for this role; empty when it is. */
    Optional<String> objection(PushCommand command, String baseBranch) {
        boolean allowed = switch (this) {
            case OPERATOR ->
                command.isAtOrBelow(CHANGES)
                        || command.isAtOrBelow(HELD)
                        || command.ref().equals(MODULE_STORE)
                        || (command.ref().equals("refs/heads/" + baseBranch)
                                && !command.creates()
                                && !command.deletes())
                        || (command.isAtOrBelow(VOTES) && command.deletes());
            case ATTESTOR -> command.ref().equals(LEDGER) && !command.deletes();
            case PERSON -> isOrdinary(command) || (command.ref().startsWith(VOTES + "/") && command.creates());
            case AGENT -> command.ref().startsWith(AGENTS + "/");
            case READER -> false;
        };
        return allowed ? Optional.empty() : Optional.of("not allowed for the role " + name());
    }

    private static boolean isOrdinary(PushCommand command) {
        boolean branch = command.ref().startsWith("refs/heads/");
        boolean tag = command.ref().startsWith("refs/tags/");
        return (branch || tag)
                && !command.isAtOrBelow(CHANGES)
                && !command.isAtOrBelow(LEDGER)
                && !command.isAtOrBelow(AGENTS)
                && !command.isAtOrBelow(VOTES);
    }
}
