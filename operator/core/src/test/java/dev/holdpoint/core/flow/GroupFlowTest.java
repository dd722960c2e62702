package dev.holdpoint.core.flow;

import static dev.holdpoint.core.flow.GroupMember.Progress.APPLIED;
import static dev.holdpoint.core.flow.GroupMember.Progress.APPLYING;
import static dev.holdpoint.core.flow.GroupMember.Progress.APPROVED;
import static dev.holdpoint.core.flow.GroupMember.Progress.DELAYED;
import static dev.holdpoint.core.flow.GroupMember.Progress.FAILED;
import static dev.holdpoint.core.flow.GroupMember.Progress.PLANNING;
import static dev.holdpoint.core.flow.GroupMember.Progress.STARTING;
import static dev.holdpoint.core.flow.GroupMember.Progress.STOPPED;
import static dev.holdpoint.core.flow.GroupMember.Progress.UNAPPROVED;
import static dev.holdpoint.core.flow.GroupMember.Progress.UNPLANNABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.flow.GroupMember.Progress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The stack app reads network; dns reads nothing. */
class GroupFlowTest {

    private static final Instant NOW = Instant.parse("2026-11-20T12:00:00Z");
    private static final LazyFact<Optional<Instant>> NO_PODS = new LazyFact<>(Optional::empty);

    private static GroupFlow group(Progress network, Progress dns, Progress app) {
        return new GroupFlow(List.of(member("network", network), member("dns", dns), member("app", app, "network")));
    }

    private static GroupMember member(String stack, Progress progress, String... upstreams) {
        return new GroupMember(
                stack,
                progress,
                Set.of(upstreams),
                Optional.of(NOW).filter(any -> progress == APPLIED),
                !Set.of(upstreams).isEmpty(),
                Optional.empty());
    }

    @Test
    void no_stack_gets_an_order_until_all_are_approved() {
        assertThat(group(APPROVED, UNAPPROVED, APPROVED).beforeOrder("network"))
                .contains(new Hold(
                        "approved; no stack is applied until all are approved: dns (waiting for approval)",
                        Actor.APPROVERS,
                        WaitReason.GROUP));
        for (Progress dns : List.of(PLANNING, STOPPED, UNPLANNABLE)) {
            assertThat(group(APPROVED, dns, APPROVED).beforeOrder("network"))
                    .as("%s", dns)
                    .isPresent();
        }
        assertThat(group(UNAPPROVED, APPROVED, APPROVED).beforeOrder("network"))
                .as("its own status may lag")
                .isEmpty();
    }

    @Test
    void neither_an_apply_window_nor_a_missing_output_holds_the_others() {
        assertThat(group(APPROVED, DELAYED, UNPLANNABLE).beforeOrder("network")).isEmpty();
    }

    @Test
    void a_halted_stack_holds_all_until_the_group_has_started() {
        Function<String, Optional<Hold>> halt =
                stack -> Optional.of(new Hold("dns is paused", Actor.PLATFORM, WaitReason.PAUSE))
                        .filter(any -> stack.equals("dns"));
        for (String stack : List.of("network", "dns", "app")) {
            assertThat(group(APPROVED, APPROVED, APPROVED).beforeOrder(stack, halt))
                    .contains(new Hold(
                            "approved; no stack is applied while dns is paused", Actor.PLATFORM, WaitReason.PAUSE));
        }
        assertThat(group(APPROVED, UNAPPROVED, APPROVED)
                        .beforeOrder("network", halt)
                        .map(Hold::next))
                .as("missing approvals are named first")
                .contains(Actor.APPROVERS);
        assertThat(group(APPLIED, APPROVED, APPROVED).beforeOrder("app", halt)).isEmpty();
    }

    @Test
    void a_stack_follows_those_that_it_reads() {
        for (Progress network : List.of(APPROVED, DELAYED, STARTING, APPLYING, FAILED)) {
            assertThat(group(network, APPROVED, APPROVED).beforeOrder("app"))
                    .as("%s", network)
                    .isPresent();
            assertThat(group(network, APPROVED, APPROVED).beforeOrder("dns"))
                    .as("%s", network)
                    .isEmpty();
        }
        assertThat(group(APPLIED, FAILED, APPROVED).beforeOrder("app")).isEmpty();
    }

    @Test
    void the_merge_waits_only_for_applies_that_need_nobody() {
        for (Progress app : List.of(APPROVED, STARTING, APPLYING)) {
            assertThat(group(APPLIED, APPLIED, app).beforeMerge(NOW, NO_PODS))
                    .as("%s", app)
                    .isPresent();
        }
        for (Progress app : List.of(APPLIED, PLANNING, UNAPPROVED, UNPLANNABLE, DELAYED, FAILED, STOPPED)) {
            assertThat(group(APPLIED, APPLIED, app).beforeMerge(NOW, NO_PODS))
                    .as("%s", app)
                    .isEmpty();
        }
        assertThat(group(FAILED, APPLIED, APPROVED).beforeMerge(NOW, NO_PODS)).isEmpty();
        assertThat(group(DELAYED, APPLIED, APPROVED).beforeMerge(NOW, NO_PODS)).isEmpty();
    }

    @Test
    void no_stack_stays_unmerged_for_ever() {
        Instant later = NOW.plus(GroupFlow.TO_START);
        assertThat(group(APPLIED, APPLIED, STARTING).beforeMerge(later, NO_PODS))
                .isEmpty();
        assertThat(group(APPLIED, APPLIED, APPLYING).beforeMerge(later, NO_PODS))
                .isPresent();
        assertThat(group(APPLIED, APPLIED, APPLYING).beforeMerge(NOW.plus(GroupFlow.LONGEST_WAIT), NO_PODS))
                .isEmpty();
    }

    @Test
    void a_queue_that_moves_may_take_any_time() {
        GroupMember first = new GroupMember(
                "network", APPLIED, Set.of(), Optional.of(NOW.minus(Duration.ofDays(1))), false, Optional.empty());
        assertThat(new GroupFlow(List.of(first, member("dns", APPLIED), member("app", STARTING)))
                        .beforeMerge(NOW, NO_PODS))
                .isPresent();
    }

    @Test
    void the_order_passes_through_other_stacks_and_has_no_cycles() {
        List<String> group = List.of("a", "b", "c");
        Map<String, List<String>> chain = Map.of("a", List.of("outside"), "outside", List.of("c"));
        assertThat(GroupFlow.upstreams("a", group, chain)).containsExactly("c");
        assertThat(GroupFlow.upstreams("c", group, chain)).isEmpty();

        Map<String, List<String>> cycle = Map.of("a", List.of("b"), "b", List.of("c"), "c", List.of("a"));
        assertThat(group.stream().map(stack -> GroupFlow.upstreams(stack, group, cycle)))
                .containsExactly(Set.of(), Set.of("a"), Set.of("a", "b"));
    }

    @Test
    void an_applied_stack_of_a_large_group_keeps_its_message_while_the_others_advance() {
        assertThat(Stream.of(STARTING, APPLYING, APPLIED)
                        .map(progress -> new GroupFlow(List.of(
                                        member("a", APPLIED),
                                        member("b", progress),
                                        member("c", STARTING),
                                        member("d", STARTING),
                                        member("e", APPLYING)))
                                .beforeMerge(NOW, NO_PODS)
                                .orElseThrow()
                                .because()))
                .containsOnly("applied; merged together with the other stacks once their applies end");
    }
}
