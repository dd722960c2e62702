package dev.holdpoint.controller.unapplied;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import java.util.List;
import java.util.Optional;

/** The changes that the operator has opened for one stack's unapplied commits, open or ended. */
record StackChanges(List<InfrastructureChange> all) {
    static final StackChanges NONE = new StackChanges(List.of());

    /** Starts the reason of each withdrawal by the operator. */
    static final String OBSOLETE = "no longer needed: ";

    /** Whether there is nothing to create and nothing to withdraw. */
    boolean match(UnappliedCommits unapplied) {
        return !lack(unapplied) && outdated(unapplied).isEmpty();
    }

    /** Whether these commits need a change. One that people rejected or withdrew, or that failed or expired, still counts as theirs. */
    boolean lack(UnappliedCommits unapplied) {
        return !unapplied.isEmpty()
                && all.stream()
                        .noneMatch(change -> isFor(change, unapplied) && !isReplaced(change) && !isObsolete(change));
    }

    /** The open changes for other commits than these. */
    List<InfrastructureChange> outdated(UnappliedCommits unapplied) {
        return open().stream().filter(change -> !isFor(change, unapplied)).toList();
    }

    List<InfrastructureChange> open() {
        return all.stream()
                .filter(change -> !Phases.stage(phase(change)).isEnd()
                        && Withdrawals.reason(change).isEmpty()
                        && !isReplaced(change))
                .toList();
    }

    /** The change that names this one in {@code spec.supersedes}. */
    Optional<InfrastructureChange> successor(InfrastructureChange change) {
        return all.stream()
                .filter(other -> change.getMetadata().getName().equals(other.getSpec().supersedes))
                .findFirst();
    }

    private boolean isReplaced(InfrastructureChange change) {
        return phase(change) == Phase.Superseded || successor(change).isPresent();
    }

    private static boolean isObsolete(InfrastructureChange change) {
        return change.getSpec().withdrawal != null
                && change.getSpec().withdrawal.reason.startsWith(OBSOLETE);
    }

    static boolean isFor(InfrastructureChange change, UnappliedCommits unapplied) {
        return !unapplied.isEmpty()
                && ChangeOrigin.of(change)
                        .equals(new ChangeOrigin.Unapplied(
                                unapplied.commits().getFirst().id(), unapplied.applied()));
    }

    /** Null before the operator has accepted the change. */
    static Phase phase(InfrastructureChange change) {
        return change.getStatus() == null ? null : change.getStatus().phase;
    }
}
