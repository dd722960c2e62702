package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.HostedRepository.ReviewAction.APPROVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.e2e.forge.FakeGitLabPipelines.Job;
import dev.holdpoint.e2e.forge.FakeGitLabProject.PushEvent;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.CommitStatus;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import dev.holdpoint.ports.forge.Forge.Renewal;
import dev.holdpoint.ports.forge.ForgeProfile;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.gitlab4j.api.models.MergeRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The behaviour of GitLab that the contract of all forges does not cover, apart from reviews. */
@InPodLane
class GitLabAdapterTest extends OnGitLab {
    private String head;
    private Instant cursor;

    @BeforeEach
    void open() throws IOException {
        head = start(GitLabRepository.selfManagedFree(folder));
    }

    private Set<Long> poll(Duration after) {
        hosted.advance(after);
        Forge.Activity activity = attestor.activity(Optional.ofNullable(cursor));
        cursor = activity.cursor();
        return activity.changed();
    }

    private Set<Long> poll() {
        return poll(Duration.ofSeconds(4));
    }

    private List<Job> jobs(long pipeline) {
        return hosted.gitlab.pipelines.jobs(pipeline);
    }

    private void setStatus(State state, String description) {
        operator.setStatus(head, new CommitStatus(state, description, "https://git.example.com/1"));
    }

    @Test
    void every_branch_of_a_burst_of_pushes_gets_its_pipeline() throws IOException {
        List<String> branches =
                IntStream.range(0, 8).mapToObj(i -> "holdpoint/_pr/burst-" + i).toList();
        WorkingCopy clone = new WorkingCopy(hosted, "operator", Files.createDirectory(folder.resolve("burst")));
        clone.git("checkout", "--detach", "origin/main");
        String first = clone.commit("burst.tf", "locals {}").head();
        for (String branch : branches) {
            clone.push(branch);
            operator.open(branch, "main", branch, "");
        }
        String second = clone.commit("burst.tf", "locals { a = 1 }").push("next");
        hosted.gitlab.pipelines.configure(List.of("ci"));

        try (JGitRepository git = new JGitRepository(folder.resolve("objects"), hosted.remote("operator"))
                        .pushingTo(Optional.of(ForgeProfile.of(ForgeType.GitLab)));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            git.fetch();
            assertThat(branches.stream()
                            .map(branch -> new RefMove("refs/heads/" + branch, Optional.of(first), Optional.of(second)))
                            .map(move -> CompletableFuture.supplyAsync(() -> git.push(List.of(move)), threads))
                            .toList())
                    .allSatisfy(result -> assertThat(result.join()).isEqualTo(new PushResult.Done()));
        }

        assertThat(project.mergeRequests.values())
                .filteredOn(request -> branches.contains(request.source))
                .extracting(request ->
                        hosted.gitlab.pipelines.shownBy(request).orElseThrow().head())
                .hasSameSizeAs(branches)
                .containsOnly(second);
    }

    @Test
    void no_text_runs_a_quick_action_and_it_reads_back_as_it_was_written() throws IOException {
        String text = "/close\n```\n/approve\n```\n\u200B/merge\n  /title x\n/LABEL ~x\ncloses #1, Fixes: #2\u200B";
        push("operator", "other");

        long id = operator.writeComment(NUMBER, Optional.empty(), text);
        operator.writeComment(NUMBER, Optional.of(id), text + "\n\r/approve");
        Forge.PullRequest opened = operator.open("other", "main", "Another", text);

        assertThat(project.quickActions).isEmpty();
        assertThat(project.issuesClosedBy(project.mergeRequests.get(opened.number())))
                .isEmpty();
        assertThat(opened.body()).isEqualTo(text);
        assertThat(operator.comment(NUMBER, Optional.of(id), "").orElseThrow().text())
                .isEqualTo(text + "\n/approve");

        hosted.comment("ben", NUMBER, text);
        assertThat(project.quickActions).as("the same text by a person").contains("ben /close", "ben /approve");
    }

