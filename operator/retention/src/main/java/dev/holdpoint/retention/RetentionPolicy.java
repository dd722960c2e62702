package dev.holdpoint.retention;

import dev.holdpoint.api.Phase;
import dev.holdpoint.kubernetes.storage.StoredSecret;
import dev.holdpoint.ports.change.ChangeObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which stored plans and Secrets are still needed. Anything not known to be finished is needed. Unneeded data
 * never becomes needed again, because rounds only increase and an ended change stays ended, so a slightly stale read is
 * harmless. The exception is a plan whose approvals the attestor has yet to keep: the grace period covers that wait, and
 * without the plan people are asked again.
 *
 * @param changes all existing changes, by UID
 * @param granted UIDs of the changes that have a grant
 */
public record RetentionPolicy(
        Map<String, ChangeObservation> changes, List<StackObservation> stacks, Set<String> granted) {
    /** Storing bytes and naming them takes seconds. */
    private static final Duration STORING = Duration.ofDays(1);

    /** What an engine left behind and nobody could store has no other copy: a person has this long to restore it. */
    private static final Duration RESTORING = Duration.ofDays(90);

    /** Why a plan stays; empty when nobody needs it. */
    public Optional<String> of(PlanObservation plan) {
        ChangeObservation change = changes.get(plan.changeUid());
        return ofApply(plan)
                .or(() -> change == null
                        ? ofDeleted(plan)
                        : change.hasEnded() ? ofEnded(change) : ofLiving(plan, change));
    }

    private Optional<String> ofApply(PlanObservation plan) {
        if (granted.contains(plan.changeUid())) {
            return Optional.of("a grant of its change stands");
        }
        if (stacks.stream()
                .anyMatch(stack -> stack.holder()
                        .filter(holder -> mayBeOf(plan, holder, stack))
                        .isPresent())) {
            return Optional.of("an apply of its change holds a lock");
        }
        return Optional.empty();
    }

    /** Whether a plan may be deleted at once when room is short: nobody can approve it, and it is made again if it is needed. */
    public boolean canSpare(PlanObservation plan) {
        ChangeObservation change = changes.get(plan.changeUid());
        if (change == null || change.hasEnded()) {
            return of(plan).isEmpty();
        }
        return ofApply(plan).isEmpty()
                && plan.round() == change.round()
                && change.phase()
                        .filter(phase -> phase == Phase.Drafted || phase == Phase.Refused)
                        .isPresent();
    }

    /** A lock that names nobody is that of any change of its stack. */
    private static boolean mayBeOf(PlanObservation plan, String holder, StackObservation stack) {
        return holder.isEmpty() ? stack.stack().equals(plan.stack()) : holder.equals(plan.change());
    }

    /** Whose order a stack waits for nobody can say when the change is gone; the attestor finds out by the ledger. */
    private Optional<String> ofDeleted(PlanObservation plan) {
        return stacks.stream()
                        .anyMatch(stack -> stack.stack().equals(plan.stack())
                                && stack.unmerged().isPresent())
                ? Optional.of("its change is gone, and its stack waits for a merge")
                : Optional.empty();
    }

    private Optional<String> ofEnded(ChangeObservation change) {
        if (!change.recorded()) {
            return Optional.of("the end of its change does not stand in the ledger yet");
        }
        return stacks.stream()
                        .anyMatch(stack ->
                                stack.unmerged().isPresent() && stack.unmerged().equals(change.order()))
                ? Optional.of("its stack waits for the merge of its change")
                : Optional.empty();
    }

    private static Optional<String> ofLiving(PlanObservation plan, ChangeObservation change) {
        if (plan.round() >= change.round()) {
            return Optional.of("it is the plan of this round");
        }
        if (change.keptRounds().contains(plan.round())) {
            return Optional.of("approvals of it are kept, and the apply pod compares it with the current plan");
        }
        return change.plan().equals(Optional.of(plan.name()))
                ? Optional.of("the status of its change speaks of it until there is another")
                : Optional.empty();
    }

    /**
     * Why a Secret stays; empty when nobody needs it.
     *
     * @param named all Secrets that any plan names
     */
    public Optional<String> of(StoredSecret piece, Set<String> named, Instant now) {
        return switch (piece.kind()) {
            case STATE ->
                piece.expiredAtFence().isPresent()
                        ? Optional.empty()
                        : Optional.of("a state stays until the attestor marks it as expired");
            case CANDIDATE -> younger(piece, RESTORING, now);
            case PLAN -> ofPlan(piece, named, now);
            case LOG -> Optional.of("logs expire by their age and their total size");
        };
    }

    private Optional<String> ofPlan(StoredSecret piece, Set<String> named, Instant now) {
        if (named.contains(piece.name())) {
            return Optional.of("a plan names it");
        }
        if (piece.changeUid().isEmpty()) {
            return Optional.of("nobody knows whose it is");
        }
        ChangeObservation change = changes.get(piece.changeUid().get());
        return change == null || change.hasEnded()
                ? younger(piece, STORING, now)
                : Optional.of("a run of its change may store it once more");
    }

    private static Optional<String> younger(StoredSecret piece, Duration age, Instant now) {
        return now.isBefore(piece.made().plus(age))
                ? Optional.of("it is younger than " + age.toHours() + " hours")
                : Optional.empty();
    }
}
