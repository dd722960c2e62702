package dev.holdpoint.core.ledger;

import static dev.holdpoint.core.approval.Decision.APPROVE;
import static dev.holdpoint.core.approval.Decision.REJECT;
import static dev.holdpoint.core.approval.Decision.WITHDRAW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.NamedRosters;
import dev.holdpoint.core.approval.PlannedResources;
import dev.holdpoint.core.approval.RejectedEdit;
import dev.holdpoint.core.approval.VoteContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Ben has rejected pull request 12, whose edit is on the base branch and in the plans of pull request 13. */
class FollowedRejectionTest extends OnDecisions {
    private static final EditSearch.Found CONTAINED = new EditSearch.Found(List.of("b".repeat(40)), true);

    private final VoteContext rejected = round("v1", "prod", 1, 1);
    private final VoteContext other = round(13, "w1", "prod", 1, 1);

    FollowedRejectionTest() {
        onBase = CONTAINED;
    }

    @Test
    void it_blocks_for_longer_than_a_notice_lasts_but_not_the_revert_or_other_resources() {
        sign(rejected, "ben", REJECT);
        now = now.plus(Duration.ofDays(100));

        assertThat(of(other)).containsExactly("ben BLOCKS");
        assertThat(of(other.with(
                        other.scope().orElseThrow().with(PlannedResources.of(Map.of("a.b", "")), RejectedEdit.NONE))))
                .isEmpty();
        onBase = new EditSearch.Found(CONTAINED.commits(), false);
        assertThat(of(other)).isEmpty();
    }

    @Test
    void it_blocks_the_other_stacks_of_its_pull_request_and_no_further_ones() {
        PlannedResources module = PlannedResources.of(Map.of("a.eu", "", "a.dns", ""));
        sign(
                rejected.with(rejected.scope()
                        .orElseThrow()
                        .with(module, new RejectedEdit(List.of("eu", "prod"), List.of()))),
                "ben",
                REJECT);

        assertThat(of(round(14, "x1", "eu", 1, 1))).containsExactly("ben BLOCKS");
        assertThat(of(round(15, "y1", "dns", 1, 1))).isEmpty();
    }

    @Test
    void an_entry_that_describes_no_edit_is_searched_by_its_commit() {
        sign(rejected, "ben", REJECT);
        String commit = rejected.template().subject().changeCommit();
        EditSearch search = (files, commits) -> commits.contains(commit) ? CONTAINED : EditSearch.Found.NOWHERE;

        assertThat(new RejectionRules(
                                rejections(),
                                other,
                                RevisionChain.of("", Optional.of(13L)),
                                () -> PlannedResources.ANY,
                                search,
                                roster)
                        .concerning(now))
                .singleElement()
                .matches(it -> it.blocks() && it.followed() && it.toRevert().equals(CONTAINED.commits()));
    }

    @Test
    void bens_approval_lifts_it_for_that_revision_alone() {
        sign(rejected, "ben", REJECT);
        sign(other, "ben", APPROVE);

        assertThat(of(other)).isEmpty();
        assertThat(of(round(13, "w1", "prod", 2, 1))).isEmpty();
        assertThat(of(round(14, "x1", "prod", 1, 1))).containsExactly("ben BLOCKS");
        assertThat(of(rejected)).containsExactly("ben BLOCKS");
    }

    @Test
    void approvals_from_before_the_edit_reached_the_base_branch_lift_nothing() {
        sign(rejected, "ben", REJECT);
        onBase = EditSearch.Found.NOWHERE;
        List.of("ada", "ben", "carl").forEach(person -> sign(other, person, APPROVE));
        assertThat(of(other)).containsExactly("ben SEPARATE");

        onBase = CONTAINED;
        assertThat(of(round(13, "w1", "prod", 2, 1))).containsExactly("ben BLOCKS");
    }

    @Test
    void approving_the_rejected_revision_frees_every_plan_until_that_is_taken_back() {
        sign(rejected, "ben", REJECT);
        sign(rejected, "ben", APPROVE);
        of(rejected);
        assertThat(of(other)).isEmpty();

        sign(rejected, "ben", WITHDRAW);
        assertThat(of(other)).containsExactly("ben BLOCKS");
    }

    @Test
    void others_overrule_it_on_the_blocked_pull_request() {
        sign(rejected, "ben", REJECT);
        click(other, "ada", APPROVE);
        assertThat(of(other)).containsExactly("ben BLOCKS");

        click(other, "carl", APPROVE);
        assertThat(of(other)).containsExactly("ben BLOCKS [ada, carl]");
        assertThat(of(round(13, "w1", "prod", 2, 1))).containsExactly("ben OVERRULED [ada, carl]");
    }

    @Test
    void it_is_only_named_once_ben_has_left_the_roster() {
        sign(rejected, "ben", REJECT);
        roster = NamedRosters.of("ada", "carl");

        assertThat(of(other)).containsExactly("ben LEFT_ROSTER");
    }

    @Test
    void a_tag_or_a_comment_on_the_blocked_pull_request_withdraws_it() {
        sign(rejected, "ben", REJECT);
        ForgeReview dora = click(rejected, "dora", REJECT).review();

        sign(other, "ben", WITHDRAW);
        unrejected = Map.of(dora.account(), now.plusSeconds(1));

        assertThat(of(other)).isEmpty();
        assertThat(of(rejected)).isEmpty();
    }

    @Test
    void withdrawing_a_rejection_of_the_blocked_pull_request_leaves_the_other_one() {
        sign(rejected, "ben", REJECT);
        sign(other, "ben", REJECT);
        sign(other, "ben", WITHDRAW);
        onBase = EditSearch.Found.NOWHERE;
        of(other);

        onBase = CONTAINED;
        assertThat(of(other)).containsExactly("ben BLOCKS");
    }
}
