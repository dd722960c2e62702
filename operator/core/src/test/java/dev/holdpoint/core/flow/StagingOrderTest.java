package dev.holdpoint.core.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.flow.GroupMember.Progress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The order of a pull request's applies when prod names the stack stage. */
class StagingOrderTest {

    private static final List<String> GROUP = List.of("prod", "stage");

    @Test
    void staging_goes_first_even_if_it_reads_production() {
        Map<String, List<String>> reads = Map.of("stage", List.of("prod"));
        Map<String, String> staging = Map.of("prod", "stage");
        assertThat(GroupFlow.upstreams("prod", GROUP, reads, staging)).containsExactly("stage");
        assertThat(GroupFlow.upstreams("stage", GROUP, reads, staging)).isEmpty();
    }

    @Test
    void stacks_that_name_each_other_are_a_cycle() {
        Map<String, String> staging = Map.of("prod", "stage", "stage", "dev", "dev", "stage");
        assertThat(StagingChain.of("prod", it -> Optional.ofNullable(staging.get(it))))
                .isEqualTo(new StagingChain(List.of("stage", "dev", "stage"), true));
        assertThat(StagingChain.of("prod", it -> Optional.of("prod")).cyclic()).isTrue();
    }

    @Test
    void production_that_cannot_be_planned_holds_staging() {
        GroupFlow group = new GroupFlow(List.of(
                stage(Progress.APPROVED),
                new GroupMember(
                        "prod", Progress.UNPLANNABLE, Set.of("stage"), Optional.empty(), false, Optional.empty())));
        assertThat(group.beforeOrder("stage")).isPresent();
    }

    @Test
    void a_skip_frees_production_from_a_staging_stack_that_cannot_be_approved() {
        GroupFlow group = new GroupFlow(List.of(
                stage(Progress.STOPPED),
                new GroupMember("prod", Progress.APPROVED, Set.of(), Optional.empty(), false, Optional.of("stage"))));
        assertThat(group.beforeOrder("prod")).isEmpty();
    }

    private static GroupMember stage(Progress progress) {
        return new GroupMember("stage", progress, Set.of(), Optional.empty(), false, Optional.empty());
    }
}
