package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.HostedRepository.ReviewAction.APPROVE;
import static dev.holdpoint.e2e.forge.HostedRepository.ReviewAction.REQUEST_CHANGES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forge.Renewal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How an approval on GitLab, which names no commit, is bound to one. */
@InPodLane
class GitLabReviewsTest extends OnGitLab {
    private List<String> latest() {
        return ForgeReview.latest(attestor.reviews(NUMBER)).stream()
                .map(review ->
                        (review.dismissed() ? "dismissed" : review.decision().word()) + " " + review.commit())
                .toList();
    }

    /** Returns false if the page has no Approve button for this person. */
    private boolean clickApprove(String person, Duration after) {
        hosted.advance(after);
        return hosted.read(NUMBER, request -> project.approve(request, hosted.account(person)));
    }

    private void requestReviews() {
        operator.requestReviews(NUMBER, List.of(hosted.id("carl"), hosted.id("dora")), Renewal.NONE);
    }

    @Test
    void an_approval_that_survives_a_push_stays_bound_to_its_commit_and_keeps_its_digest() throws IOException {
        String first = start(GitLabRepository.hostedFree(folder));
        hosted.review("carl", NUMBER, APPROVE);
        List<ForgeReview> before = attestor.reviews(NUMBER);

        push("operator", BRANCH);

        assertThat(latest()).containsExactly("approve " + first);
        assertThat(attestor.reviews(NUMBER)).isEqualTo(before);
    }

    @Test
    void an_approval_of_a_head_that_was_replaced_by_the_earlier_one_is_not_for_the_earlier_one() throws IOException {
        String preview = start(GitLabRepository.hostedFree(folder));
        String other = push("ben", BRANCH);
        hosted.review("carl", NUMBER, APPROVE);

        project.push(hosted.account("ben"), BRANCH, preview);

        assertThat(latest()).containsExactly("approve " + other);
    }

    @Test
    void right_after_a_push_an_approval_is_for_no_commit_but_a_rejection_is_for_the_new_one() throws IOException {
        start(GitLabRepository.hostedFree(folder));
        hosted.advance(Duration.ofMinutes(5));
        String second = push("operator", BRANCH);

        project.requestChanges(project.mergeRequests.get(NUMBER), hosted.account("ada"));
        clickApprove("carl", Duration.ofSeconds(4));
        clickApprove("dora", Duration.ofSeconds(2));

        assertThat(latest()).containsExactly("reject " + second, "approve ", "approve " + second);
    }

    @Test
    void reviews_wait_until_gitlab_has_processed_a_push_and_a_click_before_that_is_for_the_old_head()
            throws IOException {
        String first = start(GitLabRepository.hostedFree(folder));
        project.holdJobs();
        push("operator", BRANCH);
        clickApprove("carl", Duration.ofMinutes(1));

        assertThatThrownBy(this::latest)
                .isInstanceOf(Unavailable.class)
                .hasMessageContaining("still processing a push");
        assertThatThrownBy(this::requestReviews).isInstanceOf(Unavailable.class);

        project.runJobs();
        assertThat(latest()).containsExactly("approve " + first);
    }

    @Test
    void reviews_wait_while_premium_resets_approvals() throws IOException {
        String first = start(GitLabRepository.premium(folder));
        hosted.review("carl", NUMBER, APPROVE);
        project.mergeRequests.get(NUMBER).approvalsSyncing = true;
        assertThatThrownBy(this::latest).isInstanceOf(Unavailable.class);

        push("operator", BRANCH);

        assertThat(latest()).containsExactly("dismissed " + first);
    }

    @Test
    void a_late_note_of_an_approval_does_not_hide_the_rejection_that_followed_it() throws IOException {
        String head = start(GitLabRepository.premium(folder));
        requestReviews();
        project.holdJobs();
        hosted.review("carl", NUMBER, APPROVE);
        hosted.review("carl", NUMBER, REQUEST_CHANGES);
        project.runJobs();

        assertThat(latest()).containsExactly("reject " + head);
    }

    @Test
    void a_comment_with_the_words_of_a_system_note_is_no_review() throws IOException {
        start(GitLabRepository.premium(folder));
        hosted.comment("carl", NUMBER, "requested changes");
        hosted.comment("dora", NUMBER, "approved this merge request");

        assertThat(latest()).isEmpty();
    }

    @Test
    void a_bot_token_resets_old_approvals_so_that_the_next_round_can_be_approved() throws IOException {
        start(GitLabRepository.selfManagedFree(folder));
        hosted.review("carl", NUMBER, APPROVE);
        String second = push("operator", BRANCH);
        assertThat(clickApprove("carl", Duration.ofMinutes(1))).isFalse();

        requestReviews();

        assertThat(clickApprove("carl", Duration.ofMinutes(1))).isTrue();
        assertThat(latest()).containsExactly("approve " + second);
        assertThat(hosted.comments(NUMBER)).isEmpty();
    }

    @Test
    void a_token_that_cannot_reset_tells_people_what_to_click_once_in_a_round() throws IOException {
        start(GitLabRepository.hostedFree(folder));
        hosted.review("carl", NUMBER, APPROVE);
        hosted.review("ben", NUMBER, APPROVE);
        String second = push("operator", BRANCH);

        requestReviews();
        requestReviews();

        assertThat(hosted.comments(NUMBER))
                .singleElement()
                .asString()
                .contains("@carl: ", "Revoke approval")
                .doesNotContain("@ben");
        hosted.review("carl", NUMBER, APPROVE);
        assertThat(latest()).endsWith("approve " + second);
    }

    @Test
    void an_approval_of_the_current_head_is_never_reset() throws IOException {
        String first = start(GitLabRepository.selfManagedFree(folder));
        hosted.review("carl", NUMBER, APPROVE);
        String second = push("operator", BRANCH);
        hosted.review("dora", NUMBER, APPROVE);

        requestReviews();

        assertThat(latest()).containsExactly("approve " + first, "approve " + second);
        assertThat(hosted.comments(NUMBER)).singleElement().asString().contains("@carl: ");
    }

    @Test
    void without_the_time_of_an_approval_only_one_that_follows_a_revocation_is_bound() throws IOException {
        start(GitLabRepository.hostedFree(folder));
        hosted.gitlab.version = "17.11.7";
        project.holdJobs();
        String second = push("operator", BRANCH);
        clickApprove("carl", Duration.ofMinutes(1));
        project.runJobs();
        assertThat(latest()).as("its note is younger than the version").containsExactly("approve ");

        hosted.review("carl", NUMBER, APPROVE);
        assertThat(latest()).containsExactly("approve " + second);

        push("operator", BRANCH);
        assertThat(latest()).containsExactly("approve ");
    }

    @Test
    void versions_and_notes_are_read_from_every_page_and_each_account_is_looked_up_once() throws IOException {
        String first = start(GitLabRepository.hostedFree(folder));
        hosted.gitlab.largestPage = 2;
        hosted.review("carl", NUMBER, APPROVE);
        assertThat(latest()).containsExactly("approve " + first);
        String last = "";
        for (int i = 0; i < 5; i++) {
            last = push("operator", BRANCH);
        }
        assertThat(latest()).containsExactly("approve " + first);

        hosted.review("dora", NUMBER, REQUEST_CHANGES);

        assertThat(latest()).containsExactly("approve " + first, "reject " + last);
        assertThat(hosted.requests())
                .filteredOn(line -> line.contains("/users/"))
                .hasSize(3)
                .doesNotHaveDuplicates();
    }
}
