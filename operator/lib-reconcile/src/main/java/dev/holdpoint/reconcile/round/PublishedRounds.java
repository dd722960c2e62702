package dev.holdpoint.reconcile.round;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads a round from its preview commit, once it can no longer be derived. Nothing then proves that its review matched its plan, which is
 * enough for a rejection and never for an approval.
 */
final class PublishedRounds {
    private PublishedRounds() {}

    static Optional<VoteContext> read(ChangeContext context, String preview) {
        if (!context.repository().contains(preview, preview) || !context.isSignedByOperator(preview)) {
            return Optional.empty();
        }
        return context.repository()
                .file(preview, context.id().folder() + "APPROVE.txt")
                .flatMap(text -> ApprovalStatement.parse(text).ok())
                .filter(statement -> statement.subject().uid().equals(context.uid()))
                .map(statement ->
                        new VoteContext(statement, preview, ChangeGroup.stack(context.change()), origin(context)))
                .map(poll -> RoundScopes.scoped(context, poll));
    }

    private static Origin origin(ChangeContext context) {
        List<String> barred = Objects.requireNonNullElse(context.change().getStatus().plan.barred, List.of());
        return new Origin(
                context.change().getSpec().requester,
                context.settings().roster().content().people().stream()
                        .filter(person -> barred.contains(person.name()))
                        .flatMap(person -> person.emails().stream())
                        .collect(Collectors.toSet()));
    }
}
