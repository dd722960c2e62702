package dev.holdpoint.reconcile.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.Alarms;
import dev.holdpoint.reconcile.ShopWorld;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** See {@code AlarmsTest} for a ledger that does not hold. */
class LedgerAlarmTest {
    @Test
    void a_git_server_that_lets_nobody_read_the_ledger_raises_none(@TempDir Path folder) {
        Stalled locked = new Stalled("the remote refuses our credentials");
        try (ShopWorld world = new ShopWorld(folder)) {
            LedgerAlarm alarm = new LedgerAlarm(
                    repository -> {
                        throw locked;
                    },
                    new Alarms(world.kube.client(), ShopWorld.CLOCK));

            assertThatThrownBy(() -> alarm.read(world.repository(), () -> {
                        throw new Stalled("the remote refuses our credentials");
                    }))
                    .isSameAs(locked);
            assertThat(world.kube.client().v1().events().inAnyNamespace().list().getItems())
                    .isEmpty();
        }
    }
}