    @Test
    void a_pending_status_gets_its_new_description_and_an_unchanged_one_is_not_sent() {
        setStatus(State.PENDING, "Planning");
        setStatus(State.PENDING, "x".repeat(300));
        int before = hosted.requests().size();
        setStatus(State.PENDING, "x".repeat(300));

        assertThat(jobs(hosted.gitlab.pipelines.newest(head).orElseThrow()))
                .extracting(Job::state, Job::description)
                .containsExactly(tuple("pending", "x".repeat(255)));
        assertThat(hosted.requests().stream().skip(before)).allMatch(line -> line.startsWith("GET "));
    }

    @Test
    void the_status_goes_to_the_newest_pipeline_and_is_left_pending_in_none() {
        long older = hosted.gitlab.pipelines.start(head);
        setStatus(State.PENDING, "Planning");
        long newer = hosted.gitlab.pipelines.start(head);

        hosted.gitlab.pipelines.locked = true;
        assertThatThrownBy(() -> setStatus(State.SUCCESS, "Applied")).isInstanceOf(Unavailable.class);
        setStatus(State.SUCCESS, "Applied");

        assertThat(jobs(older)).extracting(Job::state).containsExactly("success");
        assertThat(jobs(newer)).extracting(Job::state).containsExactly("success");
    }

    private void keepStatuses() {
        hosted.advance(Duration.ofSeconds(10));
        operator.keepStatuses();
    }

    @Test
    void the_status_follows_the_merge_requests_pipeline_and_no_tags() {
        FakeGitLabPipelines pipelines = hosted.gitlab.pipelines;
        pipelines.mergedResults = true;
        pipelines.configure(List.of("test"));
        long first = pipelines.shownFor(head).orElseThrow();
        long tag = pipelines.start(head, head, "holdpoint/agents/a/r1/carl", "push");
        setStatus(State.PENDING, "Planning");
        assertThat(jobs(first)).extracting(Job::name).containsExactly("test", "holdpoint");

        pipelines.configure(List.of("test"));
        keepStatuses();
        assertThat(pipelines.shownFor(head).orElseThrow()).isNotEqualTo(first);
        assertThat(hosted.status(head)).contains(State.PENDING);
        int before = hosted.requests().size();
        keepStatuses();
        operator.keepStatuses();
        assertThat(hosted.requests()).as("one request in ten seconds").hasSize(before + 1);

        setStatus(State.SUCCESS, "Applied");
        assertThat(hosted.status(head)).contains(State.SUCCESS);
        assertThat(jobs(first)).extracting(Job::name, Job::state).contains(tuple("holdpoint", "success"));
        assertThat(jobs(tag)).isEmpty();
    }

    /** Returns the merge requests that a new operator is told to read. */
    private Set<Long> afterRestart(String saved) {
        operator = hosted.forge("operator");
        assertThat(operator.restoreStatuses(saved)).isTrue();
        keepStatuses();
        return operator.activity(Optional.empty()).changed();
    }

    @Test
    void after_a_restart_a_merge_request_is_reported_once_if_its_status_is_not_in_its_newest_pipeline() {
        FakeGitLabPipelines pipelines = hosted.gitlab.pipelines;
        pipelines.configure(List.of("test"));
        setStatus(State.PENDING, "Planning");
        keepStatuses();
        assertThat(afterRestart(operator.saveStatuses())).isEmpty();
        String saved = operator.saveStatuses();

        IntConsumer nightly = any -> pipelines.start("0".repeat(40), "0".repeat(40), "main", "schedule");
        IntStream.range(0, 60).forEach(nightly);
        assertThat(afterRestart(saved)).isEmpty();

        pipelines.configure(List.of("test"));
        IntStream.range(0, 60).forEach(nightly);
        assertThat(afterRestart(saved)).as("from the second page").containsExactly(NUMBER);
        assertThat(operator.activity(Optional.empty()).changed()).isEmpty();
        assertThat(operator.restoreStatuses("")).isFalse();
        assertThat(operator.restoreStatuses("1 2:3")).isFalse();
    }

