package dev.holdpoint.review.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.apply.ApplyProgress.Action;
import dev.holdpoint.core.apply.ApplyProgress.Resource;
import dev.holdpoint.core.apply.ApplyProgress.State;
import dev.holdpoint.ports.run.Engine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProgressEventsTest {
    @Test
    void a_replacement_is_done_after_both_steps_and_its_times_add_up() throws IOException {
        String half = planned("t.a", "replace")
                + hook("apply_start", "t.a", "delete", 0)
                + hook("apply_progress", "t.a", "delete", 10)
                + hook("apply_complete", "t.a", "delete", 14);
        String creating = half + hook("apply_start", "t.a", "create", 0) + hook("apply_progress", "t.a", "create", 20);

        assertThat(read(creating, false)).containsExactly(replaced(State.IN_PROGRESS, Optional.of(Action.DELETE), 34));
        assertThat(read(half, true)).containsExactly(replaced(State.INCOMPLETE, Optional.of(Action.DELETE), 14));
        assertThat(read(creating + hook("apply_complete", "t.a", "create", 21), false))
                .containsExactly(replaced(State.DONE, Optional.empty(), 35));
    }

    @Test
    void reads_moves_and_half_written_lines_are_left_out() throws IOException {
        String events = planned("data.t.d", "read")
                + planned("t.moved", "move")
                + planned("t.a", "update")
                + hook("apply_start", "data.t.d", "read", 0)
                + hook("apply_start", "t.not_planned", "create", 0)
                + hook("apply_start", "t.a", "update", 0).substring(0, 40);

        assertThat(read(events, false))
                .containsExactly(
                        new Resource("t.a", Action.UPDATE, State.PENDING, Optional.empty(), 0, Optional.empty()));
    }

    @Test
    void a_deposed_object_is_one_more_step_of_its_resource() throws IOException {
        String events = planned("t.a", "delete")
                + planned("t.a", "update")
                + hook("apply_start", "t.a", "update", 0)
                + hook("apply_complete", "t.a", "update", 1);

        assertThat(read(events, false))
                .containsExactly(
                        new Resource("t.a", Action.UPDATE, State.IN_PROGRESS, Optional.empty(), 1, Optional.empty()));
    }

    @Test
    void a_key_is_never_cut_in_half() throws IOException {
        assertThat(read(planned("t.a[\\\"" + "secret".repeat(300) + "\\\"]", "create"), false))
                .extracting(Resource::address)
                .containsExactly("t.a[\"…\"]");
    }

    @Test
    void too_many_resources_are_an_error_instead_of_wrong_counts() {
        String events = IntStream.rangeClosed(0, ProgressEvents.MAX_RESOURCES)
                .mapToObj(i -> planned("t.a[" + i + "]", "create"))
                .collect(Collectors.joining());

        assertThatThrownBy(() -> read(events, false)).hasMessageContaining("more than 50000 resources");
    }

    private static Resource replaced(State state, Optional<Action> completed, long seconds) {
        return new Resource("t.a", Action.REPLACE, state, completed, seconds, Optional.empty());
    }

    private static String planned(String address, String action) {
        return "{\"type\":\"planned_change\",\"change\":{\"resource\":{\"addr\":\"" + address + "\"},\"action\":\""
                + action + "\"}}\n";
    }

    private static String hook(String type, String address, String action, int seconds) {
        return "{\"type\":\"" + type + "\",\"hook\":{\"resource\":{\"addr\":\"" + address + "\"},\"action\":\"" + action
                + "\",\"id_value\":\"i-123\",\"elapsed_seconds\":" + seconds + "}}\n";
    }

    private static List<Resource> read(String events, boolean ended) throws IOException {
        return ProgressEvents.read(
                        new ByteArrayInputStream(events.getBytes(StandardCharsets.UTF_8)), Engine.Context.NONE, ended)
                .resources();
    }
}
