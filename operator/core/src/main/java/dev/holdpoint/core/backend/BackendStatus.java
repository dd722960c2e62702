package dev.holdpoint.core.backend;

import dev.holdpoint.core.text.CommandText;
import java.util.Optional;

/**
 * How a stack's backend stands, for people.
 *
 * @param command ends the hold
 */
public record BackendStatus(Reason reason, String message, Optional<String> command) {
    /** The type of the stack's condition. */
    public static final String CONDITION = "BackendKept";

    /** Only the person who applied knows the number. Pasted as it is, the command asks for it and changes nothing. */
    private static final String PULL_REQUEST = " --pull-request NUMBER";

    /** The reason of the stack's condition. */
    public enum Reason {
        CURRENT("Current", true),
        APPLYING("Applying", true),
        NO_STATE("NoState", true),
        OBSERVING("Observing", true),
        RELEASED("Released", true),
        NOT_IMPORTED("NotImported", true),
        PLAN_ACCESS("PlanAccess", false),
        FOREIGN_LOCK("ForeignLock", false),
        LOCK_LOST("LockLost", false),
        FOREIGN_WRITE("ForeignWrite", false),
        UNAVAILABLE("Unavailable", false),
        STALLED("Stalled", false);

        private final String word;
        private final boolean healthy;

        Reason(String word, boolean healthy) {
            this.word = word;
            this.healthy = healthy;
        }

        public String word() {
            return word;
        }

        public boolean isHealthy() {
            return healthy;
        }
    }

    public BackendStatus(Reason reason, String message) {
        this(reason, message, Optional.empty());
    }

    static BackendStatus current(BackendSnapshot seen) {
        return new BackendStatus(
                Reason.CURRENT,
                hasLastState(seen)
                        + (seen.settings().kinds().isEmpty()
                                ? ". The backend configures no lock, so nothing stops an apply outside Holdpoint; set use_lockfile"
                                : " and is locked"));
    }

    static BackendStatus released(BackendSnapshot seen) {
        return new BackendStatus(
                Reason.RELEASED,
                "Holdpoint wrote its last state to " + seen.settings().address() + " and has unlocked it");
    }

    private static String hasLastState(BackendSnapshot seen) {
        return seen.settings().address() + " has serial "
                + seen.cluster().state().orElseThrow().serial();
    }

    static BackendStatus applying(BackendSnapshot seen) {
        return new BackendStatus(
                Reason.APPLYING,
                "The state is written to " + seen.settings().address() + " when the running apply has ended");
    }

    static BackendStatus withoutState(BackendSnapshot seen) {
        String address = seen.settings().address();
        return seen.bucket().object().isEmpty()
                ? new BackendStatus(
                        Reason.NO_STATE, "The stack has no state yet. Its first one is written to " + address)
                : new BackendStatus(
                        Reason.NOT_IMPORTED,
                        address + " has a state, and Holdpoint has none. Import it with `holdpoint state import`");
    }

    static BackendStatus observing(BackendSnapshot seen) {
        return new BackendStatus(
                Reason.OBSERVING,
                "The stack only observes, so Holdpoint neither writes nor locks "
                        + seen.settings().address());
    }

    static BackendStatus planAccess(BackendSnapshot seen) {
        String command = "holdpoint doctor --stack " + seen.settings().stack();
        return new BackendStatus(
                Reason.PLAN_ACCESS,
                "No check run has shown that plans cannot read "
                        + seen.settings().address()
                        + ", so Holdpoint does not write the state there. Deny that read to the plan's identity and run `"
                        + command + "`, or sign spec.backend.acceptPlanAccess",
                Optional.of(command));
    }

    static BackendStatus foreignLock(BackendSnapshot seen, BackendLock lock) {
        return new BackendStatus(
                Reason.FOREIGN_LOCK,
                seen.settings().address() + " is locked by " + lock.holder()
                        + ". Wait for that run. If it has died, remove its lock with `terraform force-unlock`");
    }

    static BackendStatus lost(BackendSnapshot seen) {
        String address = seen.settings().address();
        if (seen.isKnown()) {
            String resume = CommandText.resume(seen.settings().stack());
            return new BackendStatus(
                    Reason.LOCK_LOST,
                    (seen.standing().mode() == BackendMode.FOREIGN_WRITE
                                    ? address + " was changed outside Holdpoint, and has a known state again"
                                    : "Holdpoint's lock on " + address + " was removed")
                            + seen.foreignLock()
                                    .map(it -> "; it is locked by " + it.holder())
                                    .orElse("")
                            + ". An outside apply may be running, or may have died before it wrote its state. Once none is"
                            + " running, an approver continues with `" + resume + "`",
                    Optional.of(resume));
        }
        boolean missing = seen.bucket().object().isEmpty();
        String found = address + (missing ? " was deleted" : " has a state that Holdpoint did not write");
        if (seen.settings().observes()) {
            return new BackendStatus(
                    Reason.FOREIGN_WRITE,
                    found + ", so the cluster's last state was not written there. To leave the object as it is, remove"
                            + " spec.backend and any lock of Holdpoint. Otherwise remove spec.observe, and take the object in");
        }
        if (missing) {
            String discard = takeIn(seen) + " --discard";
            return new BackendStatus(
                    Reason.FOREIGN_WRITE,
                    found + ". To write the cluster's state there again, run `" + discard + "`",
                    Optional.of(discard));
        }
        // Before Holdpoint kept the backend, the team's pipeline wrote it, from the base branch.
        if (!seen.standing().started()) {
            return new BackendStatus(
                    Reason.FOREIGN_WRITE,
                    found + ". Take it in with `" + takeIn(seen) + "`, and add --pull-request if the base branch lacks"
                            + " edits that were applied. Or add --discard to keep the cluster's state",
                    Optional.of(takeIn(seen)));
        }
        String takeIn = takeIn(seen) + PULL_REQUEST;
        return new BackendStatus(
                Reason.FOREIGN_WRITE,
                found + ". Open a pull request with the edits that were applied, or the next apply may undo them."
                        + " Then take the state in with `" + takeIn
                        + "`. Leave --pull-request out if the base branch has"
                        + " those edits, or use --discard to keep the cluster's state",
                Optional.of(takeIn));
    }

    private static String takeIn(BackendSnapshot seen) {
        return "holdpoint state restore " + seen.settings().stack() + " --from-backend";
    }

    static BackendStatus staleTakeIn(BackendSnapshot seen) {
        return new BackendStatus(
                Reason.FOREIGN_WRITE,
                seen.settings().address()
                        + " is not the object that this take-in names. Cancel the take-in with the comment `/holdpoint cancel`"
                        + " or with `holdpoint cancel`, and request it again with `" + takeIn(seen) + PULL_REQUEST
                        + "`");
    }
}
