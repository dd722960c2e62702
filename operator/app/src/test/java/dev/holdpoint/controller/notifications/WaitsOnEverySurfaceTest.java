package dev.holdpoint.controller.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.BranchStatus;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LineStatus;
import dev.holdpoint.api.ObstacleName;
import dev.holdpoint.api.PermissionStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.follow.ChangeReport;
import dev.holdpoint.cli.ledger.WhyCommand;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.console.data.ChangeRow;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.ports.notifications.Notification;
import dev.holdpoint.review.text.NextCommand;
import dev.holdpoint.review.text.PullRequestText;
import dev.holdpoint.review.text.WaitStatuses;
import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.Processes;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each reason for a wait, as the comment, {@code status}, {@code why} and MCP, the console and notifications show it. */
class WaitsOnEverySurfaceTest {
    private static final String URL = "https://forge.example/shop/infra/pulls/7";
    private static final String MESSAGE = "words that no reader may parse";

    // reason | phase | actor | fact | headline | next command | notification
    private static final String TABLE = """
            Nothing       | Applied          | nobody    |         | Applied | |
            Progress      | Planning         | holdpoint |         | Planning | holdpoint wait a/b |
            Outage        | Planning         | holdpoint |         | Planning | holdpoint wait a/b |
            PlanQueue     | Pending          | holdpoint |         | Planning | holdpoint wait a/b |
            PlanPod       | Planning         | platform  | denied  | Planning, pod denied | holdpoint-runs-plan | ADMINISTRATOR
            RenderPod     | Planning         | platform  | denied  | Planning, pod denied | holdpoint-runs-render | ADMINISTRATOR
            StateImport   | Planning         | platform  | command | Waiting for the state import | holdpoint state import shop - | ADMINISTRATOR
            Permission    | Planning         | approvers | allow   | Waiting for permission to plan | holdpoint allow a/b --commit c0 | PERMISSION
            Draft         | Drafted          | requester | draft   | Planned as a draft | holdpoint ready a/b |
            Revision      | Refused          | requester |         | Refused | |
            Rejection     | Rejected         | requester |         | Rejected | |
            Approvals     | AwaitingApproval | approvers |         | Waiting for approval (1 of 2) | holdpoint approve a/b --plan d0 | APPROVAL
            OtherApprover | AwaitingApproval | approvers | line    | Waiting for an approver of another stack | holdpoint approve a/b --plan d0 | APPROVAL
            OutdatedPlan  | AwaitingApproval | holdpoint | old     | Outdated plan, waiting for approval (1 of 2) | holdpoint wait a/b |
            OtherChange   | Planning         | holdpoint | blocker | Waiting for another change | holdpoint status a/first |
            Lock          | Planning         | holdpoint | blocker | Planning | holdpoint status a/first |
            Line          | AwaitingApproval | holdpoint | blocker | Approved, waiting for another change | holdpoint status a/first |
            Group         | AwaitingApproval | holdpoint |         | Approved, waiting for the apply | holdpoint wait a/b |
            OtherStack    | AwaitingApproval | requester |         | Approved, but held back | |
            Pause         | AwaitingApproval | platform  | command | Approved, applies are paused | holdpoint resume shop | ADMINISTRATOR
            TakeIn        | AwaitingApproval | platform  | command | Approved, waiting for the pull request of a take-in | holdpoint resume shop | ADMINISTRATOR
            Window        | AwaitingApproval | holdpoint |         | Approved, waiting for an apply window | holdpoint wait a/b |
            Staging       | AwaitingApproval | requester |         | Approved, waiting for staging | holdpoint skip-staging a/b |
            Backend       | AwaitingApproval | platform  | command | Approved, waiting for the state backend | holdpoint resume shop | ADMINISTRATOR
            BranchRules   | AwaitingApproval | holdpoint |         | Approved, waiting for the branch rules | holdpoint wait a/b |
            StateCopy     | AwaitingApproval | platform  |         | Approved, waiting for the apply | holdpoint doctor | ADMINISTRATOR
            RecoveryPoint | AwaitingApproval | holdpoint |         | Approved, waiting for a recovery point | holdpoint wait a/b |
            Order         | AwaitingApproval | holdpoint |         | Approved, waiting for the apply | holdpoint wait a/b |
            Capacity      | Approved         | holdpoint |         | Approved, waiting for the apply | holdpoint wait a/b |
            ApplyPod      | Approved         | platform  | denied  | Approved, pod denied | holdpoint-runs-apply | ADMINISTRATOR
            Merge         | Applied          | approvers | url     | Applied, not merged | holdpoint wait a/b | MERGE
            Settings      | Planning         | platform  |         | Planning | holdpoint doctor | ADMINISTRATOR
            Alarm         | AwaitingApproval | platform  |         | Alarm, do not approve | holdpoint doctor | ALARM
            Administrator | Planning         | platform  |         | Planning | holdpoint doctor | ADMINISTRATOR
            """;

    @TempDir
    Path folder;

