package dev.holdpoint.controller.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.ports.SettingsSource;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecentSettingsTest {
    private int reads;
    private long now;
    private Runnable meanwhile = () -> {};

    private final SettingsSource source = (SettingsSource) Proxy.newProxyInstance(
            SettingsSource.class.getClassLoader(),
            new Class<?>[] {SettingsSource.class},
            (proxy, method, arguments) -> {
                reads++;
                meanwhile.run();
                return method.getReturnType() == List.class
                        ? List.of(method.getName().equals("guards") ? new DeletionGuard() : new ApproverRoster())
                        : Optional.empty();
            });
    private final RecentSettings recent = new RecentSettings(source, () -> now);

    private void readAll() {
        assertThat(recent.stack("shop")).isEmpty();
        assertThat(recent.repository("infra")).isEmpty();
        assertThat(recent.policy("shop")).isEmpty();
        assertThat(recent.guards("shop")).hasSize(1);
        assertThat(recent.rosters()).hasSize(1);
    }

    @Test
    void the_passes_of_a_moment_read_each_once() {
        readAll();
        now = Duration.ofMillis(9999).toNanos();
        readAll();
        assertThat(reads).isEqualTo(5);
    }

    @Test
    void another_name_is_another_object() {
        recent.stack("shop");
        recent.stack("warehouse");
        assertThat(reads).isEqualTo(2);
    }

    @Test
    void a_moment_later_they_are_read_again() {
        readAll();
        now = Duration.ofSeconds(10).toNanos();
        readAll();
        assertThat(reads).isEqualTo(10);
    }

    @Test
    void when_any_moved_all_are_read_again() {
        readAll();
        recent.moved();
        readAll();
        assertThat(reads).isEqualTo(10);
    }

    /** Otherwise whoever was woken for the new ones would find the old ones, and nobody would wake it again. */
    @Test
    void what_was_being_read_when_they_moved_is_not_kept() {
        meanwhile = recent::moved;
        recent.rosters();
        meanwhile = () -> {};
        recent.rosters();
        assertThat(reads).isEqualTo(2);
    }
}
