package dev.holdpoint.e2e.runner;

import dev.holdpoint.api.RecoveryPointsSpec;
import dev.holdpoint.attestor.RecoveryPointLookups;
import dev.holdpoint.core.apply.RecoveryPoint;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import dev.holdpoint.e2e.aws.MotoAccount;
import dev.holdpoint.ports.RecoveryPoints;
import dev.holdpoint.testing.Shop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.UnaryOperator;

/** The real adapter for an attestor in a test: moto's dates are moved to the shop's, and lookups run when the test says. */
final class ShopRecoveryPoints implements RecoveryPoints {
    /** Alters each listed point, for states that moto never shows. */
    UnaryOperator<RecoveryPoint> shown = UnaryOperator.identity();

    /** Thrown by every call, while present. */
    Optional<RuntimeException> failure = Optional.empty();

    private final RecoveryPoints real;
    private final Duration shift = Duration.between(Instant.now(), Shop.NOW);
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private Instant steady = Shop.NOW;

    ShopRecoveryPoints(MotoAccount aws) {
        this.real = aws.recoveryPoints();
    }

    static RecoveryPointsSpec spec(boolean backupRole) {
        RecoveryPointsSpec spec = new RecoveryPointsSpec();
        spec.maxAgeHours = 1;
        spec.readRole = MotoAccount.READ_ROLE;
        spec.backupRole = backupRole ? MotoAccount.BACKUP_ROLE : null;
        return spec;
    }

    /** For an attestor that has just started. */
    RecoveryPointLookups lookups() {
        return new RecoveryPointLookups(
                () -> this, waiting::add, ((InstantSource) () -> steady).withZone(ZoneOffset.UTC));
    }

    /** Lets the poll interval pass, then reconciles before and after the lookups that are due. */
    void poll(Runnable reconcile) {
        steady = steady.plusSeconds(31);
        reconcile.run();
        while (!waiting.isEmpty()) {
            waiting.remove().run();
        }
        reconcile.run();
    }

    @Override
    public Listing list(DataResource resource, String role) {
        if (failure.isPresent()) {
            throw failure.get();
        }
        Listing listing = real.list(resource, role);
        return new Listing(
                listing.points().stream()
                        .map(it -> new RecoveryPoint(
                                it.arn(), it.name(), it.state(), it.taken().map(at -> at.plus(shift)), it.dependsOn()))
                        .map(shown)
                        .toList(),
                listing.unread());
    }

    @Override
    public void take(DataResource resource, String name, String role) {
        real.take(resource, name, role);
    }
}
