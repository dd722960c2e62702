package dev.holdpoint.reconcile.edits;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.util.List;

/** Tells reviewers about effects of a change that its plan does not show, because they are in other stacks or in no stack. */
@FunctionalInterface
public interface SharedEdits {
    /** Of a change that affects its own stack only. */
    SharedEdits NONE = (context, plan) -> List.of();

    /**
     * Sentences for the review. They depend only on the change's commits and on the ledger as it was when the plan was made, so every role
     * derives the same ones, whatever happens to other stacks during the round.
     */
    List<String> remarks(ChangeContext context, InfrastructurePlan plan);

    /** The stacks that use an edited file and are not planned with the change. The remarks name the same ones. */
    default List<String> uncovered(ChangeContext context, InfrastructurePlan plan) {
        return List.of();
    }
}
