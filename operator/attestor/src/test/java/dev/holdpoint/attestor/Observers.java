package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.core.apply.StackMode;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.RoundFacts;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.flow.BallotView;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.PreviewCheck;
import dev.holdpoint.core.flow.RoundView;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.dataloss.RecoveryNeeds;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.round.KeptApprovals;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.round.RoundRejections;
import dev.holdpoint.reconcile.runs.ApplyRuns;
import dev.holdpoint.reconcile.watch.ForgeCheckpoints;
import dev.holdpoint.review.derive.Derived;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.VoteCount;
import dev.holdpoint.testing.Shop;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Builds the attestor's observer for tests. */
final class Observers {
    private Observers() {}

    interface Performer {
        Outcome perform(AttestStep step, AttestorObservation seen);
    }

    /** Takes each step at once, and never numbers an order together with votes. */
    static Performer performer(ShopWorld world, Function<ChangeRepository, Ledger> ledgers, List<ApplyHold> holds) {
        return (step, seen) -> {
            if (!(step instanceof AttestStep.Append append)) {
                return new AttestPerformer(world.ports(), holds).perform(step, seen);
            }
            LedgerBatch batch = new LedgerBatch(ledgers);
            Outcome outcome = steps(world, holds).perform(append, seen.as(AttestorObservation.InContext.class), batch);
            batch.push();
            return outcome;
        };
    }

    static LedgerSteps steps(ShopWorld world, List<ApplyHold> holds) {
        return new LedgerSteps(
                world.ports(),
                Lister.uncached(world.kube.client()),
                holds,
                context -> {
                    throw new UnsupportedOperationException("this test observes the change itself");
                },
                new StopRequests(Forges.NONE, world.changes(), ShopWorld.CLOCK),
                new EndingDecisions(new RoundJudge(OperatorSignatures::good), reviews(world)));
    }

    /** The shop's first round with these tags, as if its review were verified. It has no branch in Git. */
    static AttestorObservation.Rendered rendered(ShopWorld world, InfrastructureChange change, SignedTag... given) {
        ApprovalStatement template = world.shop.template(1);
        List<SignedTag> tags = List.of(given);
        ChangeContext context = world.context(change);
        VoteCount votes = VoteCount.of(
                world.shop.poll(1),
                context.settings().roster(),
                tags,
                new VoteCount.Standing(
                        new RoundFacts(
                                1,
                                template.pins().plan(),
                                template.pins().inputs(),
                                template.pins().settings(),
                                template.state()),
                        context.history().recorded(ShopWorld.UID, 1),
                        new Quorum(1, 1, false),
                        Optional.empty()),
                Shop.NOW);
        Derived derived = new Derived(
                new Verdict.Humans(Tier.NORMAL, List.of()),
                new Quorum(1, 1, false),
                Optional.empty(),
                new ApprovalStatement.Actions(0, 1, 0, 0, 0),
                Map.of(),
                Shop.REVIEW,
                new byte[0],
                RecoveryNeeds.NONE);
        InfrastructurePlan plan = new InfrastructurePlan();
        plan.setSpec(new PlanSpec());
        plan.getSpec().digest = template.pins().plan().hex();
        return new AttestorObservation.Rendered(
                new AttestSnapshot.Rendered(
                        new AttestSnapshot.OpenRound(FlowPhase.AWAITING_APPROVAL, StackMode.ENFORCE, false),
                        new PreviewCheck.Same(),
                        new AttestSnapshot.Count(
                                0,
                                new BallotView.Granted(1),
                                new RoundView(List.of(), false, true, new LazyFact<>(Optional::empty))),
                        Optional.empty(),
                        new LazyFact<>(Optional::empty)),
                context,
                plan,
                null,
                new Preview(derived, template, new TreeMap<>()),
                new RoundJudge.Counted(
                        world.shop.poll(1), tags, votes, List.of(), KeptApprovals.NONE, RoundRejections.NONE));
    }

    private static ReviewReader reviews(ShopWorld world) {
        return new ReviewReader(
                Forges.NONE,
                world.changes(),
                change -> {},
                world.ports().steady(),
                new ForgeCheckpoints(
                        world.kube.client(), "attestor", world.ports().clock()));
    }

    static AttestObserver withoutForge(ShopWorld world, AttestorDependencies parts) {
        return new AttestObserver(
                new ApplyRuns(world.ports().clock(), world.ports().steady()),
                world.ports().rounds(),
                parts,
                reviews(world),
                world.changes());
    }
}