    @Test
    void in_a_project_with_ci_a_green_status_waits_for_the_projects_own_pipeline() throws IOException {
        project.pipelinesMustSucceed = true;
        hosted.gitlab.pipelines.configure(List.of("test"));
        hosted.gitlab.pipelines.configure(List.of());
        project.holdJobs();
        head = push("ada", BRANCH);
        setStatus(State.SUCCESS, "No stack is affected");
        project.runJobs();
        for (int poll = 0; poll < 5; poll++) {
            keepStatuses();
        }
        assertThat(hosted.gitlab.pipelines.newest(head)).isEmpty();
        assertThat(attestor.unmetRules(attestor.get(NUMBER).orElseThrow()))
                .containsExactly(new Forge.UnmetRule(
                        Forge.UnmetRule.Kind.CHECK_MISSING, "the required pipeline has not started"));

        hosted.gitlab.pipelines.configure(List.of("test"));
        keepStatuses();
        assertThat(hosted.status(head)).contains(State.SUCCESS);
    }

    @Test
    void an_approval_of_the_same_head_is_cleared_only_if_it_is_too_old() {
        hosted.review("carl", NUMBER, APPROVE);
        Instant approved = project.tick();
        List<Long> carl = List.of(hosted.id("carl"));
        operator.requestReviews(NUMBER, carl, Renewal.NONE);
        operator.requestReviews(NUMBER, carl, new Renewal(approved.minusSeconds(1), true));
        assertThat(project.mergeRequests.get(NUMBER).approvals).hasSize(1);

        operator.requestReviews(NUMBER, carl, new Renewal(approved, true));
        assertThat(project.mergeRequests.get(NUMBER).approvals).isEmpty();
    }

    @Test
    void a_rate_limit_that_runs_low_is_reported_until_its_reset() {
        assertThat(operator.isRateLimitLow()).isFalse();
        hosted.gitlab.requestsPerMinute = 4;
        operator.get(NUMBER);
        assertThat(operator.isRateLimitLow()).isTrue();
        hosted.advance(Duration.ofMinutes(1));
        assertThat(operator.isRateLimitLow()).isFalse();
    }

    @Test
    void an_approval_and_a_push_are_noticed_although_the_merge_request_keeps_its_time() throws IOException {
        Instant updated = hosted.read(NUMBER, request -> request.updated);
        poll();
        assertThat(poll()).isEmpty();

        hosted.review("carl", NUMBER, APPROVE);
        assertThat(poll()).containsExactly(NUMBER);
        assertThat(poll()).isEmpty();
        push("ben", BRANCH);
        assertThat(poll()).containsExactly(NUMBER);

        assertThat(project.mergeRequests.get(NUMBER).updated).isEqualTo(updated);
        poll(Duration.ofMinutes(1));
        int before = hosted.requests().size();
        assertThat(poll()).isEmpty();
        assertThat(hosted.requests()).as("a quiet project costs one request").hasSize(before + 1);
    }

    @Test
    void among_many_recent_merge_requests_a_poll_stays_small_and_loses_no_update() throws IOException {
        for (int i = 0; i < 14; i++) {
            project.push(hosted.account("ben"), "b" + i, head);
            hosted.open("ben", "b" + i, "Another", "");
        }
        poll();
        hosted.review("carl", NUMBER, APPROVE);

        Set<Long> changed = new HashSet<>();
        for (int i = 0; i < 4; i++) {
            int before = hosted.requests().size();
            changed.addAll(poll(Duration.ofSeconds(15)));
            assertThat(hosted.requests().size() - before).isLessThanOrEqualTo(11);
        }

        assertThat(changed).contains(NUMBER);
    }

    @Test
    void pushers_are_found_before_the_opening_after_a_rewind_and_in_a_push_of_many_branches() throws IOException {
        hosted.gitlab.largestPage = 2;
        project.events.add(new PushEvent(project.nextId(), hosted.account("mallory"), "pushed", null, project.tick()));
        String first = push("ada", "shared");
        push("ben", "shared");
        push("attestor", "unrelated");
        Forge.PullRequest pull =
                attestor.get(hosted.open("ada", "shared", "Shared", "")).orElseThrow();
        assertThat(attestor.pushers(pull)).containsExactlyInAnyOrder(hosted.id("ada"), hosted.id("ben"));

        project.push(hosted.account("carl"), "shared", first);
        project.events.add(new PushEvent(project.nextId(), hosted.account("dora"), "pushed", null, project.tick()));
        push("attestor", "unrelated");

        assertThat(attestor.pushers(pull))
                .containsExactlyInAnyOrder(hosted.id("ada"), hosted.id("ben"), hosted.id("carl"), hosted.id("dora"));
    }

