package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.ports.Forges;
import dev.holdpoint.ports.Ledger;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.watch.ForgeCheckpoints;
import java.util.List;
import java.util.function.Function;

/** Builds the attestor's observer for tests. */
final class Observers {
    private Observers() {}

    /** A performer that never numbers an order together with votes. */
    static AttestPerformer performer(
            ShopWorld world, Function<ChangeRepository, Ledger> ledgers, List<ApplyHold> holds) {
        return new AttestPerformer(
                world.ports(),
                Lister.uncached(world.kube.client()),
                ledgers,
                holds,
                context -> {
                    throw new UnsupportedOperationException("this test observes the change itself");
                },
                new StopRequests(Forges.NONE, world.changes(), ShopWorld.CLOCK));
    }

    static AttestObserver withoutForge(ShopWorld world, AttestorDependencies parts) {
        ReviewReader reviews = new ReviewReader(
                Forges.NONE,
                world.changes(),
                change -> {},
                world.ports().steady(),
                new ForgeCheckpoints(
                        world.kube.client(), "attestor", world.ports().clock()));
        return new AttestObserver(world.ports(), parts, reviews, world.changes());
    }
}
