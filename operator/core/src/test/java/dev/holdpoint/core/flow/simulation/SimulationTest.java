package dev.holdpoint.core.flow.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.AttestFlow;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.Flow;
import dev.holdpoint.core.flow.FlowDecision;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.Step;
import dev.holdpoint.core.flow.pullrequest.MergeFlow;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot;
import dev.holdpoint.core.flow.pullrequest.MergeStep;
import dev.holdpoint.core.flow.pullrequest.PullRequestFlow;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep;
import dev.holdpoint.core.flow.pullrequest.Reply;
import dev.holdpoint.core.testing.FuzzBudget;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The controller's, the attestor's and the pull request's flows together, against an in-memory forge. */
@Tag("sampled")
class SimulationTest {
    private static final int SEEDS = Boolean.getBoolean("holdpoint.full") ? 10_000 : FuzzBudget.tries(300);

    private final Flows flows = new Flows();

    @Test
    void the_flows_keep_their_promises_among_faults() {
        int applies = IntStream.range(0, SEEDS)
                .map(seed -> Simulation.run(seed, flows).applied.size())
                .sum();

        assertThat(applies).as("the runs get as far as applies").isGreaterThan(2 * SEEDS);
    }

    private void assertFound(String broken) {
        assertThatThrownBy(() -> IntStream.range(0, 2000).forEach(seed -> Simulation.run(seed, flows)))
                .hasMessageStartingWith(broken);
    }

    @Test
    void it_finds_a_plan_commit_that_is_pushed_before_the_comment() {
        flows.pullRequest = (seen, steps) -> {
            PullRequestStep step = PullRequestFlow.decide(seen, steps);
            return step instanceof PullRequestStep.Comment
                            && seen.pull().hasEdits().get()
                            && steps.taken().isEmpty()
                    ? PullRequestStep.Action.PUSH_PLAN_COMMIT
                    : step;
        };

        assertFound("applied a plan that nobody approved");
    }

    @Test
    void it_finds_a_merge_of_a_head_that_was_pushed_during_the_apply() {
        flows.merge = (seen, steps) -> MergeFlow.decide(
                new MergeSnapshot(
                        seen.method(),
                        seen.waited(),
                        false,
                        seen.state(),
                        World.fact(new MergeSnapshot.Content.Applied()),
                        seen.rules(),
                        seen.extra(),
                        seen.commands()),
                steps);

        assertFound("merged edits without a full apply");
    }

    @Test
    void it_finds_a_push_that_answers_a_refusal() {
        flows.merge = (seen, steps) -> steps.taken().get(MergeStep.Action.MERGE) instanceof Reply.Denied
                        && seen.content().get() instanceof MergeSnapshot.Content.Applied
                ? MergeStep.Action.PUSH
                : MergeFlow.decide(seen, steps);

        assertFound("pushed past the branch rules");
    }

    @Test
    void it_finds_a_merge_after_a_targeted_apply() {
        flows.controller = (seen, now) -> seen instanceof ControllerSnapshot.Ended ended
                        && seen.change().phase() == FlowPhase.APPLIED
                        && !ended.merged()
                ? new FlowDecision<>(new Step.Merge(), "merging", Actor.HOLDPOINT)
                : Flow.decide(seen, now);

        assertFound("merged edits without a full apply");
    }

    @Test
    void it_finds_a_lock_that_is_never_freed() {
        flows.attestor = seen -> {
            FlowDecision<AttestStep> decision = AttestFlow.decide(seen);
            return decision.step() instanceof AttestStep.FreeLock
                    ? new FlowDecision<>(new AttestStep.Wait(), "waiting", Actor.HOLDPOINT)
                    : decision;
        };

        assertFound("waits and names nobody");
    }
}
