package dev.holdpoint.attestor;

import dev.holdpoint.ports.Forges;
import dev.holdpoint.reconcile.ShopWorld;

/** Builds the attestor's observer for tests. */
final class Observers {
    private Observers() {}

    static AttestObserver withoutForge(ShopWorld world, AttestorDependencies parts) {
        ReviewReader reviews = new ReviewReader(
                Forges.NONE, world.changes(), change -> {}, world.ports().steady());
        return new AttestObserver(world.ports(), parts, reviews, world.changes());
    }
}
