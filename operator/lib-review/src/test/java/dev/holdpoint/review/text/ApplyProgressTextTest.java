package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Counts;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.OrderStatus;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.api.ProgressStatus;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.ResourceProgress;
import dev.holdpoint.api.ResourceState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ApplyProgressTextTest {
    private final InfrastructureChange change = new InfrastructureChange();
    private final ChangeStatus status = new ChangeStatus();
    private final ProgressStatus progress = new ProgressStatus();

    @BeforeEach
    void applying() {
        change.setSpec(new ChangeSpec());
        change.setStatus(status);
        status.phase = Phase.Applying;
        status.order = new OrderStatus();
        status.progress = progress;
        progress.reportedAt = "2026-03-01T10:15:30Z";
        progress.resources = new ArrayList<>();
    }

    @Test
    void a_running_apply_shows_times_and_collapses_long_lists() {
        add("aws_db_instance.main", EffectName.Update, ResourceState.InProgress).elapsedSeconds = 3730L;
        add("aws_instance.web[0]", EffectName.Delete, ResourceState.Pending);
        progress.inProgress = 1;
        progress.pending = 500;

        assertThat(ApplyProgressText.of(change)).isEqualTo("""

                0 of 501 resources applied as of 10:15:30 UTC.

                **In progress (1)**

                - `aws_db_instance.main`: update, 1h2m10s

                <details><summary>Pending (500)</summary>

                - `aws_instance.web[0]`: destroy
                - and 499 more

                </details>

                To interrupt the apply, an approver comments `/holdpoint stop`.
                """);
    }

    @Test
    void a_failed_apply_lists_each_result_and_the_next_step() {
        change.getSpec().source.pullRequest = new PullRequestSource();
        change.getSpec().source.pullRequest.number = 1L;
        change.getSpec().source.pullRequest.sequence = 1;
        status.phase = Phase.Failed;
        ResourceProgress failed = add("aws_instance.web", EffectName.Replace, ResourceState.Failed);
        failed.completedStep = EffectName.Delete;
        failed.error = "error: no capacity";
        add("aws_subnet.a", EffectName.Create, ResourceState.Done).elapsedSeconds = 2L;
        add("aws_eip.web", EffectName.Update, ResourceState.NotStarted);
        progress.failed = 1;
        progress.done = 1;
        progress.notStarted = 1;
        progress.ended = true;

        assertThat(ApplyProgressText.of(change)).isEqualTo("""

                1 of 3 resources applied.

                **Failed (1)**

                - `aws_instance.web`: replace; **the old object is destroyed**
                  ```text
                  error: no capacity
                  ```

                **Applied (1)**

                - `aws_subnet.a`: create, 2s

                **Not started (1)**

                - `aws_eip.web`: update

                Comment `/holdpoint plan` to plan again from the state as it is now. The new plan needs its own approval. \
                It replaces any resource that is tainted because its creation did not finish.
                """);
    }

    @Test
    void the_last_report_of_a_lost_pod_is_not_shown_as_the_result() {
        status.phase = Phase.Failed;
        status.outcome = new OutcomeStatus();
        status.outcome.result = OutcomeResult.Unknown;
        progress.inProgress = 1;

        assertThat(ApplyProgressText.of(change)).contains("may have gone further", "First import or delete");
    }

    @Test
    void a_killed_engine_marks_what_the_state_lacks_and_offers_no_undo_that_cannot_work() {
        change.getSpec().stacks = List.of("shop");
        change.getSpec().source.pullRequest = new PullRequestSource();
        change.getSpec().source.pullRequest.number = 1L;
        change.getSpec().source.pullRequest.sequence = 1;
        status.phase = Phase.Failed;
        status.plan = new PlanStatus();
        status.plan.counts = new Counts();
        status.plan.counts.create = 2;
        status.plan.counts.update = 0;
        status.plan.counts.replace = 0;
        status.plan.counts.delete = 0;
        status.outcome = new OutcomeStatus();
        status.outcome.result = OutcomeResult.PartlyDone;
        status.outcome.serialBefore = 3L;
        status.outcome.serialAfter = 3L;
        status.outcome.orphans = List.of("aws_subnet.b");
        add("aws_subnet.b", EffectName.Create, ResourceState.Done);
        progress.done = 1;
        progress.ended = true;

        assertThat(ApplyProgressText.of(change))
                .contains(
                        "The state lacks 1 of",
                        "`aws_subnet.b`: create; **not in the state**",
                        "delete those resources by hand")
                .doesNotContain("--reapply");

        status.outcome.serialAfter = 4L;
        add("aws_subnet.a", EffectName.Create, ResourceState.Done);
        progress.done = 2;

        assertThat(ApplyProgressText.of(change))
                .contains(
                        "`aws_subnet.a`: create\n",
                        "--reapply --stack shop",
                        "That deletes no resource that the state lacks.");
    }

    @Test
    void a_failed_plan_shows_nothing() {
        status.phase = Phase.Failed;
        status.order = null;
        status.progress = null;

        assertThat(ApplyProgressText.of(change)).isEmpty();
    }

    @Test
    void hostile_text_stays_code_and_the_largest_status_leaves_room_for_the_review() {
        for (int i = 0; i < ProgressStatus.MAX_RESOURCES; i++) {
            add("t.a[\"`\n/close @all " + "\u0001".repeat(200) + "\"]", EffectName.Create, ResourceState.Failed).error =
                    "```\n/close\n<!-- holdpoint:review -->\n" + "\u0001".repeat(470);
        }
        progress.failed = 10_000;

        String text = ApplyProgressText.of(change);

        assertThat(text).hasSizeLessThan(25_000).contains("  ````text\n", " more\n");
        assertThat(text.lines()).noneMatch(line -> line.startsWith("/") || line.startsWith("<!--"));
        assertThat(text.lines().filter(line -> line.contains("@all")))
                .isNotEmpty()
                .allMatch(line -> line.matches("- `[^`]*`: create"));
    }

    private ResourceProgress add(String address, EffectName action, ResourceState state) {
        ResourceProgress resource = new ResourceProgress();
        resource.address = address;
        resource.action = action;
        resource.state = state;
        progress.resources.add(resource);
        return resource;
    }
}
