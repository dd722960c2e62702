package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.core.flow.pullrequest.PlanGroup;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.PullRequestAuthors;
import dev.holdpoint.settings.RecordedStack;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * The stacks that an ordinary pull request edits.
 *
 * @param next the first of them
 * @param selection those to plan next; empty if the first one does not plan pull requests
 */
record EditedStacks(Optional<String> next, Optional<StackSelection> selection, NewRootModules roots) {
    static EditedStacks of(IntakeSubject subject, SortedSet<String> edited) {
        ChangeContext context = subject.context();
        List<AffectedStacks.Affected> affected =
                subject.parts().stacks().of(context, context.baseHead(), subject.source(), edited);
        List<AffectedStacks.Affected> ordered = Stream.concat(retried(subject, affected).stream(), affected.stream())
                .toList();
        return new EditedStacks(
                ordered.stream().findFirst().map(it -> it.stack().name()),
                StackSelection.of(
                        ordered,
                        subject.group(),
                        name -> subject.parts().stacks().installed(context, name),
                        PullRequestAuthors::arePlanned,
                        (stacks, left) ->
                                PlanGroup.of(stacks, left, subject.failed().isPresent(), subject::mayPush)),
                new NewRootModules(subject, context.baseHead(), edited, affected));
    }

    private static Optional<RecordedStack> recorded(IntakeSubject subject, String name) {
        return RecordedStack.besides("", subject.context().history().proven()).stream()
                .filter(it -> it.name().equals(name))
                .findFirst();
    }

    /** Until the edits of a failed change are applied, its stack comes first, even if they edit no input. */
    private static Optional<AffectedStacks.Affected> retried(
            IntakeSubject subject, List<AffectedStacks.Affected> affected) {
        return subject.failed()
                .filter(failed ->
                        subject.last().filter(PlanScopes::isAppliedInFull).isEmpty())
                .map(ChangeGroup::stack)
                .flatMap(name -> affected.stream()
                        .filter(it -> it.stack().name().equals(name))
                        .findFirst()
                        .or(() -> recorded(subject, name).map(AffectedStacks.Affected::new)));
    }
}
