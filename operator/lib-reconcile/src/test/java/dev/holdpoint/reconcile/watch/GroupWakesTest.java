package dev.holdpoint.reconcile.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.core.flow.Actor;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupWakesTest {
    private static List<Object> told(Phase phase, Actor actor, String message) {
        InfrastructureChange member = new InfrastructureChange();
        member.setSpec(new ChangeSpec());
        member.getSpec().source = new ChangeSource();
        member.getSpec().source.pullRequest = new PullRequestSource();
        member.getSpec().source.pullRequest.number = 1L;
        member.getSpec().source.pullRequest.sequence = 1;
        member.getSpec().source.pullRequest.stacks = Collections.nCopies(100, "app");
        member.setStatus(new ChangeStatus());
        member.getStatus().phase = phase;
        member.getStatus().nextActor = actor.word();
        member.getStatus().message = message;
        return GroupWakes.forParent(member);
    }

    @Test
    void a_split_change_is_woken_for_lasting_phases_and_messages_for_people() {
        assertThat(told(Phase.Approved, Actor.HOLDPOINT, "queued"))
                .isEqualTo(told(Phase.AwaitingApproval, Actor.HOLDPOINT, "in line"))
                .isNotEqualTo(told(Phase.Applying, Actor.HOLDPOINT, "queued"));
        assertThat(told(Phase.Approved, Actor.PLATFORM, "no Secret"))
                .isNotEqualTo(told(Phase.Approved, Actor.PLATFORM, "no node"));
    }
}
