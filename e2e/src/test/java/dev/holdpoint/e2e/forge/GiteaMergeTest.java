package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.e2e.forge.HostedRepository.Protection;
import dev.holdpoint.e2e.forge.HostedRepository.ReviewAction;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import dev.holdpoint.ports.forge.Forge.MergeResult;
import dev.holdpoint.ports.forge.Forge.Renewal;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Branch rules and merges on a real Gitea. */
@ExtendWith(GiteaExtension.class)
class GiteaMergeTest extends MergeContract {
    GiteaMergeTest(HostedRepository.Factory gitea) {
        super(gitea);
    }

    @Test
    void required_checks_are_patterns() {
        hosted.protect(new Protection(
                List.of("CI / * (pull_request)", "{lint,vet}-[0-9]", "hold?oint*"), 0, false, false, false));
        hosted.limitPageSize(2);
        hosted.check(head, "CI / a/b (pull_request)", State.SUCCESS);
        hosted.check(head, "CI / c (pull_request)", State.FAILURE);
        hosted.check(head, "CI / c (push)", State.FAILURE);
        hosted.check(head, "vet-x", State.FAILURE);
        assertThat(unmet())
                .extracting(UnmetRule::text)
                .containsExactly(
                        "the required check \"CI / c (pull_request)\" failed",
                        "the required check \"{lint,vet}-[0-9]\" has not started");

        hosted.check(head, "CI / c (pull_request)", State.SUCCESS);
        hosted.check(head, "vet-1", State.SUCCESS);
        assertThat(unmet()).isEmpty();
        setOurStatus(State.SUCCESS);
        assertThat(merge()).isInstanceOf(MergeResult.Merged.class);
    }

    @Test
    void a_review_request_that_arrives_after_an_approval_does_not_void_it() {
        hosted.protect(new Protection(List.of(), 2, true, false, true));
        Instant published = Instant.now().minusSeconds(60);
        hosted.review("carl", number, ReviewAction.REQUEST_CHANGES);
        hosted.review("carl", number, ReviewAction.APPROVE);
        hosted.review("dora", number, ReviewAction.APPROVE);

        operator.requestReviews(number, List.of(hosted.id("carl"), hosted.id("ben")), new Renewal(published, true));
        operator.requestReviews(number, List.of(hosted.id("dora")), Renewal.NONE);

        assertThat(unmet()).isEmpty();
        assertThat(hosted.page(number).reviewers()).contains(hosted.id("ben"));
        setOurStatus(State.SUCCESS);
        assertThat(merge()).isInstanceOf(MergeResult.Merged.class);
    }

    @Test
    void a_review_request_renews_an_approval_of_an_earlier_plan_or_head() throws IOException {
        hosted.protect(new Protection(List.of(), 2, false, false, true));
        hosted.review("carl", number, ReviewAction.APPROVE);
        pushEmptyCommit();
        hosted.review("dora", number, ReviewAction.APPROVE);
        assertThat(unmet()).isEmpty();

        operator.requestReviews(number, List.of(hosted.id("carl")), Renewal.NONE);
        operator.requestReviews(
                number, List.of(hosted.id("dora")), new Renewal(Instant.now().plusSeconds(60), false));
        // A later call leaves the pending request alone.
        operator.requestReviews(number, List.of(hosted.id("dora")), Renewal.NONE);

        assertThat(unmet())
                .extracting(UnmetRule::text)
                .containsExactly("the base branch requires 2 approving reviews and has 0");
    }

    @Test
    void an_attestor_that_administers_the_repository_sees_the_hidden_options() throws IOException {
        GiteaRepository repository = (GiteaRepository) hosted;
        hosted.protect(new Protection(List.of(), 0, false, false, true));
        repository
                .gitea
                .admin()
                .send(
                        "PATCH",
                        repository.repo + "/branch_protections/main",
                        Map.of("block_on_official_review_requests", true, "block_on_outdated_branch", true));
        operator.requestReviews(number, List.of(hosted.id("carl")), Renewal.NONE);
        pushToMain("other.tf", "");
        setOurStatus(State.SUCCESS);
        assertThat(unmet()).isEmpty();
        assertThat(merge())
                .isInstanceOfSatisfying(
                        MergeResult.Refused.class, it -> assertThat(it.why()).contains("official review requests"));

        repository
                .gitea
                .admin()
                .send("PUT", repository.repo + "/collaborators/attestor", Map.of("permission", "admin"));
        assertThat(unmet())
                .extracting(UnmetRule::text)
                .containsExactly(
                        "the base branch requires the requested review by carl",
                        "the branch must be up to date with the base branch");
    }

    @ParameterizedTest
    @CsvSource({"squash, More (#1)", "rebase, Preview/Nothing"})
    void a_pull_request_with_only_empty_commits_is_merged_in_the_default_style(String style, String subjects)
            throws IOException {
        GiteaRepository repository = (GiteaRepository) hosted;
        repository
                .gitea
                .admin()
                .send("PATCH", repository.repo, Map.of("has_pull_requests", true, "default_merge_style", style));
        ada.git("reset", "-q", "--hard", "HEAD^");
        ada.git("commit", "-q", "--allow-empty", "-m", "Nothing");
        ada.forcePush("edit");
        pushEmptyCommit();

        assertThat(unmet()).isEmpty();
        assertThat(merge()).isEqualTo(new MergeResult.Merged(onMain("-1", "--format=%H")));
        assertThat(onMain("--format=%s").replace('\n', '/')).isEqualTo(subjects + "/Edit main.tf");
    }

    @Test
    void signatures_are_read_from_every_page_and_do_not_survive_a_rebase() {
        GiteaRepository repository = (GiteaRepository) hosted;
        repository
                .gitea
                .admin()
                .send("PATCH", repository.repo, Map.of("has_pull_requests", true, "default_merge_style", "rebase"));
        String newest = ada.commit("one.tf", "").commit("two.tf", "").push("edit");
        hosted.limitPageSize(2);
        assertThat(attestor.unmetSignatures(pull(), true, head::equals))
                .extracting(UnmetRule::text)
                .satisfiesExactly(
                        text -> assertThat(text).contains("Holdpoint's commit " + head.substring(0, 8)),
                        text -> assertThat(text).contains("the commit " + newest.substring(0, 8)),
                        text -> assertThat(text).contains("does not sign a rebase"));
    }
}
