package dev.holdpoint.reconcile.round;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.PlannedResources;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.RejectedEdit;
import dev.holdpoint.core.approval.RoundScope;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Decided;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.text.PlanSummary;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Says in a decision's ledger entry which pull request and revision its round belongs to. */
public final class RoundScopes {
    private RoundScopes() {}

    /** @param sourceCommit the pushed commit, if the edits are not inline */
    static RoundScope of(ChangeContext context, Optional<String> sourceCommit, Quorum quorum) {
        return new RoundScope(
                revision(context.change(), sourceCommit), ChangeGroup.pullRequest(context.change()), quorum.required());
    }

    /** A round that was not derived just now keeps the scope that it has, or gets that of the change's status. */
    static VoteContext scoped(ChangeContext context, VoteContext poll) {
        return poll.with(poll.scope()
                .orElseGet(() -> of(
                        context,
                        pushed(context.change()),
                        context.settings().toApply(poll.template().tier()))));
    }

    public static Sha256 revision(InfrastructureChange change) {
        return revision(change, pushed(change));
    }

    private static Optional<String> pushed(InfrastructureChange change) {
        return Optional.ofNullable(change.getStatus().branch).map(branch -> branch.sourceCommit);
    }

    /** The stacks of one commit of a pull request are one revision, with its retries and follow-ups unless they have other options. */
    private static Sha256 revision(InfrastructureChange change, Optional<String> sourceCommit) {
        ChangeSpec spec = change.getSpec();
        String edits = ChangeOrigin.of(spec) instanceof ChangeOrigin.PullRequest pull
                ? pull.number() + " " + pull.commit()
                : change.getMetadata().getUid() + " " + sourceCommit.orElse("");
        return Sha256.of((edits + "\n" + spec.replace + spec.targets + spec.refresh).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The entries of one read, ready for the ledger. Rejections come last, because an approval that was read with one has not seen it.
     * They describe their plan and its edit, whose commits are deleted when the change ends.
     */
    public static List<Fact> toRecord(ChangeContext context, List<Fact> facts) {
        return facts.stream()
                .map(fact -> fact instanceof Decided decided ? described(context, decided) : fact)
                .sorted(Comparator.comparing(fact -> fact instanceof Decided it && it.decision() == Decision.REJECT))
                .toList();
    }

    private static Fact described(ChangeContext context, Decided decided) {
        VoteContext poll = scoped(context, decided.poll());
        RoundScope scope = poll.scope().orElseThrow();
        return decided.with(poll.with(
                decided.decision() == Decision.REJECT
                        ? scope.with(
                                resources(context, poll),
                                new BaseEdits(context, poll.template().subject().changeCommit()).toRecord())
                        : scope.with(PlannedResources.NONE, RejectedEdit.NONE)));
    }

    static PlannedResources resources(ChangeContext context, VoteContext poll) {
        return Optional.of(poll.previewCommit())
                .filter(preview -> context.repository().contains(preview, preview))
                .flatMap(preview ->
                        context.repository().file(preview, context.id().folder() + "plan.json"))
                .map(PlanSummary::resources)
                .orElse(PlannedResources.ANY);
    }
}
