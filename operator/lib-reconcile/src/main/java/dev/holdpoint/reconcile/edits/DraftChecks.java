package dev.holdpoint.reconcile.edits;

import dev.holdpoint.api.DraftsSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.ports.ChangeOperation;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Checks that a stack allows a draft, and that its requester has room for it. */
public final class DraftChecks {
    private static final String NOT_ALLOWED = "draft-not-allowed";
    private static final String LIMIT = "draft-limit";

    /** The ids of this class's findings. */
    public static final Set<String> RULES = Set.of(NOT_ALLOWED, LIMIT);

    private static final Comparator<InfrastructureChange> BY_AGE = Comparator.comparing(
                    (InfrastructureChange it) -> it.getMetadata().getCreationTimestamp())
            .thenComparing(it -> it.getMetadata().getName());

    private DraftChecks() {}

    /** Why the change may not be planned as a draft; empty if it may, or is none. */
    public static Optional<Objection> objection(ChangeContext context, Changes changes) {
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
        return isAdmitted(change) || ParentChanges.of(change).isPresent() || ahead(context, changes) < most
                ? Optional.empty()
                : Optional.of(new Objection(
                        LIMIT,
                        "",
                        change.getSpec().requester + " has reached the limit of open drafts on the stack "
                                + context.stack() + ", which is " + most + ".",
                        "Withdraw another draft, or mark it ready. This one is then planned within minutes."));
    }

    /** The requester's drafts that have a place, or were created earlier. A split change counts once. */
    private static long ahead(ChangeContext context, Changes changes) {
        InfrastructureChange change = context.change();
        Set<String> ahead = new HashSet<>();
        changes.eachOpen(context.stack(), other -> {
            if (other.getSpec().requester.equals(change.getSpec().requester)
                    && other.getSpec().stillDraft()
                    && Withdrawals.of(other).isEmpty()
                    && (isAdmitted(other) || BY_AGE.compare(other, change) < 0)) {
                ahead.add(ChangeMessage.place(other));
            }
        });
        ahead.remove(predecessor(change));
        return ahead.size();
    }

    private static String predecessor(InfrastructureChange change) {
        return change.getMetadata().getNamespace() + "/" + Objects.requireNonNullElse(change.getSpec().supersedes, "");
    }

    private static boolean isAdmitted(InfrastructureChange change) {
        return change.getStatus() != null && change.getStatus().branch != null;
    }
}
