package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.LineStatus;
import dev.holdpoint.api.Phase;
import org.junit.jupiter.api.Test;

class OtherStackWaitTest {
    @Test
    void the_comment_asks_for_the_approval_and_says_why() {
        ChangeStatus status = new ChangeStatus();
        status.phase = Phase.AwaitingApproval;
        status.line = new LineStatus();
        status.nextActor = "approvers";
        status.message = ApproverCommand.OTHER_STACK + "it may reach a queue";
        StateText text = new StateText(status);

        assertThat(text.needsApprovals()).isTrue();
        assertThat(text.summary()).isEqualTo("Waiting for an approver of another stack");
        assertThat(text.details()).contains("it may reach a queue");
    }
}
