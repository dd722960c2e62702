package dev.holdpoint.runner.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ProgressStatus;
import dev.holdpoint.api.ResourceProgress;
import dev.holdpoint.api.ResourceState;
import dev.holdpoint.core.apply.ApplyProgress;
import dev.holdpoint.core.apply.ApplyProgress.Action;
import dev.holdpoint.core.apply.ApplyProgress.Resource;
import dev.holdpoint.core.apply.ApplyProgress.State;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProgressSummaryTest {
    private static final Instant NOW = Instant.parse("2026-03-01T10:15:30.5Z");
    private static final ApplyProgress ONE_FAILED =
            new ApplyProgress(List.of(resource("t.a[\"hunter2\"]", State.FAILED)), false);

    @Test
    void ten_thousand_resources_are_counted_and_each_state_is_listed_within_the_limits() {
        List<Resource> resources = IntStream.range(0, 10_000)
                .mapToObj(i -> resource(
                        "t." + "a".repeat(1000) + i,
                        i < 2 ? State.INCOMPLETE : i < 6000 ? State.DONE : i < 7000 ? State.FAILED : State.NOT_STARTED))
                .toList();

        ProgressStatus status = new ProgressSummary(() -> Optional.of(UnaryOperator.identity()))
                .ended(new ApplyProgress(resources, true), error -> error.repeat(1000), NOW)
                .orElseThrow();

        assertThat(List.of(status.incomplete, status.done, status.failed, status.notStarted))
                .containsExactly(2, 5998, 1000, 3000);
        assertThat(status.resources.stream().collect(Collectors.groupingBy(one -> one.state, Collectors.counting())))
                .containsEntry(ResourceState.Incomplete, 2L)
                .containsEntry(ResourceState.Done, 32L)
                .containsEntry(ResourceState.Failed, 32L)
                .containsEntry(ResourceState.NotStarted, 32L);
        assertThat(status.resources).allMatch(one -> one.address.length() == ResourceProgress.MAX_ADDRESS);
        assertThat(status.resources)
                .filteredOn(one -> one.error != null)
                .hasSize(20)
                .allMatch(one -> one.error.length() == ResourceProgress.MAX_ERROR);
    }

    @Test
    void a_restarted_sidecar_shows_no_keys_and_a_running_apply_no_errors() {
        ProgressStatus status = new ProgressSummary(Optional::empty).running(ONE_FAILED, NOW);

        assertThat(status.reportedAt).isEqualTo("2026-03-01T10:15:30Z");
        assertThat(status.resources.getFirst().address).isEqualTo("t.a[\"(withheld)\"]");
        assertThat(status.resources.getFirst().error).isNull();
    }

    @Test
    void an_exception_does_not_reach_the_writer_of_the_outcome() {
        ProgressSummary summary = new ProgressSummary(() -> {
            throw new IllegalStateException("a bug");
        });

        assertThat(summary.ended(ONE_FAILED, UnaryOperator.identity(), NOW)).isEmpty();
    }

    private static Resource resource(String address, State state) {
        Optional<String> error = Optional.of("error: denied").filter(text -> state == State.FAILED);
        return new Resource(address, Action.CREATE, state, Optional.empty(), 0, error);
    }
}
