package dev.holdpoint.controller.pullrequest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.api.Withdrawal;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.reconcile.context.ChangeGroup;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProgressPauseTest {
    private Instant now = Instant.EPOCH;
    private final ProgressPause pause = new ProgressPause(((InstantSource) () -> now).withZone(ZoneOffset.UTC));

    private static InfrastructureChange member(int stacks, Phase phase, Actor next) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setUid(UUID.randomUUID().toString());
        change.getMetadata().setLabels(Map.of(ChangeGroup.LABEL, "seven"));
        change.setSpec(new ChangeSpec());
        change.getSpec().source = new ChangeSource();
        change.getSpec().source.pullRequest = new PullRequestSource();
        change.getSpec().source.pullRequest.number = 7L;
        change.getSpec().source.pullRequest.sequence = 1;
        change.getSpec().source.pullRequest.stacks =
                IntStream.range(0, stacks).mapToObj(i -> "team-" + i).toList();
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = phase;
        change.getStatus().nextActor = next.word();
        change.getStatus().pullRequest = new PullRequestStatus();
        return change;
    }

    @Test
    void the_progress_of_one_stack_waits_five_seconds_after_the_update_for_another() {
        InfrastructureChange planning = member(12, Phase.Planning, Actor.HOLDPOINT);
        assertThat(pause.remaining(planning)).isEmpty();

        pause.updated(member(12, Phase.Applying, Actor.HOLDPOINT));
        now = now.plusSeconds(2);
        assertThat(pause.remaining(planning)).contains(Duration.ofSeconds(3));

        now = now.plusSeconds(3);
        assertThat(pause.remaining(planning)).isEmpty();
    }

    @Test
    void a_call_for_people_an_end_and_a_withdrawal_never_wait() {
        InfrastructureChange withdrawn = member(12, Phase.Planning, Actor.HOLDPOINT);
        withdrawn.getSpec().withdrawal = new Withdrawal();
        withdrawn.getSpec().withdrawal.reason = "we found another way";
        pause.updated(withdrawn);

        assertThat(List.of(
                        withdrawn,
                        member(12, Phase.AwaitingApproval, Actor.APPROVERS),
                        member(12, Phase.Failed, Actor.HOLDPOINT)))
                .allSatisfy(change -> assertThat(pause.remaining(change)).isEmpty());
    }

    @Test
    void a_few_stacks_never_wait() {
        InfrastructureChange planning = member(3, Phase.Planning, Actor.HOLDPOINT);
        pause.updated(planning);

        assertThat(pause.remaining(planning)).isEmpty();
    }
}
