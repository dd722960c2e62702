package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.watch.ForgeCheckpoints;
import java.util.List;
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
            Outcome outcome = steps(world, holds).perform(append, seen, batch);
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
        return new AttestObserver(world.ports(), parts, reviews(world), world.changes());
    }
}
