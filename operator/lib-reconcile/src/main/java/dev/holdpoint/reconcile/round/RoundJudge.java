package dev.holdpoint.reconcile.round;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.Recorded;
import dev.holdpoint.core.approval.ReviewVerifier;
import dev.holdpoint.core.approval.RoundFacts;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.PreviewCheck;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.core.ledger.RevisionChain;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.reconcile.CommitSignatures;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.edits.SplitRules;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundLock;
import dev.holdpoint.review.derive.RoundSources;
import dev.holdpoint.review.derive.VoteCount;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Compares the published preview with the caller's own derivation, and counts the votes. The attestor and the apply pod
 * run this same code, each on data that it read itself.
 */
public final class RoundJudge {
    private final CommitSignatures signatures;

    private final Function<InfrastructureChange, RevisionChain> chains;

    /** For an apply pod, which reads no change but its own. */
    public RoundJudge(CommitSignatures signatures) {
        this(signatures, EarlierRevisions::own);
    }

    public RoundJudge(CommitSignatures signatures, Function<InfrastructureChange, RevisionChain> chains) {
        this.chains = chains;
        this.signatures = signatures;
    }

    /** Why the round may not use the engine or a provider in its plan's lock; empty if it may. */
    public static Optional<String> lockProblem(
            ChangeContext context, ChangeBranch.Standing standing, InfrastructurePlan plan) {
        return RoundLock.problem(
                context.stack(),
                context.settings().stack().getSpec(),
                standing.tree(),
                context.history().proven(),
                Objects.requireNonNullElse(plan.getSpec().lockFile, ""));
    }

    /** Whether the branch shows the reviewers exactly what follows from the sources. */
    public PreviewCheck compare(
            ChangeContext context, ChangeBranch.Standing standing, InfrastructurePlan plan, Preview preview) {
        if (context.change().getSpec().stillDraft()) {
            return new PreviewCheck.Differs("the change is a draft, and it was put before the reviewers all the same");
        }
        if (preview.derived().verdict() instanceof Verdict.Refused refused) {
            return new PreviewCheck.Differs("the verdict refuses this plan ("
                    + refused.findings().getFirst().rule() + "), and it was put before the reviewers all the same");
        }
        if (SplitRules.whyNotAlone(context, standing.changeCommit()).isPresent()) {
            return new PreviewCheck.Differs(
                    "the change edits the root module of another stack, and was planned without it");
        }
        Optional<String> lock = lockProblem(context, standing, plan);
        if (lock.isPresent()) {
            return new PreviewCheck.Differs(lock.get());
        }
        byte[] raw = context.repository().commit(standing.head());
        if (!CommitText.parents(raw).equals(List.of(standing.changeCommit()))) {
            return new PreviewCheck.Differs("the branch's head is no preview of the change commit");
        }
        if (!signatures.good(raw, context.settings().repository().getSpec().operatorKey)) {
            return new PreviewCheck.Differs("the preview commit is not signed by the operator");
        }
        var touched = context.repository()
                .touched(standing.changeCommit(), standing.head())
                .keySet();
        if (!touched.equals(preview.files().keySet())) {
            return new PreviewCheck.Differs("the preview commit touches other files than review, plan and template");
        }
        for (Map.Entry<String, byte[]> file : preview.files().entrySet()) {
            Optional<byte[]> published = context.repository().file(standing.head(), file.getKey());
            if (published.isEmpty() || !Arrays.equals(published.get(), file.getValue())) {
                return new PreviewCheck.Differs(file.getKey() + " is not what follows from the plan");
            }
        }
        return new PreviewCheck.Same();
    }

    /**
     * The votes of a round, with what they were verified against.
     *
     * @param reviews the entries about forge reviews that the ledger lacks
     */
    public record Counted(
            VoteContext poll,
            List<SignedTag> tags,
            VoteCount votes,
            List<ReviewWitnessed> reviews,
            KeptApprovals kept,
            RoundRejections rejections) {
        /** All that the attestor must append to the ledger before the count is final. A lift rests on recorded decisions only. */
        public List<Fact> unrecorded(Recorded recorded) {
            List<Fact> facts = new ArrayList<>(votes.toRecord(poll, tags, recorded));
            facts.addAll(reviews);
            facts.addAll(kept.unrecorded());
            return facts.isEmpty() ? List.copyOf(rejections.due()) : facts;
        }

        Counted with(KeptApprovals earlier, RoundRejections standing) {
            return new Counted(poll, tags, votes, reviews, earlier, standing);
        }
    }

    /**
     * A vote that cannot be read may be a reject, so it is never counted as not there.
     *
     * @throws Stalled when there is one below this prefix
     */
    static void demandAllRead(Refs refs, String prefix) {
        for (String tag : refs.unread().keySet()) {
            if (tag.startsWith(prefix)) {
                throw new Stalled("The vote " + tag + " is there and could not be read: "
                        + refs.unread().get(tag) + ". Nothing is counted until somebody deletes it.");
            }
        }
    }