    @Test
    void the_table_and_the_manual_have_every_reason() throws IOException {
        String manual = Files.readString(Path.of(System.getProperty("holdpoint.root"), "docs/reference/waits.md"));
        for (WaitReason reason : WaitReason.values()) {
            assertThat(TABLE.lines()).anyMatch(row -> row.startsWith(reason.word() + " "));
            assertThat(manual.contains("`" + reason.word() + "`"))
                    .as(reason.word())
                    .isEqualTo(reason != WaitReason.NOTHING);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = TABLE)
    void all_surfaces_agree(
            String reason,
            Phase phase,
            String actor,
            String fact,
            String headline,
            String command,
            Notification.Reason notice)
            throws IOException {
        InfrastructureChange change = change(phase, actor, MESSAGE);
        ChangeStatus status = change.getStatus();
        status.waiting = WaitStatuses.write(
                        WaitReason.named(reason).orElseThrow().cause())
                .orElse(null);
        add(change, String.valueOf(fact), command);

        String comment = new PullRequestText(change).comment("", Optional.empty(), "", "", 60_000);
        ChangeReport report = ChangeReport.of(change);
        ChangeRow row = ChangeRow.of(change);
        List<PendingNotification> sent = ChangeNotifications.of(change, Instant.now(), any -> Optional.empty());
        String why = why(change);

        assertThat(why).contains(MESSAGE).endsWith("next: " + actor + "\n");
        assertThat(why.lines().filter(line -> line.startsWith("  to do")))
                .hasSize(command == null ? 0 : 1)
                .allMatch(line -> line.endsWith(command));
        assertThat(comment).contains("**" + headline + "**");
        assertThat(List.of(report.nextActor(), row.nextActor())).containsOnly(actor);
        assertThat(row.delay()).isIn("", headline);
        assertThat(row.hasEnded()).isEqualTo(report.waiting() == null).isEqualTo(actor.equals("nobody"));
        assertThat(sent.stream().map(PendingNotification::reason))
                .containsExactlyElementsOf(Stream.ofNullable(notice).toList());
        if (command == null) {
            assertThat(NextCommand.of(change)).isEmpty();
            return;
        }
        assertThat(report.waiting().reason()).isEqualTo(reason);
        assertThat(report.waiting().command()).endsWith(command);
        assertThat(report.approverCommand())
                .isEqualTo(command.matches("holdpoint (approve|allow) .*") ? command : null);
        if (actor.equals("platform")) {
            assertThat(comment).contains(MESSAGE, command + "\n```");
            assertThat(sent.getFirst().item().command())
                    .contains(report.waiting().command());
        }
        if (status.waiting.url != null) {
            assertThat(comment).contains(" " + URL + "\n");
            assertThat(report.waiting().lines()).anyMatch(line -> line.endsWith(URL));
            assertThat(why).contains(URL);
            assertThat(row.delay()).isEqualTo(headline);
            assertThat(sent).allMatch(it -> it.item().url().equals(Optional.of(URL)));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            approved, and paused: by ada | Pause
            approved, and waiting for staging: not applied | Staging
            approved, and not applied until the state is copied: slow | StateCopy
            approved, and waiting for the branch rules: a check | BranchRules
            """)
    void a_status_of_an_older_release_asks_for_no_second_approval(String message, String reason) {
        ChangeReport report = ChangeReport.of(change(Phase.AwaitingApproval, "holdpoint", message));

        assertThat(report.waiting().reason()).isEqualTo(reason);
        assertThat(report.approverCommand()).isNull();
    }

    @Test
    void a_link_that_is_no_plain_address_is_left_out_of_the_comment() {
        InfrastructureChange change = change(Phase.Planning, "holdpoint", MESSAGE);
        change.getStatus().waiting = WaitStatuses.write(
                        WaitReason.OTHER_CHANGE.cause().behind("a/first").at(Optional.of("https://x/) @all")))
                .orElseThrow();

        assertThat(new PullRequestText(change).comment("", Optional.empty(), "", "", 60_000))
                .contains("Blocked by `a/first`")
                .doesNotContain("@all");
    }

    /** Runs {@code holdpoint why} in a clone that has nothing of the change. */
    private String why(InfrastructureChange change) throws IOException {
        Processes.must(folder, "git", "init", "-q");
        try (KubeServer server = new KubeServer()) {
            InfrastructureChange stored = server.client().resource(change).create();
            stored.setStatus(change.getStatus());
            server.client().resource(stored).updateStatus();
            String kubeconfig = StateCli.on(server, folder).kubeconfig().toString();
            return Cli.run(new WhyCommand(), "a/b", "--clone", folder.toString(), "--kubeconfig", kubeconfig)
                    .output();
        }
    }

    private static void add(InfrastructureChange change, String fact, String command) {
        ChangeStatus status = change.getStatus();
        switch (fact) {
            case "denied" -> status.obstacle = ObstacleName.PodDenied;
            case "command" -> status.waiting.command = command;
            case "draft" -> change.getSpec().draft = true;
            case "line" -> status.line = new LineStatus();
            case "old" -> status.outdatedSince = "2026-01-01T00:00:00Z";
            case "url" -> status.waiting.url = URL;
            case "blocker" -> {
                status.waiting.blockedBy = "a/first";
                status.waiting.url = URL;
            }
            case "allow" -> {
                status.permission = new PermissionStatus();
                status.permission.commit = "c0";
                status.permission.capabilities = List.of();
                status.permission.byComment = false;
                status.permission.eligible = List.of("ada");
                status.branch = new BranchStatus();
                status.branch.changeCommit = "c0";
            }
            default -> {}
        }
    }

    private static InfrastructureChange change(Phase phase, String actor, String message) {
        return new KubernetesSerialization()
                .unmarshal("""
                metadata: {namespace: a, name: b, uid: u, creationTimestamp: "2026-01-01T00:00:00Z"}
                spec: {title: More, requester: bot, stacks: [shop], source: {files: []}}
                status: {phase: %s, nextActor: %s, message: "%s", round: 1, approvals: 1/2, plan: {digest: d0}}
                """.formatted(phase, actor, message), InfrastructureChange.class);
    }
}
