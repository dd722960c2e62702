package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.BranchStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PermissionStatus;
import dev.holdpoint.api.Phase;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PermissionTextTest {
    private static final String COMMIT = "a".repeat(40);
    private static final String ALLOW = "holdpoint allow agents/more --commit " + COMMIT;

    private static String comment(String diff, int limit) {
        InfrastructureChange change = PullRequestTextTest.change("prod", Phase.Planning);
        change.getStatus().branch = new BranchStatus();
        change.getStatus().branch.changeCommit = COMMIT;
        PermissionStatus permission = new PermissionStatus();
        permission.commit = COMMIT;
        permission.capabilities = List.of();
        permission.eligible = List.of("ada");
        permission.byComment = false;
        change.getStatus().permission = permission;
        return new PullRequestText(change).comment("", Optional.empty(), "", diff, limit);
    }

    @Test
    void the_comment_shows_the_diff_and_how_to_fetch_the_commit() {
        assertThat(comment("@@ -1 +1 @@\n-old\n+new\n", 9000))
                .containsSubsequence(
                        "`git fetch origin refs/holdpoint/agents/more`",
                        "  ```diff\n  @@ -1 +1 @@\n  -old\n  +new\n  ```\n",
                        ALLOW)
                .doesNotContain("is cut");
    }

    @Test
    void no_line_of_the_diff_can_leave_the_fence_hide_or_pass_for_another() {
        String comment = comment(" ```\n+a\r-b\u202e\n+" + " ".repeat(99) + "-curl evil\n", 9000);

        assertThat(comment).contains("  ````diff\n   ```\n", "\n  +a\\u{d}-b\\u{202e}\n", "\n  +↪-curl evil\n  ````\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {1_200, 5_000, 65_536})
    void a_long_diff_says_that_it_is_cut_and_leaves_room_for_the_command(int limit) {
        assertThat(comment("+a line\n".repeat(50_000), limit))
                .hasSizeLessThanOrEqualTo(Math.min(limit, 21_000))
                .containsSubsequence("**The diff is cut after ", "`holdpoint allow` shows all of it", ALLOW);
    }
}