    /** Verifies and counts all tags of the round, these forge reviews, and the approvals that are kept from earlier rounds. */
    public Counted count(
            ChangeContext context,
            ChangeBranch.Standing standing,
            RoundSources sources,
            Preview preview,
            RoundReviews reviews,
            EarlierRounds earlier,
            Instant now) {
        InfrastructurePlan plan = sources.plan();
        VoteContext poll = new VoteContext(
                        preview.template(),
                        standing.head(),
                        context.stack(),
                        new Origin(context.change().getSpec().requester, standing.emails()),
                        EarlierRounds.basis(context, standing, sources, preview))
                .with(RoundScopes.of(
                        context, standing.sourceCommit(), preview.derived().quorum()));
        String prefix = preview.template().tagPrefix();
        demandAllRead(context.refs(), prefix);
        List<SignedTag> tags = context.repository().tags(context.refs(), prefix);
        RoundFacts facts = new RoundFacts(
                context.change().getStatus().round,
                Sha256.of(sources.planFile()),
                RoundReader.inputs(context, standing, plan),
                context.settings().digest(),
                new StateView(context.state()).templateState());
        // A kept approval was verified against its own round, so nothing else checks that this round is current.
        KeptApprovals kept =
                facts.fit(poll.template()) && now.isBefore(poll.template().expires())
                        ? earlier.keep(context, standing, sources, poll, reviews, now)
                        : KeptApprovals.NONE;
        kept = kept.and(new LateRejections(context, earlier, now).before(plan.getSpec().round));
        Quorum quorum = preview.derived().quorum();
        RoundRejections rejections =
                RoundRejections.of(context, poll, chain(context), reviews.answers(context, poll), now);
        Recorded recorded = context.history()
                .recorded(context.uid(), plan.getSpec().round)
                .alsoRejectedBy(rejections.blockers())
                .alsoRejectedBy(kept.rejecters());
        Optional<AutoApproval> cover =
                rejections.named().isEmpty() ? cover(context, preview, facts, now) : Optional.empty();
        return counted(context, poll, tags, reviews, kept, new VoteCount.Standing(facts, recorded, quorum, cover), now)
                .with(kept, rejections);
    }

    /** The changes that share their rejections with this one. */
    public RevisionChain chain(ChangeContext context) {
        return chains.apply(context.change());
    }

    private static Counted counted(
            ChangeContext context,
            VoteContext poll,
            List<SignedTag> tags,
            RoundReviews reviews,
            KeptApprovals kept,
            VoteCount.Standing standing,
            Instant now) {
        List<ReviewVerifier.Result> verified = reviews.verify(context, poll, standing.facts(), now);
        VoteCount votes = VoteCount.of(poll, context.settings().roster(), tags, verified, kept.votes(), standing, now);
        return new Counted(poll, tags, votes, reviews.unrecorded(context, poll, verified), kept, RoundRejections.NONE);
    }

    /**
     * Votes that came after the approval, by what was approved. A reject that was seen once holds even when its tag is
     * deleted, and an order may wait long behind others: so it has to come into the ledger before its pod looks.
     */
    public Counted late(
            ChangeContext context, PlanApproved approved, RoundReviews reviews, EarlierRounds earlier, Instant now) {
        VoteContext poll = RoundScopes.scoped(context, approved.poll(origin(context, approved.template())));
        Counted own = asNamed(context, poll, reviews, approved.ballot().quorum(), now);
        KeptApprovals kept = approved.ballot().kept().isEmpty()
                ? KeptApprovals.NONE
                : earlier.unrecorded(context, poll, reviews, now);
        return own.with(
                kept.and(new LateRejections(context, earlier, now)
                        .before(poll.template().round())),
                RoundRejections.of(context, poll, chain(context), reviews.answers(context, poll), now));
    }

    /** Verifies a round's own votes against the facts that its statement names. */
    static Counted asNamed(ChangeContext context, VoteContext poll, RoundReviews reviews, Quorum quorum, Instant now) {
        ApprovalStatement template = poll.template();
        List<SignedTag> tags = context.repository().tags(context.refs(), template.tagPrefix());
        Recorded recorded = context.history().recorded(context.uid(), template.round());
        return counted(
                context,
                poll,
                tags,
                reviews,
                KeptApprovals.NONE,
                new VoteCount.Standing(RoundFacts.asNamed(template), recorded, quorum, Optional.empty()),
                now);
    }

    /** From the latest vote, which may be a kept one: the branch may be unreadable by now, and an order must still come to its end. */
    private static Origin origin(ChangeContext context, ApprovalStatement template) {
        return context.history().polls(context.uid()).reversed().stream()
                .filter(poll -> poll.template().equals(template) || poll.basis().isPresent())
                .map(VoteContext::origin)
                .findFirst()
                .orElseGet(() -> new Origin(context.change().getSpec().requester, Set.of()));
    }

    /**
     * The standing rule that covers the plan, if it holds now: as a vote is, it is judged on each look, by the ledger and our
     * own clock. No vote tells whether the round still stands, so that is asked here.
     */
    private static Optional<AutoApproval> cover(ChangeContext context, Preview preview, RoundFacts facts, Instant now) {
        ApprovalStatement template = preview.template();
        return preview.derived()
                .cover()
                .filter(cover -> facts.fit(template) && now.isBefore(template.expires()))
                .filter(cover -> context.standing(template).stream()
                        .anyMatch(rule ->
                                rule.cover().equals(cover) && rule.problem(now).isEmpty()));
    }
}
