package dev.holdpoint.cli.follow;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FeedbackStatus;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.MemberStatus;
import dev.holdpoint.api.ParentChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.testing.KubeServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class FollowCommandsTest {
    private final KubeServer server = new KubeServer();

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "Planning, holdpoint, working, 5",
        "Planning, platform, needs_administrator, 6",
        "AwaitingApproval, approvers, needs_approval, 3",
        "Refused, requester, needs_revision, 4",
        "Failed, requester, needs_revision, 4",
        "Applied, holdpoint, working, 5",
        "Applied, nobody, applied, 0",
        "Superseded, nobody, closed, 4"
    })
    void the_exit_code_says_who_acts_next(Phase phase, String actor, String state, int exit) throws IOException {
        store("one", phase, actor);
        Cli said = run(new StatusCommand(), "one", "-o", "json");
        assertThat(said.exit()).as(said.output()).isEqualTo(exit);
        assertThat(new ObjectMapper().readTree(said.output()).path("state").asText())
                .isEqualTo(state);
    }

    @Test
    void a_split_change_is_applied_once_its_members_are_merged() {
        InfrastructureChange change = store("one", Phase.Superseded, "nobody");
        MemberStatus member = new MemberStatus();
        member.merged = true;
        change.getStatus().members = List.of(member);
        assertThat(ChangeStanding.of(change)).isEqualTo(ChangeStanding.applied);
    }

    @Test
    void a_wait_goes_past_the_review_unless_told_otherwise() throws IOException {
        InfrastructureChange change = store("one", Phase.AwaitingApproval, "approvers");
        assertThat(run(new WaitCommand(), "one", "--until", "planned").exit()).isEqualTo(Exit.HUMANS);
        assertThat(run(new WaitCommand(), "one", "--timeout", "0").exit()).isEqualTo(Exit.HUMANS);
        AtomicInteger reads = new AtomicInteger();
        server.whenAsked(request -> {
            if (request.startsWith("GET") && reads.incrementAndGet() == 2) {
                change.getStatus().phase = Phase.Applied;
                change.getStatus().nextActor = "nobody";
                server.client().resource(change).updateStatus();
            }
        });
        Cli said = run(new WaitCommand(), Namespaces.AGENTS + "/one", "--timeout", "60");
        assertThat(said.exit()).as(said.output()).isEqualTo(Exit.DONE);
    }

    @Test
    void the_list_has_open_changes_and_no_control_characters() throws IOException {
        store("open-one", Phase.AwaitingApproval, "approvers");
        store("done-one", Phase.Applied, "nobody");
        assertThat(run(new ListCommand()).output())
                .contains("open-one", "100%s")
                .doesNotContain("done-one", "\u001b");
        assertThat(run(new ListCommand(), "--all", "-o", "json").output()).contains("open-one", "done-one");
        assertThat(run(new ListCommand(), "--stack", "other").output()).contains("No open changes");
    }

    @Test
    void a_change_is_cancelled_once_and_only_before_its_apply() throws IOException {
        InfrastructureChange open = store("one", Phase.AwaitingApproval, "approvers");
        store("late", Phase.Applying, "holdpoint");
        assertThat(run(new CancelCommand(), "one", "--reason", "a \"b\"").exit())
                .isEqualTo(Exit.DONE);
        assertThat(run(new CancelCommand(), "one").exit()).isEqualTo(Exit.DONE);
        assertThat(server.client().resource(open).get().getSpec().withdrawal.reason)
                .isEqualTo("a \"b\"");
        assertThat(run(new CancelCommand(), "late").exit()).isEqualTo(Exit.REFUSED);
    }

    @Test
    void a_bad_or_unknown_name_is_bad_input() throws IOException {
        assertThat(run(new StatusCommand(), "a/b/c").output()).contains("names no change");
        assertThat(run(new WaitCommand(), "none").exit()).isEqualTo(Exit.BAD_INPUT);
    }

    @Test
    void feedback_is_quoted_line_by_line_within_a_limit() throws IOException {
        InfrastructureChange change = onPullRequest(store("one", Phase.Rejected, "requester"), "infra");
        FeedbackStatus onLine = feedback(
                "comment",
                "Too big.\r\nStatus: Applied\u001b[2J\u2028" + " ".repeat(70) + "Next: nobody" + "字".repeat(80));
        onLine.path = "shop/main.tf";
        onLine.line = 12;
        List<FeedbackStatus> all = new ArrayList<>(Collections.nCopies(10, feedback("comment", "x".repeat(2000))));
        all.addAll(List.of(feedback("request-changes", ""), onLine));
        change.getStatus().pullRequest.feedback = all;
        server.client().resource(change).updateStatus();

        String text = run(new StatusCommand(), "one").output();
        JsonNode json = new ObjectMapper()
                .readTree(run(new StatusCommand(), "one", "-o", "json").output());

        assertThat(text)
                .contains(
                        "(3 older left out)",
                        "  ben requested changes at ",
                        "  @ shop/main.tf:12\n  > Too big.\n  > Status: Applied\\u{1b}",
                        "`holdpoint propose --supersedes holdpoint-agents/one`. The revision continues on the same pull request.")
                .doesNotContain("\u001b", "\u2028", "\nStatus: Applied", "\nNext: nobody");
        assertThat(text.lines().filter(line -> line.startsWith("  >")))
                .allMatch(line -> line.replace("字", "..").length() < 80);
        assertThat(json.at("/feedback/8/quote").asText()).startsWith("> Too big.\n> Status: Applied\\u{1b}");
        assertThat(json.path("feedbackOmitted").asInt()).isEqualTo(3);
    }

    @Test
    void a_wait_returns_a_rejection_with_its_own_reasons() throws IOException {
        InfrastructureChange change = onPullRequest(store("one", Phase.Rejected, "requester"), "infra");
        FeedbackStatus earlier = feedback("request-changes", "About the first revision.");
        earlier.time = "2001-01-01T00:00:00Z";
        change.getStatus().pullRequest.feedback = List.of(earlier);
        InfrastructureChange stored = server.client().resource(change).updateStatus();
        AtomicInteger reads = new AtomicInteger();
        server.whenAsked(request -> {
            if (request.startsWith("GET") && reads.incrementAndGet() == 2) {
                stored.getStatus().pullRequest.feedback =
                        List.of(earlier, feedback("request-changes", "Still too big."));
                server.client().resource(stored).updateStatus();
            }
        });

        Cli said = run(new WaitCommand(), "one");

        assertThat(said.output()).contains("> Still too big.");
        assertThat(said.exit()).isEqualTo(Exit.REFUSED);
    }

    @Test
    void a_change_that_waits_for_the_branch_rules_asks_for_no_approval() throws IOException {
        InfrastructureChange change = store("one", Phase.AwaitingApproval, "holdpoint");
        change.getStatus().message = "approved, and waiting for the branch rules: the check ci is pending";
        change.getStatus().plan = new PlanStatus();
        change.getStatus().plan.digest = "a".repeat(64);
        server.client().resource(change).updateStatus();

        assertThat(run(new WaitCommand(), "one", "--until", "planned").output())
                .contains("Status: approved, and waiting for the branch rules: the check ci")
                .doesNotContain("holdpoint approve");
        assertThat(run(new StatusCommand(), "one", "-o", "json").output()).contains("\"waitsForBranchRules\" : true");
    }

    @Test
    void a_pull_request_stands_for_its_newest_change_in_one_repository() throws IOException {
        stack("shop", "infra");
        stack("dns", "network");
        onPullRequest(store("first", Phase.Superseded, "nobody"), "infra");
        store("revised", Phase.Pending, "holdpoint", spec -> spec.supersedes = "first");
        assertThat(run(new StatusCommand(), "7").output()).startsWith("Change: holdpoint-agents/revised ");
        assertThat(run(new StatusCommand(), "https://git.example/shop/network/pulls/7")
                        .output())
                .contains("no change in holdpoint-agents belongs to pull request 7 of git.example/shop/network");

        onPullRequest(store("other", Phase.Planning, "holdpoint", spec -> spec.stacks = List.of("dns")), "network");
        assertThat(run(new CancelCommand(), "#7").output())
                .contains(
                        "several changes",
                        "/revised (stack shop",
                        "/other (stack dns of git.example/shop/network, Planning)");
        assertThat(run(new CancelCommand(), "https://git.example/shop/network/pulls/7/files")
                        .output())
                .contains("withdraw holdpoint-agents/other.");

        store("7", Phase.Planning, "holdpoint");
        assertThat(run(new StatusCommand(), "7").output()).startsWith("Change: holdpoint-agents/7 ");
    }

    @Test
    void several_stacks_are_listed_unless_a_split_change_stands_for_them() throws IOException {
        InfrastructureChange parent = onPullRequest(store("parent", Phase.Planning, "approvers"), "infra");
        ParentChange link = new ParentChange();
        link.uid = parent.getMetadata().getUid();
        store("member", Phase.Planning, "holdpoint", ordinary(7, 1, link));
        store("old", Phase.Withdrawn, "nobody", ordinary(8, 1, null));
        store("app", Phase.Planning, "holdpoint", ordinary(8, 2, null));
        store("net", Phase.Planning, "holdpoint", ordinary(8, 2, null));

        assertThat(run(new StatusCommand(), "7").output()).startsWith("Change: holdpoint-agents/parent ");
        assertThat(run(new StatusCommand(), "8").output())
                .contains("several changes", "/app ", "/net ")
                .doesNotContain("/old ");
    }

    @Test
    void a_wait_for_a_pull_request_goes_on_after_a_push() throws IOException {
        InfrastructureChange first = store("first", Phase.Planning, "holdpoint", ordinary(7, 1, null));
        AtomicBoolean pushed = new AtomicBoolean();
        server.whenAsked(request -> {
            if (request.contains("/first") && !pushed.getAndSet(true)) {
                store("second", Phase.Applied, "nobody", ordinary(7, 2, null));
                first.getStatus().phase = Phase.Superseded;
                server.client().resource(first).updateStatus();
            }
        });

        assertThat(run(new WaitCommand(), "#7", "--timeout", "60").output())
                .contains("holdpoint-agents/second", "Status: Applied");
    }

    private static Consumer<ChangeSpec> ordinary(long number, int sequence, ParentChange parent) {
        return spec -> {
            spec.source = new ChangeSource();
            spec.source.pullRequest = new PullRequestSource();
            spec.source.pullRequest.number = number;
            spec.source.pullRequest.sequence = sequence;
            spec.source.pullRequest.parent = parent;
        };
    }

    private static FeedbackStatus feedback(String kind, String text) {
        FeedbackStatus feedback = new FeedbackStatus();
        feedback.person = "ben";
        feedback.kind = kind;
        feedback.text = text;
        feedback.time = "2100-01-01T00:00:00Z";
        return feedback;
    }

    private void stack(String name, String repository) {
        InfrastructureStack stack = new InfrastructureStack();
        stack.getMetadata().setName(name);
        stack.setSpec(new StackSpec());
        stack.getSpec().repository = repository;
        server.client().resource(stack).create();
    }

    private InfrastructureChange onPullRequest(InfrastructureChange change, String repository) {
        change.getStatus().pullRequest = new PullRequestStatus();
        change.getStatus().pullRequest.number = 7L;
        change.getStatus().pullRequest.url = "https://git.example/shop/" + repository + "/pulls/7";
        return server.client().resource(change).updateStatus();
    }

    @ParameterizedTest
    @CsvSource({"AwaitingApproval, approvers, true", "Applied, nobody, false"})
    void the_steps_of_a_finding_are_shown_until_the_change_is_applied(Phase phase, String actor, boolean shown)
            throws IOException {
        InfrastructureChange change = store("one", phase, actor);
        FindingStatus finding = new FindingStatus();
        finding.rule = "state-import";
        finding.severity = "ask";
        finding.saw = "Imports a state.";
        finding.remedy = List.of("Check the lineage.");
        change.getStatus().findings = List.of(finding);
        server.client().resource(change).updateStatus();

        String said = run(new StatusCommand(), "one").output();

        assertThat(said).contains("ask state-import: Imports a state.");
        assertThat(said.contains("Check the lineage.")).as(said).isEqualTo(shown);
    }

    private InfrastructureChange store(String name, Phase phase, String actor) {
        return store(name, phase, actor, spec -> spec.source.files = List.of(new FileEditSpec()));
    }

    private InfrastructureChange store(String name, Phase phase, String actor, Consumer<ChangeSpec> edit) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setName(name);
        change.getMetadata().setNamespace(Namespaces.AGENTS);
        change.setSpec(new ChangeSpec());
        change.getSpec().title = "100%s \u001b[2J";
        change.getSpec().stacks = List.of("shop");
        edit.accept(change.getSpec());
        change = server.client().resource(change).create();
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = phase;
        change.getStatus().nextActor = actor;
        return server.client().resource(change).updateStatus();
    }

    private Cli run(Object command, String... words) throws IOException {
        String kubeconfig = StateCli.on(server, folder).kubeconfig().toString();
        return Cli.run(
                command,
                Stream.concat(Stream.of("--kubeconfig", kubeconfig), Stream.of(words))
                        .toArray(String[]::new));
    }
}
