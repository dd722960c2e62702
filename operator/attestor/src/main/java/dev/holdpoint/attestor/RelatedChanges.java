package dev.holdpoint.attestor;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ParentChanges;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads the other changes of a pull request.
 *
 * @param parentProblem see {@link ParentChanges#problem}
 * @param group the changes that are planned together with a change, itself included
 */
record RelatedChanges(
        Function<ChangeContext, Optional<String>> parentProblem,
        Function<InfrastructureChange, List<InfrastructureChange>> group) {
    /** For an attestor without a forge, which approves no pull request. */
    static final RelatedChanges NONE = new RelatedChanges(any -> Optional.of("there is no forge"), List::of);

    static RelatedChanges in(Changes changes) {
        return new RelatedChanges(
                context -> ParentChanges.problem(context, changes),
                change -> ChangeGroup.of(change, changes).changes());
    }
}