    @Test
    void a_reviewer_whom_a_person_chose_stays() {
        project.mergeRequests.get(NUMBER).reviewers.add(hosted.account("ben"));

        operator.requestReviews(NUMBER, List.of(hosted.id("carl")), Renewal.NONE);

        assertThat(hosted.page(NUMBER).reviewers()).containsExactly(hosted.id("ben"));
    }

    @Test
    void an_expired_token_stalls_until_it_is_replaced_and_a_new_bot_writes_its_own_comment() {
        AtomicReference<String> token = new AtomicReference<>(hosted.gitlab
                .server
                .issue(
                        hosted.account("operator"),
                        true,
                        Set.of("api"),
                        project.tick().plusSeconds(60))
                .secret());
        Forge forge = hosted.forge(token::get);
        Optional<Long> comment = Optional.of(forge.writeComment(NUMBER, Optional.empty(), "Ours"));
        assertThat(forge.comment(NUMBER, comment, "Ours")).isPresent();

        hosted.advance(Duration.ofMinutes(2));
        assertThatThrownBy(() -> forge.get(NUMBER)).isInstanceOf(Stalled.class).hasMessageContaining("token is valid");

        token.set(hosted.token(HostedRepository.BOT));
        assertThat(forge.comment(NUMBER, comment, "Ours")).isEmpty();
    }

    @Test
    void nothing_is_sent_until_the_rate_limit_ends() {
        hosted.gitlab.requestsPerMinute = 4;
        operator.get(NUMBER);
        assertThatThrownBy(() -> operator.get(NUMBER)).isInstanceOf(Unavailable.class);
        int sent = hosted.requests().size();

        assertThatThrownBy(() -> operator.get(NUMBER)).hasMessageContaining("request rate");
        assertThat(hosted.requests()).hasSize(sent);

        hosted.advance(Duration.ofMinutes(1));
        assertThat(operator.get(NUMBER)).isPresent();
    }

    @Test
    void lost_access_is_not_taken_for_a_deleted_merge_request() {
        assertThat(operator.get(99)).isEmpty();

        project.members.remove(hosted.account("operator"));

        assertThatThrownBy(() -> operator.get(NUMBER))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("Project Not Found");
    }

    @Test
    void a_merge_is_awaited_until_gitlab_has_processed_it() throws IOException {
        project.holdJobs();
        String merge = commit(List.of(project.head("main").orElseThrow(), head));
        project.push(hosted.account("operator"), "main", merge);
        assertThatThrownBy(() -> operator.markMerged(NUMBER, merge)).isInstanceOf(Unavailable.class);

        project.runJobs();

        assertThat(operator.markMerged(NUMBER, merge)).isEmpty();
    }

    @Test
    void a_merge_that_gitlab_has_missed_is_not_awaited() throws IOException {
        push("operator", BRANCH);
        String merge = commit(List.of(project.head("main").orElseThrow(), head));
        project.holdJobs();
        project.push(hosted.account("operator"), BRANCH, head);
        project.push(hosted.account("operator"), "main", merge);
        project.runJobs();

        assertThat(operator.markMerged(NUMBER, merge).orElseThrow()).contains("did not detect the merge");
    }

    @Test
    void the_fake_cannot_invent_a_field() throws IOException {
        ObjectMapper json = new ObjectMapper();
        for (String invented :
                List.of("{\"head_sha\": \"a\"}", "{\"approved_by\": [{\"user\": {}, \"sha\": \"a\"}]}")) {
            assertThatThrownBy(() -> GitLabModels.read(json.readTree(invented), MergeRequest.class))
                    .isInstanceOf(AssertionError.class);
        }
    }
}
