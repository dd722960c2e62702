package dev.holdpoint.core.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RefNamesTest {
    private static final ChangeId CHANGE = new ChangeId("team-a", "resize-1.2");
    private static final String UID = "0a1b2c3d-0000-4000-8000-000000000000";
    private static final String COMMIT = "0123456789abcdef0123456789abcdef01234567";

    @Test
    void branches_have_their_released_names_and_lead_back_to_the_change() {
        Map.of(
                        "holdpoint/team-a/resize-1.2",
                        RefNames.branch(CHANGE),
                        "holdpoint/_pr/team-a/resize-1.2",
                        RefNames.pullRequestBranch(CHANGE),
                        "holdpoint/_pr/team-a/resize-1.2_0a1b2c3d",
                        RefNames.pullRequestBranch(CHANGE, UID),
                        "holdpoint/_pr/team-a/resize-1.2_applied",
                        RefNames.extraBranch(CHANGE))
                .forEach((released, built) -> {
                    String ref = "refs/heads/" + built;
                    assertThat(built)
                            .isEqualTo(released)
                            .isEqualTo(RefNames.shortName(ref))
                            .matches(RefNames::isOwn);
                    assertThat(RefNames.isPullRequestBranch(built)).isEqualTo(released.contains("_pr"));
                    assertThat(RefNames.changeOfBranch(built)).contains(CHANGE);
                    assertThat(RefNames.changeOfOperatorRef(ref)).contains(CHANGE);
                    assertThat(RefNames.changeConcernedBy(ref)).contains(CHANGE);
                });
    }

    @Test
    void the_refs_of_a_commit_have_their_released_names_and_lead_back_to_the_change() {
        Map.of(
                        "refs/heads/holdpoint/team-a/resize-1.2",
                        RefNames.branchRef(CHANGE),
                        "refs/holdpoint/team-a/resize-1.2",
                        RefNames.held(CHANGE),
                        "refs/holdpoint/_allowed/team-a/resize-1.2",
                        RefNames.allowed(CHANGE))
                .forEach((released, built) -> {
                    assertThat(built).isEqualTo(released);
                    assertThat(RefNames.changeOfOperatorRef(built)).contains(CHANGE);
                });
    }

    @Test
    void tags_have_their_released_names_and_lead_back_to_the_change() {
        Map.of(
                        "r12/",
                        RefNames.voteTags(CHANGE, 12),
                        "allow/0123456789ab/",
                        RefNames.allowTags(CHANGE, COMMIT),
                        "skip-staging/r12/",
                        RefNames.skipStagingTags(CHANGE, 12),
                        "stop/",
                        RefNames.stopTags(CHANGE))
                .forEach((released, built) -> {
                    assertThat(built).isEqualTo("refs/tags/holdpoint/team-a/resize-1.2/" + released);
                    assertThat(RefNames.changeConcernedBy(built + "ada")).contains(CHANGE);
                    assertThat(RefNames.changeOfOperatorRef(built + "ada")).isEmpty();
                });
        String vote = RefNames.voteTags(CHANGE, 12) + "ada/1";
        assertThat(RefNames.changeOfVoteOrStop(vote)).contains(CHANGE);
        assertThat(RefNames.changeOfVoteOrStop(RefNames.stopTags(CHANGE) + "ada"))
                .contains(CHANGE);
        assertThat(RefNames.personOfVote(vote)).isEqualTo("ada");
        assertThat(RefNames.personOfVote("refs/tags/v1")).isEmpty();
    }

    @Test
    void the_other_refs_have_their_released_names_and_belong_to_no_change() {
        Map.of(
                        "refs/heads/agents/a/b",
                        RefNames.AGENTS + "a/b",
                        "refs/heads/modules/holdpoint.downloads",
                        RefNames.MODULE_DOWNLOADS,
                        "refs/heads/holdpoint-ledger",
                        RefNames.LEDGER,
                        "refs/heads/holdpoint/_applied",
                        RefNames.APPLIED,
                        "refs/holdpoint/_baselines/shop",
                        RefNames.baseline("shop"),
                        "refs/holdpoint/_settings/lift",
                        RefNames.SETTINGS_REQUESTS + "lift",
                        "refs/tags/holdpoint/_pause/ada",
                        RefNames.PAUSE_TAGS + "ada")
                .forEach((released, built) -> {
                    assertThat(built).isEqualTo(released);
                    assertThat(RefNames.changeOfBranch(RefNames.shortName(built)))
                            .isEmpty();
                    assertThat(RefNames.changeOfOperatorRef(built)).isEmpty();
                    assertThat(RefNames.changeOfVoteOrStop(built)).isEmpty();
                });
        assertThat(RefNames.changeConcernedBy(RefNames.baseline("shop"))).isEmpty();
    }

    @Test
    void a_settings_request_leads_to_its_branch() {
        String branch = RefNames.settingsBranchOf("refs/holdpoint/_settings/lift");

        assertThat(branch).isEqualTo("holdpoint-settings/lift").matches(RefNames::isSettingsBranch);
        assertThat(RefNames.isOwn(branch)).isFalse();
    }

    @Test
    void a_similar_name_is_not_taken_for_the_operators() {
        assertThat(List.of("holdpoint/a/b/c", "holdpoint/a/b_mine", "holdpoint/A/b", "my/holdpoint/a/b"))
                .allSatisfy(name -> assertThat(RefNames.changeOfOperatorRef("refs/heads/" + name))
                        .isEmpty());
    }
}
