package dev.holdpoint.attestor.checkpoints;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.testing.MovingClock;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CheckpointScheduleTest {
    private final MovingClock clock = new MovingClock();
    private final Deque<Runnable> background = new ArrayDeque<>();
    private final List<String> written = new ArrayList<>();
    private boolean down;

    private final Lister lister = new Lister() {
        @Override
        public <T extends HasMetadata> List<T> list(Class<T> kind) {
            if (down) {
                throw new Unavailable("the API server does not answer");
            }
            ChangeRepository repository = new ChangeRepository();
            repository.getMetadata().setName("infra");
            return List.of(kind.cast(repository));
        }

        @Override
        public <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
            return Optional.empty();
        }
    };

    private final CheckpointSchedule schedule = new CheckpointSchedule(
            lister, clock, repository -> written.add(repository.getMetadata().getName()), background::add);

    private void runAfter(int seconds) {
        clock.pass(Duration.ofSeconds(seconds));
        schedule.run();
    }

    @Test
    void it_waits_ten_minutes_after_a_start_and_then_runs_once_a_minute_in_the_background() {
        runAfter(599);
        assertThat(background).isEmpty();

        runAfter(1);
        assertThat(written).isEmpty();
        background.remove().run();
        assertThat(written).containsExactly("infra");

        runAfter(59);
        assertThat(background).isEmpty();
        runAfter(1);
        assertThat(background).hasSize(1);
    }

    @Test
    void runs_do_not_overlap_and_go_on_after_a_failure() {
        runAfter(600);
        runAfter(60);
        assertThat(background).hasSize(1);

        down = true;
        assertThatThrownBy(background.remove()::run).isInstanceOf(Unavailable.class);
        down = false;
        runAfter(60);
        background.remove().run();

        assertThat(written).containsExactly("infra");
    }
}
