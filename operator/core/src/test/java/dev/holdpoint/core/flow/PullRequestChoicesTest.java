package dev.holdpoint.core.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.flow.pullrequest.CommandFlow;
import dev.holdpoint.core.flow.pullrequest.CommandProblem;
import dev.holdpoint.core.flow.pullrequest.PlanGroup;
import dev.holdpoint.core.flow.pullrequest.PlanPermission;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PullRequestChoicesTest {
    private static final PlanGroup.Left NONE = new PlanGroup.Left(List.of(), 0);
    private static final PlanGroup.Candidate APP = new PlanGroup.Candidate("app", true, false, true);
    private static final PlanGroup.Candidate DNS = new PlanGroup.Candidate("dns", true, false, true);

    @Test
    void stacks_are_planned_together_except_on_a_fork_or_in_a_retry() {
        PlanGroup first = new PlanGroup(List.of("dns"), false, 0);
        assertThat(PlanGroup.of(List.of(DNS, APP), NONE, false, () -> true))
                .contains(new PlanGroup(List.of("app", "dns"), true, 0));
        assertThat(PlanGroup.of(List.of(DNS, APP), NONE, false, () -> false)).contains(first);
        assertThat(PlanGroup.of(List.of(DNS, APP), NONE, true, () -> true)).contains(first);
        assertThat(PlanGroup.of(
                        List.of(DNS, new PlanGroup.Candidate("app", true, true, true)), NONE, false, () -> true))
                .contains(first);
    }

    @Test
    void a_stack_that_was_left_is_planned_without_edits() {
        assertThat(PlanGroup.of(List.of(), new PlanGroup.Left(List.of(APP), 1), false, () -> true))
                .contains(new PlanGroup(List.of("app"), true, 1));
    }

    @Test
    void an_untrusted_commit_needs_an_uninvolved_approver_who_names_it() {
        List<PlanPermission.Request> requests = List.of(
                new PlanPermission.Request(1, false, false),
                new PlanPermission.Request(2, true, true),
                new PlanPermission.Request(3, true, false));
        assertThat(PlanPermission.of(false, false, requests.subList(0, 2)).granted())
                .isFalse();
        assertThat(PlanPermission.of(false, false, requests).allowedBy()).contains(3L);
        assertThat(PlanPermission.of(true, true, requests).allowedBy()).contains(1L);
        assertThat(PlanPermission.of(true, true, List.of()).granted()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "true,true,true,",
        "false,true,true,OTHER_COMMIT",
        "true,false,true,TAG_ONLY",
        "true,true,false,NOT_ELIGIBLE"
    })
    void allow_needs_the_commit_and_the_right(
            boolean named, boolean byComment, boolean eligible, CommandProblem problem) {
        assertThat(CommandFlow.allow(List.of(
                        new CommandFlow.Awaited(false, true, true),
                        new CommandFlow.Awaited(named, byComment, eligible))))
                .isEqualTo(Optional.ofNullable(problem));
    }

    @ParameterizedTest
    @CsvSource({"0,0,NOTHING_TO_STOP", "2,2,MAY_NOT_STOP", "2,1,"})
    void stop_needs_an_apply_of_ones_own_stack(int applies, int foreign, CommandProblem problem) {
        assertThat(CommandFlow.stop(applies, foreign)).isEqualTo(Optional.ofNullable(problem));
    }
}
