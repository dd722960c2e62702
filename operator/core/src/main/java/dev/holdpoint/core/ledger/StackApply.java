package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An order that went to an apply pod, and so may have changed its stack.
 *
 * @param settings the signed stack when the order was numbered
 * @param entry the number of its last ledger entry
 * @param time of that entry: the end, or without one the start
 */
public record StackApply(PlanApproved approved, SettingsDocument settings, Result result, long entry, Instant time) {

    /** How the apply ended. */
    public enum Result {
        /** The ledger has no end yet. */
        RUNNING,
        /** The apply pod reported success. The ledger records that only after the merge. */
        UNMERGED,
        APPLIED,
        FAILED
    }

    /** The applies of a stack, oldest first. A restore is left out: it applies no inputs, so it can be no baseline either. */
    public static List<StackApply> of(List<Proven> entries, String stack) {
        SettingsDocument settings = null;
        Map<PlanApproved.Place, StackApply> numbered = new HashMap<>();
        SortedMap<Long, StackApply> started = new TreeMap<>();
        for (Proven proven : entries) {
            Fact fact = proven.fact();
            if (fact instanceof SettingsRecorded(var document)
                    && document.id().kind().equals("InfrastructureStack")
                    && document.id().name().equals(stack)) {
                settings = document;
            } else if (fact instanceof PlanApproved approved
                    && settings != null
                    && approved.place().stack().equals(stack)) {
                numbered.put(approved.place(), new StackApply(approved, settings, Result.RUNNING, 0, Instant.EPOCH));
            } else if (fact instanceof PodIntended(var place, var pod) && numbered.containsKey(place)) {
                started.put(place.order(), numbered.get(place).at(proven, Result.RUNNING));
            } else if (fact instanceof LedgerGap) {
                started.replaceAll(
                        (order, apply) -> apply.result == Result.RUNNING ? apply.at(proven, Result.FAILED) : apply);
            } else if (fact instanceof ChangeEnded ended) {
                ended.order()
                        .map(ChangeEnded.Order::place)
                        .filter(numbered::containsKey)
                        .ifPresent(place -> started.computeIfPresent(
                                place.order(),
                                (order, apply) -> apply.ended(proven, ended.end())
                                        .filter(it -> ended.restoredFrom().isEmpty())
                                        .orElse(null)));
            }
        }
        return List.copyOf(started.values());
    }

    /**
     * The same back to the first order that a checkpoint left out or the ledger lost, because that order may have undone an earlier one.
     */
    public static List<StackApply> unbroken(History history, String stack) {
        long first = history.lastOrder(stack);
        while (first > 1
                && history.approval(new PlanApproved.Place(stack, first - 1)).isPresent()) {
            first--;
        }
        long from = history.checkpoint() == 0 ? 0 : first;
        long lost = history.proven().stream()
                .filter(it -> LedgerGap.lostApplyOf(stack, it))
                .mapToLong(it -> it.entry().number())
                .max()
                .orElse(0);
        return of(history.proven(), stack).stream()
                .filter(apply -> apply.entry > lost)
                .filter(apply -> apply.approved.place().order() >= from)
                .toList();
    }

    /** Empty if the engine never started: a change that is being applied can only succeed or fail. */
    private Optional<StackApply> ended(Proven proven, ChangeEnded.End end) {
        return switch (end) {
            case APPLIED -> Optional.of(at(proven, Result.APPLIED));
            case FAILED -> Optional.of(at(proven, Result.FAILED));
            case WITHDRAWN, SUPERSEDED, EXPIRED, MERGED -> Optional.empty();
        };
    }

    private StackApply at(Proven proven, Result now) {
        return new StackApply(
                approved, settings, now, proven.entry().number(), proven.entry().time());
    }

    /** The same as if it had ended no earlier than this, for a waiting time that starts again. */
    public StackApply notBefore(Instant start) {
        return time.isBefore(start) ? new StackApply(approved, settings, result, entry, start) : this;
    }

    public StackApply unmerged() {
        return new StackApply(approved, settings, Result.UNMERGED, entry, time);
    }

    /** Whether it applied the whole configuration. */
    public boolean succeeded() {
        return (result == Result.APPLIED || result == Result.UNMERGED) && !approved.isPartial();
    }

    /** Whether it is known to have stored a state without applying the configuration. */
    public boolean isStateOnly() {
        return approved.staging().filter(StagingRecord::stateOnly).isPresent()
                || approved.summed(OrderEffects.Kind.PARTIAL).contains(OrderEffects.REFRESH_ONLY);
    }

    /** As namespace/name. */
    public String change() {
        return approved.template().subject().id().toString();
    }

    public String commit() {
        return approved.template().subject().changeCommit();
    }
}
