package dev.holdpoint.reconcile.pullrequest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanCommitTest {
    @Test
    void a_diff_keeps_to_its_share_of_the_message() {
        List<String> diff = Collections.nCopies(150, "+ line");
        assertThat(PlanCommit.quoted(diff, 20)).isEqualTo("> + line\n> + line\n> (148 more lines)\n\n");
        assertThat(PlanCommit.quoted(diff, 9000)).endsWith("> (50 more lines)\n\n");
    }
}
