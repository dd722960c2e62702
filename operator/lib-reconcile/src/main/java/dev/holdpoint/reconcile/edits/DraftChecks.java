package dev.holdpoint.reconcile.edits;

import dev.holdpoint.api.DraftsSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.ports.CreationOrder;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks that a stack allows a draft, and that its requester has room for it. */
public final class DraftChecks {
    private static final String NOT_ALLOWED = "draft-not-allowed";
    private static final String LIMIT = "draft-limit";

    /** The ids of this class's findings. */
    public static final Set<String> RULES = Set.of(NOT_ALLOWED, LIMIT);

    private DraftChecks() {}

    /** Why the change may not be planned as a draft; empty if it may, or is none. */
    public static Optional<Objection> objection(ChangeContext context, ChangeLookup changes) {
        InfrastructureChange change = context.change();
        DraftsSpec drafts = context.settings().stack().getSpec().drafts;
        if (!change.getSpec().stillDraft()) {
            return Optional.empty();
        }
        if (ChangeOperation.of(change).storesState()) {
            return Optional.of(new Objection(
                    NOT_ALLOWED, "spec.draft", "a state import or restore cannot be a draft.", "Mark it ready."));
        }
        if (drafts == null) {
            return Optional.of(new Objection(
                    NOT_ALLOWED,
                    "spec.draft",
                    "the stack " + context.stack() + " does not allow drafts.",
                    "Mark the change ready, or ask the platform team to add `drafts` to the InfrastructureStack."));
        }
        int most = Objects.requireNonNullElse(drafts.maxOpen, DraftsSpec.USUAL_MAX_OPEN);
        return isAdmitted(change) || ahead(context, changes) < most
                ? Optional.empty()
                : Optional.of(new Objection(
                        LIMIT,
                        "",
                        change.getSpec().askedBy() + " has reached the limit of open drafts on the stack "
                                + context.stack() + ", which is " + most + ".",
                        "Withdraw another draft, or mark it ready. This one is then planned within minutes."));
    }

    /** The requester's other drafts that have a place, inherit one, or were created earlier. A split change counts once. */
    private static long ahead(ChangeContext context, ChangeLookup changes) {
        InfrastructureChange change = context.change();
        List<InfrastructureChange> drafts = new ArrayList<>(List.of(change));
        context.lookups().changes(changes).eachOpen(context.stack(), other -> {
            if (other.getSpec().askedBy().equals(change.getSpec().askedBy())
                    && other.getSpec().stillDraft()
                    && Withdrawals.of(other).isEmpty()
                    && !isOverLimit(other)
                    && (isAdmitted(other)
                            || other.getSpec().supersedes != null
                            || CreationOrder.OLDEST_FIRST.compare(other, change) < 0)) {
                drafts.add(other);
            }
        });
        Set<String> ahead = drafts.stream().map(DraftChecks::draftName).collect(Collectors.toCollection(HashSet::new));
        for (InfrastructureChange older : drafts) {
            // A member may supersede another of the same draft.
            if (drafts.stream()
                    .anyMatch(newer ->
                            supersedes(newer, older) && !draftName(newer).equals(draftName(older)))) {
                ahead.remove(draftName(older));
            }
        }
        ahead.remove(draftName(change));
        return ahead.size();
    }

    private static String draftName(InfrastructureChange change) {
        return ParentChanges.of(change)
                .map(parent -> ChangeIds.of(parent).toString())
                .orElseGet(() -> ChangeIds.of(change).toString());
    }

    private static boolean supersedes(InfrastructureChange newer, InfrastructureChange older) {
        return older.getMetadata().getName().equals(newer.getSpec().supersedes)
                && older.getMetadata().getNamespace().equals(newer.getMetadata().getNamespace())
                && older.getSpec().requester.equals(newer.getSpec().requester)
                && older.getMetadata()
                                .getCreationTimestamp()
                                .compareTo(newer.getMetadata().getCreationTimestamp())
                        <= 0;
    }

    private static boolean isOverLimit(InfrastructureChange change) {
        return change.getStatus() != null
                && change.getStatus().findings != null
                && change.getStatus().findings.stream().anyMatch(it -> LIMIT.equals(it.rule));
    }

    /** A change that has its branch keeps its place under a limit. */
    static boolean isAdmitted(InfrastructureChange change) {
        return change.getStatus() != null && change.getStatus().branch != null;
    }
}
