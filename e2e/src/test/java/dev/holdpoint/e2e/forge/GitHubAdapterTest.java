package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.HostedRepository.ReviewAction.APPROVE;
import static dev.holdpoint.e2e.forge.HostedRepository.ReviewAction.COMMENT;
import static dev.holdpoint.e2e.forge.HostedRepository.ReviewAction.REQUEST_CHANGES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.e2e.forge.FakeGitHubState.CheckRun;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.CommitStatus;
import dev.holdpoint.ports.forge.Forge.Renewal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The adapter against the behaviour that only GitHub has. */
@InPodLane
class GitHubAdapterTest extends OnForge {
    private GitHubRepository repository;
    private WorkingCopy ada;
    private Forge forge;
    private String first;
    private long number;

    GitHubAdapterTest() {
        super(GitHubRepository::withApps);
    }

    @BeforeEach
    void openPullRequest() throws IOException {
        repository = (GitHubRepository) hosted;
        ada = cloneAs("ada");
        ada.commit("README", "Shop").push("main");
        first = ada.commit("main.tf", "locals {}").push("edit");
        number = hosted.open("ada", "edit", "Edit", "");
        forge = hosted.forge("operator");
    }

    /** Read by a new adapter each time, as after a restart. */
    private List<String> reviewedCommits() {
        return hosted.forge("attestor").reviews(number).stream()
                .map(ForgeReview::commit)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "/rules/branches/, 403, Resource not accessible by integration",
        "/rules/branches/, 404, Not Found",
        "REPO/branches/main, 404, Not Found"
    })
    void a_refused_request_for_the_rules_is_an_outage_and_no_branch_without_rules(
            String path, int status, String message) {
        Forge.PullRequest pull = forge.get(number).orElseThrow();
        repository.server.refusals.put(
                path.replace("REPO", FakeGitHubState.PATH), FakeGitHubCall.error(status, message));

        assertThatThrownBy(() -> forge.unmetRules(pull))
                .isInstanceOf(Unavailable.class)
                .hasMessageContainingAll("the rules of main", "HTTP " + status, message);
    }

    @Test
    void a_plan_without_rulesets_has_no_unmet_rule() {
        repository.state.freePlan = true;

        assertThat(forge.unmetRules(forge.get(number).orElseThrow())).isEmpty();
    }

    private String forcePush() {
        hosted.advance(Duration.ofSeconds(1));
        return ada.reword().forcePush("edit");
    }

    private int requestsOf(Runnable calls) {
        int before = hosted.requests().size();
        calls.run();
        return hosted.requests().size() - before;
    }

    @Test
    void a_review_that_a_force_push_has_moved_is_not_for_the_new_head() {
        hosted.review("ben", number, APPROVE);
        hosted.review("carl", number, REQUEST_CHANGES);
        assertThat(reviewedCommits()).containsExactly(first, first);

        String second = forcePush();
        hosted.review("dora", number, APPROVE);

        assertThat(repository.state.pulls.getFirst().reviews).allMatch(review -> review.commit.equals(second));
        assertThat(reviewedCommits()).containsExactly("", first, second);
    }

    @Test
    void an_approval_of_a_commit_in_between_does_not_count_when_the_old_head_returns() {
        forcePush();
        hosted.review("ben", number, APPROVE);
        ada.git("checkout", "-q", first);
        ada.forcePush("edit");

        assertThat(reviewedCommits()).containsExactly("");
    }

    @Test
    void right_after_a_push_an_approval_is_in_doubt_and_a_rejection_counts() {
        String second = forcePush();
        FakeGitHubState.Pull pull = repository.state.pulls.getFirst();
        repository.state.review(pull, repository.server.account("carl"), "CHANGES_REQUESTED", second);
        hosted.advance(Duration.ofSeconds(5));
        repository.state.review(pull, repository.server.account("ben"), "APPROVED", second);

        assertThat(reviewedCommits()).containsExactly(second, "");
    }

    @Test
    void a_review_without_a_commit_can_reject_but_not_approve() {
        hosted.review("ben", number, APPROVE, null);
        hosted.review("carl", number, REQUEST_CHANGES, null);

        assertThat(reviewedCommits()).containsExactly("", first);
    }

    @Test
    void while_a_push_is_not_listed_approvals_wait_and_rejections_do_not() {
        repository.state.activityListedUntil = repository.state.now();
        String second = forcePush();
        hosted.review("ben", number, APPROVE);
        assertThatThrownBy(this::reviewedCommits)
                .isInstanceOf(Unavailable.class)
                .hasMessageContaining(second);
        assertThatThrownBy(() -> forge.pushers(forge.get(number).orElseThrow())).isInstanceOf(Unavailable.class);

        hosted.review("carl", number, REQUEST_CHANGES);
        assertThat(reviewedCommits()).containsExactly("", second);

        repository.state.activityListedUntil = Instant.MAX;
        assertThat(reviewedCommits()).containsExactly(second, second);
    }

    @Test
    void a_rejection_behind_a_full_page_is_found_although_that_page_has_not_changed() {
        IntStream.range(0, 100).forEach(any -> hosted.review("mallory", number, COMMENT));
        assertThat(forge.reviews(number)).isEmpty();

        hosted.review("carl", number, REQUEST_CHANGES);

        assertThat(forge.reviews(number)).extracting(ForgeReview::commit).containsExactly(first);
        assertThat(forge.reviews(number)).as("with both pages cached").hasSize(1);
    }

    @Test
    void pushers_of_a_deleted_branch_of_the_same_name_are_not_pushers() throws IOException {
        WorkingCopy ben = cloneAs("ben");
        ben.commit("old.tf", "").push("fix");
        ben.git("push", "-q", "origin", ":fix");
        ada.push("fix");
        long fix = hosted.open("carl", "fix", "Fix", "");
        ben.git("push", "-q", "origin", "HEAD:refs/heads/other");
        cloneAs("dora").checkout("fix").commit("more.tf", "").push("fix");

        assertThat(forge.pushers(forge.get(fix).orElseThrow()))
                .containsExactlyInAnyOrder(hosted.id("ada"), hosted.id("dora"));
    }

    @Test
    void on_a_fork_that_cannot_be_read_no_approval_is_bound_and_the_author_is_a_pusher() throws IOException {
        cloneAs("mallory").commit("fork.tf", "").pushToFork(hosted.fork("mallory"), "idea");
        number = hosted.openFromFork("mallory", "idea", "From a fork");
        hosted.review("ben", number, APPROVE);
        assertThat(reviewedCommits()).containsExactly(hosted.page(number).headCommit());

        repository.state.privateForks = true;

        assertThat(reviewedCommits()).containsExactly("");
        assertThat(forge.pushers(forge.get(number).orElseThrow())).containsExactly(hosted.id("mallory"));
    }

    @Test
    void polling_an_idle_repository_is_free_and_a_burst_over_several_pages_is_found() {
        hosted.advance(Duration.ofMinutes(1));
        Optional<Instant> cursor = Optional.of(forge.activity(Optional.empty()).cursor());
        forge.activity(cursor);
        long counted = repository.github.counted();
        for (int poll = 0; poll < 5; poll++) {
            Forge.Activity activity = forge.activity(cursor);
            assertThat(activity.changed()).isEmpty();
            cursor = Optional.of(activity.cursor());
        }
        assertThat(repository.github.counted()).isEqualTo(counted);

        IntStream.range(0, 45).forEach(any -> hosted.open("ada", "edit", "Again", ""));
        assertThat(forge.activity(cursor).changed()).hasSize(45).doesNotContain(number);
    }

    @Test
    void an_update_that_is_listed_late_is_still_found() {
        hosted.advance(Duration.ofMinutes(1));
        Instant cursor = forge.activity(Optional.empty()).cursor();
        Instant happened = repository.state.now();
        hosted.advance(Duration.ofMinutes(1));
        cursor = forge.activity(Optional.of(cursor)).cursor();

        repository.state.pulls.getFirst().updated = happened;

        assertThat(forge.activity(Optional.of(cursor)).changed()).containsExactly(number);
    }

    private static CommitStatus status(CommitStatus.State state, String description, int annotations) {
        return new CommitStatus(
                state,
                description,
                "https://forge.example/pull/1",
                IntStream.rangeClosed(1, annotations)
                        .mapToObj(line ->
                                new Forge.Annotation("main.tf", line, line == annotations, "rule", "Finding " + line))
                        .toList());
    }

    @Test
    void a_check_run_gets_each_annotation_once_and_is_not_written_again_after_a_restart() {
        forge.setStatus(first, status(CommitStatus.State.PENDING, "Planning", 120));
        forge.setStatus(first, status(CommitStatus.State.FAILURE, "Refused", 120));
        List<String> before = hosted.requests();
        hosted.forge("operator").setStatus(first, status(CommitStatus.State.FAILURE, "Refused", 120));

        assertThat(hosted.requests().stream().skip(before.size()).filter(it -> it.contains("check-runs")))
                .allMatch(request -> request.startsWith("GET"));
        assertThat(repository.state.checkRuns).hasSize(1);
        CheckRun run = repository.state.checkRuns.getFirst();
        assertThat(run.fields().at("/output/title").asText()).isEqualTo("Refused");
        assertThat(run.annotations()).hasSize(120).doesNotHaveDuplicates();
        assertThat(run.annotations().getFirst().toString()).contains("\"failure\"", "\"start_line\":120", "main.tf");
        assertThat(hosted.status(first)).contains(CommitStatus.State.FAILURE);

        forge.setStatus(first, status(CommitStatus.State.PENDING, "Planning", 0));
        assertThat(hosted.status(first)).contains(CommitStatus.State.PENDING);
    }

    @Test
    void a_check_run_that_was_interrupted_is_replaced_by_a_whole_one() {
        CommitStatus status = status(CommitStatus.State.FAILURE, "Refused", 300);
        repository.server.loseAnswerOf = "PATCH";
        assertThatThrownBy(() -> forge.setStatus(first, status)).isInstanceOf(Unavailable.class);

        forge.setStatus(first, status);

        CheckRun run = repository.state.checkRuns.getLast();
        assertThat(run.annotations()).hasSize(250).doesNotHaveDuplicates();
        assertThat(run.fields().at("/output/summary").asText()).contains("250 of 300");
    }

    @Test
    void a_token_sets_a_commit_status_once_and_within_its_length() {
        CommitStatus status = status(CommitStatus.State.PENDING, "Long ".repeat(50), 3);
        hosted.forge("ben").setStatus(first, status);
        hosted.forge("ben").setStatus(first, status);

        assertThat(hosted.status(first)).contains(CommitStatus.State.PENDING);
        assertThat(hosted.requests())
                .filteredOn(request -> request.startsWith("POST"))
                .hasSize(1);
    }

    @Test
    void a_reviewer_who_cannot_be_asked_does_not_keep_the_others_from_being_asked() {
        forge.requestReviews(number, List.of(hosted.id("ada"), hosted.id("ben"), 42L), Renewal.NONE);

        assertThat(hosted.page(number).reviewers()).containsExactly(hosted.id("ben"));
    }

    @Test
    void a_comment_whose_times_differ_by_a_second_is_edited_only_if_github_says_so() {
        FakeGitHubState state = ((GitHubRepository) hosted).state;
        FakeGitHubState.Comment comment =
                state.comment(hosted.comment("ben", number, "/holdpoint plan")).orElseThrow();
        comment.updated = comment.created.plusSeconds(1);
        assertThat(forge.comments(number)).extracting(Forge.UserComment::edited).containsExactly(false);

        comment.edited = comment.updated;
        assertThat(forge.comments(number)).extracting(Forge.UserComment::edited).containsExactly(true);
    }

    @Test
    void a_token_that_may_not_list_collaborators_requests_no_review() {
        ((GitHubRepository) hosted).state.collaboratorsHidden = true;
        forge.requestReviews(number, List.of(hosted.id("ben")), Renewal.NONE);

        assertThat(hosted.page(number).reviewers()).isEmpty();
    }

    @Test
    void a_merge_that_github_does_not_detect_is_awaited_for_two_minutes() {
        hosted.advance(Duration.ofMinutes(10));
        assertThatThrownBy(() -> forge.markMerged(number, first)).isInstanceOf(Unavailable.class);
        hosted.advance(Duration.ofMinutes(2));
        assertThat(forge.markMerged(number, first)).isPresent();

        ada.push("main");
        assertThat(forge.markMerged(number, first)).isEmpty();
        assertThat(hosted.page(number).state()).isEqualTo(PullRequestState.Merged);
    }

    private void assertPaused() {
        assertThatThrownBy(() -> forge.get(number))
                .isInstanceOf(Unavailable.class)
                .hasMessageContaining("request rate");
    }

    @Test
    void nothing_is_sent_until_the_hourly_limit_resets() {
        forge.get(number);
        repository.github.limits(repository.server.account("operator")).requestsAnHour = 3;
        assertPaused();
        hosted.advance(Duration.ofMinutes(45));
        assertThat(requestsOf(this::assertPaused)).isZero();

        repository.github.limits(repository.server.account("operator")).requestsAnHour = 5000;
        hosted.advance(Duration.ofMinutes(15));
        assertThat(forge.get(number)).isPresent();
    }

    @Test
    void the_pause_doubles_while_a_secondary_limit_names_no_time() {
        forge.get(number);
        repository.server.failWith = Response.json(403, Map.of("message", "You have exceeded a secondary rate limit."));
        for (int minutes : List.of(1, 2, 4)) {
            assertThat(requestsOf(this::assertPaused)).isEqualTo(1);
            hosted.advance(Duration.ofMinutes(minutes).minusSeconds(1));
            assertThat(requestsOf(this::assertPaused)).isZero();
            hosted.advance(Duration.ofSeconds(1));
        }
    }

    @Test
    void a_burst_of_writes_stops_before_the_secondary_limit_so_reads_go_on() {
        Optional<Long> comment = Optional.of(forge.writeComment(number, Optional.empty(), "0"));
        assertThatThrownBy(
                        () -> IntStream.range(1, 80).forEach(count -> forge.writeComment(number, comment, "" + count)))
                .isInstanceOf(Unavailable.class)
                .hasMessageContaining("writes per minute");
        assertThat(forge.get(number)).isPresent();

        hosted.advance(Duration.ofMinutes(1));
        forge.writeComment(number, comment, "later");
        assertThat(hosted.comments(number)).containsExactly("later");
    }
}
