package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.StackStateStatus;

/**
 * What holds of a stack after every change, whatever was killed meanwhile. An engine at work stores its state every twenty
 * seconds ({@code TF_STATE_PERSIST_INTERVAL}) and at its end, so a serial may rise by more than one.
 */
final class Invariants {
    private Invariants() {}

    /** Whatever a run that died had done: at most one claim, a state that did not go back, a free lock, a sound ledger. */
    static void appliedAtMostOnce(TestInstallation place, StackStateStatus before) {
        StackStateStatus after = place.state();
        assertThat(after.fence).as("claims").isBetween(before.fence, before.fence + 1);
        assertThat(after.current.serial).as("serial").isGreaterThanOrEqualTo(before.current.serial);
        assertThat(after.lineage).isEqualTo(before.lineage);
        assertThat(after.lock).isNull();
        assertThat(after.unmerged).isNull();
        Ledgers.Said ledger = Ledgers.anchored(place);
        assertThat(ledger.exit()).as(ledger.output()).isZero();
    }

    /** One claim, a newer state, a free lock, a sound ledger. */
    static void appliedOnce(TestInstallation place, String name, StackStateStatus before) {
        StackStateStatus after = place.state();
        assertThat(after.fence).as("claims").isEqualTo(before.fence + 1);
        assertThat(after.current.serial).as("serial").isGreaterThan(before.current.serial);
        assertThat(after.lineage).isEqualTo(before.lineage);
        assertThat(after.lastOrder).isEqualTo(place.status(name).approval.order);
        assertThat(after.lock).isNull();
        assertThat(after.unmerged).isNull();
        Ledgers.Said ledger = Ledgers.anchored(place);
        assertThat(ledger.exit()).as(ledger.output()).isZero();
    }
}
