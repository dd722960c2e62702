package dev.holdpoint.reconcile.round;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.RoundContent;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.pullrequest.ShownPlan;
import java.nio.charset.StandardCharsets;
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
                .map(statement -> new VoteContext(
                        statement,
                        preview,
                        context.stack(),
                        origin(context),
                        Optional.empty(),
                        content(context, preview, context.settings().toApply(statement.tier()))));
    }

    /** An author's rejection must not be recorded, because an author could not end it. */
    private static Origin origin(ChangeContext context) {
        List<String> barred = Objects.requireNonNullElse(context.change().getStatus().plan.barred, List.of());
        return new Origin(
                context.change().getSpec().requester,
                context.settings().roster().content().people().stream()
                        .filter(person -> barred.contains(person.name()))
                        .flatMap(person -> person.emails().stream())
                        .collect(Collectors.toSet()));
    }

    static Optional<RoundContent> content(ChangeContext context, String preview, Quorum quorum) {
        return ShownPlan.at(context.repository(), context.change(), preview)
                .map(shown -> content(
                        context,
                        Optional.ofNullable(context.change().getStatus().branch).map(branch -> branch.sourceCommit),
                        shown,
                        quorum));
    }

    /** @param sourceCommit the pushed commit, if the edits are not inline */
    static RoundContent content(ChangeContext context, Optional<String> sourceCommit, ShownPlan shown, Quorum quorum) {
        ChangeSpec spec = context.change().getSpec();
        String edits = sourceCommit.orElseGet(() -> spec.source.files == null
                ? context.uid()
                : spec.source.files.stream()
                        .map(file -> file.path + " "
                                + digest(file.content + "\0" + file.contentBase64)
                                        .hex())
                        .sorted()
                        .collect(Collectors.joining("\n")));
        return new RoundContent(
                digest(edits + "\n" + spec.replace + spec.targets + spec.refresh),
                Sha256.parse(shown.digest()),
                quorum.required());
    }

    private static Sha256 digest(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
