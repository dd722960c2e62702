package dev.holdpoint.controller.pullrequest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.reconcile.edits.OpenChangeLimit;
import java.util.List;
import org.junit.jupiter.api.Test;

class PullRequestObserverTest {
    @Test
    void a_change_over_the_limit_can_inherit_a_pull_request_but_gets_no_new_one() {
        FindingStatus finding = new FindingStatus();
        finding.rule = OpenChangeLimit.RULE;
        InfrastructureChange change = new InfrastructureChange();
        change.setSpec(new ChangeSpec());
        change.getSpec().supersedes = "any-name";
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = Phase.Refused;
        change.getStatus().findings = List.of(finding);

        assertThat(PullRequestObserver.isUninvited(change, () -> false)).isTrue();
        assertThat(PullRequestObserver.isUninvited(change, () -> true)).isFalse();
    }
}
