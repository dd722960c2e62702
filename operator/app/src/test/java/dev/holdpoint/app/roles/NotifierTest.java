package dev.holdpoint.app.roles;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ApprovalStatus;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.DraftsSpec;
import dev.holdpoint.api.DriftReport;
import dev.holdpoint.api.DriftResult;
import dev.holdpoint.api.DriftStatus;
import dev.holdpoint.api.DriftedResource;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.GuardStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.MemberStatus;
import dev.holdpoint.api.ObstacleName;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.PermissionStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.UndeliveredSettings;
import dev.holdpoint.controller.settings.SettingsReporter;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.ports.CopyHealth;
import dev.holdpoint.reconcile.ChangeConditions;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class NotifierTest {
    private static final String KEY = "AKIA" + "IOSFODNN7EXAMPLE";

    private NotifiedShop shop;
    private WebhookReceiver webhook;
    private KubernetesClient client;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        shop = new NotifiedShop(folder);
        webhook = shop.webhook;
        client = shop.world.kube.client();
        shop.mount("notify-url", webhook.url());
        shop.mount("notify-format", "json");
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    @Test
    void a_plan_that_needs_approval_is_sent_once_also_after_a_restart() {
        ShopAtWork roles = new ShopAtWork(shop.world);
        roles.publish();
        roles.attest();

        shop.run(10, 600);
        shop.restart();
        roles.control();
        roles.attest();
        shop.run(600);
        roles.vote("ada", 1, "approve");
        roles.attest();
        shop.run(600);

        assertThat(roles.change().getStatus().phase).isEqualTo(Phase.Approved);
        assertThat(webhook.events()).containsExactly("approval-needed");
        assertThat(item(0).path("title").asText()).isEqualTo("More memory");
        assertThat(item(0).path("change").asText()).isEqualTo("agents/more-memory");
        assertThat(item(0).path("detail").asText()).startsWith("Round 1: +").endsWith("approvals 0/1");
    }

    @Test
    void a_draft_is_sent_only_when_it_is_ready() {
        shop.world.change(Phase.Pending);
        shop.world.signStack(stack -> stack.drafts = new DraftsSpec());
        ShopAtWork roles = new ShopAtWork(shop.world);
        roles.setDraft(true);
        roles.planRound();
        InfrastructureChange stalled = roles.change();
        stalled.getStatus().nextActor = "platform";
        client.resource(stalled).updateStatus();
        shop.run(10, 600);
        assertThat(webhook.events()).isEmpty();

        roles.markReady();
        roles.attest();
        shop.run(10, 600);

        assertThat(webhook.events()).containsExactly("approval-needed");
    }

    @Test
    void a_title_that_the_review_masks_is_left_out() {
        InfrastructureChange change = shop.world.change(Phase.Pending);
        change.getSpec().title = "Rotate " + KEY;
        client.resource(change).update();
        ShopAtWork roles = new ShopAtWork(shop.world);
        roles.publishRound();
        roles.attest();

        shop.run(10);

        assertThat(webhook.events()).containsExactly("approval-needed");
        assertThat(item(0).has("title")).isFalse();
        assertThat(webhook.accepted.toString()).doesNotContain(KEY, WebhookReceiver.TOKEN);
    }

    @Test
    void a_request_for_approval_names_data_without_a_backup() {
        FindingStatus finding = new FindingStatus();
        finding.address = "aws_s3_bucket.thumbnails";
        finding.saw = DataWaiver.NO_BACKUP + " Will be destroyed.";
        create("one", Phase.AwaitingApproval, "approvers");
        edit("one", status -> status.findings = List.of(finding));
        shop.run(10, 60);

        assertThat(item(0).path("detail").asText()).endsWith("no backup exists: aws_s3_bucket.thumbnails");
    }

    @Test
    void a_lift_without_a_backup_is_sent_once_when_it_is_in_force() {
        DeletionGuard guard = shop.world.shop.guard(2, "aws_s3_bucket.*");
        GuardLift lift = new GuardLift();
        lift.address = "aws_s3_bucket.thumbnails";
        lift.until = "2026-11-24T00:00:00Z";
        lift.dataNotNeeded = "Generated again";
        guard.getSpec().lifts = List.of(lift);
        shop.world.install(guard);
        shop.run(10, 60);
        assertThat(webhook.events()).isEmpty();

        DeletionGuard stored = client.resource(guard).get();
        stored.setStatus(new GuardStatus());
        stored.getStatus().inForce = 2L;
        stored.getStatus().lifted = List.of(lift.address);
        client.resource(stored).updateStatus();
        shop.run(10, 60);
        shop.restart();
        shop.run(10, 600);
        assertThat(webhook.events()).containsExactly("wait-started");
        assertThat(item(0).path("detail").asText()).contains("without the lift of: aws_s3_bucket.thumbnails");
    }

    @Test
    void weaker_settings_are_sent_once_when_their_wait_starts() {
        ChangeRepository repository = client.resource(shop.world.repository()).get();
        UndeliveredSettings edit = new UndeliveredSettings();
        edit.message = "DeletionGuard shop: it weakens the protection of production data";
        edit.until = "2026-11-21T12:00:00Z";
        repository.setStatus(new SettingsStatus());
        repository.getStatus().undelivered = List.of(edit);
        client.resource(repository).updateStatus();
        shop.run(10, 60);
        shop.restart();
        shop.run(10, 600);
        assertThat(webhook.events()).containsExactly("wait-started");
        assertThat(item(0).path("detail").asText()).contains("revert its merge", edit.message);
    }

    @Test
    void each_occasion_of_a_change_is_sent_once() {
        create("one", Phase.Planning, "approvers");
        edit("one", status -> {
            status.permission = new PermissionStatus();
            status.permission.commit = "a".repeat(40);
        });
        shop.run(10, 60);
        edit("one", status -> status.phase = Phase.AwaitingApproval);
        shop.run(10, 60);
        edit("one", status -> status.round = 2);
        shop.run(10, 60);
        edit("one", status -> status.nextActor = "platform");
        shop.run(119);
        assertThat(webhook.events()).hasSize(3);
        shop.run(1, 600);
        edit("one", status -> status.message = "alarm: the review differs");
        shop.run(10, 60);
        edit("one", NotifierTest::fail);
        shop.run(10, 60);

        assertThat(webhook.events())
                .containsExactly(
                        "permission-needed",
                        "approval-needed",
                        "new-round",
                        "administrator-needed",
                        "alarm",
                        "apply-failed");
        assertThat(item(5).path("detail").asText()).contains("access denied").doesNotContain(KEY);
    }

    @Test
    void a_lost_apply_pod_is_reported_at_once_with_the_command_that_helps() {
        create("lost", Phase.Applying, "platform");
        edit("lost", status -> status.obstacle = ObstacleName.PodLost);
        shop.run(3, 10);

        assertThat(webhook.events()).containsExactly("administrator-needed");
        assertThat(item(0).path("command").asText()).startsWith("holdpoint state unlock ");
    }

    @Test
    void a_pending_merge_is_reported_once_for_each_actor() {
        create("applied", Phase.Applied, "holdpoint");
        for (String actor : List.of("approvers", "holdpoint", "approvers", "requester", "platform")) {
            edit("applied", status -> status.nextActor = actor);
            shop.run(10, 600);
        }

        assertThat(webhook.events()).containsExactly("merge-needed", "merge-needed", "administrator-needed");
    }

    @Test
    void nothing_is_sent_when_nobody_must_act() {
        create("refused", Phase.Refused, "requester");
        create("applied", Phase.Applied, "nobody");
        create("covered", Phase.AwaitingApproval, "approvers");
        edit("covered", status -> status.approvals = "0/0");
        create("split", Phase.Open, "platform");
        edit("split", status -> status.members = List.of(new MemberStatus()));
        create("old", Phase.Failed, "nobody");
        edit("old", status -> {
            fail(status);
            ChangeConditions.recorded(status, 1L, Shop.NOW.minus(Duration.ofDays(2)));
        });
        create("briefly", Phase.Planning, "platform");
        shop.run(60);
        edit("briefly", status -> status.nextActor = "holdpoint");
        shop.run(600);

        assertThat(webhook.attempts).hasValue(0);
    }

    @Test
    void without_a_url_nothing_is_read_or_written() throws IOException {
        Files.delete(shop.mounted.resolve("notify-url"));
        create("one", Phase.AwaitingApproval, "approvers");
        shop.world.kube.writes();
        List<String> requests = new CopyOnWriteArrayList<>();
        shop.world.kube.whenAsked(requests::add);

        shop.run(600);

        assertThat(requests.toString()).doesNotContain("infrastructurechanges");
        assertThat(shop.world.kube.writes()).isEmpty();
    }

    @Test
    void the_stacks_of_a_pull_request_share_one_message() {
        member("dev", Phase.AwaitingApproval, "approvers");
        member("prod", Phase.Planning, "holdpoint");
        shop.run(100);
        assertThat(webhook.attempts).hasValue(0);
        edit("prod", status -> {
            status.phase = Phase.AwaitingApproval;
            status.nextActor = "approvers";
        });
        shop.run(10, 600);

        assertThat(webhook.accepted).hasSize(1);
        assertThat(webhook.accepted.getFirst().findValuesAsText("stack")).containsExactly("dev", "prod");
    }

    @Test
    void an_outage_that_stops_many_changes_is_one_message() {
        for (int i = 0; i < 8; i++) {
            create("change-" + i, Phase.Planning, "platform");
        }
        shop.run(120, 2, 600);

        assertThat(webhook.accepted).hasSize(1);
        assertThat(webhook.accepted.getFirst().path("items")).hasSize(8);
    }

    @Test
    void a_failure_is_retried_after_growing_pauses_and_shown_without_the_url() {
        create("one", Phase.AwaitingApproval, "approvers");
        webhook.status = body -> 503;
        shop.run(10, 4);
        assertThat(webhook.attempts).hasValue(1);
        shop.run(1, 9);
        assertThat(webhook.attempts).hasValue(2);
        assertThat(shop.world.repository().getStatus().notifications.problem).contains("HTTP 503");
        assertThat(shop.world.kube.readable()).doesNotContain(WebhookReceiver.TOKEN);

        webhook.status = body -> 429;
        webhook.headers = Map.of("Retry-After", "900");
        shop.run(1, 899);
        assertThat(webhook.attempts).hasValue(3);
        webhook.status = body -> 200;
        shop.run(1, 600);

        assertThat(webhook.events()).containsExactly("approval-needed");
        assertThat(shop.world.repository().getStatus().notifications).isNull();
    }

    @Test
    void a_refused_message_does_not_block_the_others() {
        create("a", Phase.AwaitingApproval, "approvers");
        shop.run(1);
        create("b", Phase.AwaitingApproval, "approvers");
        webhook.status = body -> body.toString().contains("agents/a") ? 400 : 200;
        shop.run(10, 10);

        assertThat(item(0).path("change").asText()).isEqualTo("agents/b");
    }

    @Test
    void a_message_is_not_repeated_while_it_cannot_be_recorded() {
        create("one", Phase.AwaitingApproval, "approvers");
        shop.world.kube.whenFailing(request -> request.startsWith("PUT") ? 503 : 0);
        shop.run(10, 60, 60);
        shop.world.kube.whenFailing(request -> 0);
        shop.run();
        shop.restart();
        shop.run(60);

        assertThat(webhook.attempts).hasValue(1);
    }

    @Test
    void drift_is_sent_again_only_when_it_differs_or_comes_back() {
        drift(DriftResult.Drifted, "aws_vpc.main");
        shop.run(10);
        drift(DriftResult.Failed, "aws_vpc.main");
        shop.run(60);
        drift(DriftResult.Drifted, "aws_vpc.main");
        shop.restart();
        shop.run(60);
        assertThat(webhook.events()).containsExactly("drift");
        drift(DriftResult.Drifted, "aws_vpc.main", "aws_subnet.a");
        shop.run(10);
        drift(DriftResult.Clean);
        shop.run(60);
        drift(DriftResult.Drifted, "aws_vpc.main", "aws_subnet.a");
        shop.run(10);

        assertThat(webhook.events()).containsExactly("drift", "drift", "drift");
        assertThat(item(2).path("detail").asText())
                .isEqualTo("2 resources differ from the configuration: aws_vpc.main, aws_subnet.a");
    }

    @Test
    void a_failed_drill_is_sent_once_and_one_that_could_not_run_only_if_that_lasts() {
        drill("Unknown");
        shop.run(600);
        drill("True");
        shop.run(600);
        assertThat(webhook.attempts).hasValue(0);
        drill("False");
        shop.run(10);
        shop.restart();
        shop.run(600);

        assertThat(webhook.events()).containsExactly("drill-failed");
    }

    @Test
    void a_lost_backend_is_sent_at_once_and_an_outage_only_if_it_lasts() {
        backend("Unavailable");
        shop.run(600);
        assertThat(webhook.attempts).hasValue(0);
        backend("LockLost");
        shop.run(10);
        assertThat(webhook.events()).containsExactly("backend-held");
        shop.restart();
        shop.run(600);
        assertThat(webhook.events()).hasSize(1);
        backend("ForeignWrite");
        shop.run(600);

        assertThat(webhook.events()).containsExactly("backend-held", "backend-held");
    }

    private void backend(String reason) {
        editStack(
                status -> status.conditions = List.of(new ChangeConditions.Said("BackendKept", "False", reason, "held")
                        .after(List.of(), null, shop.world.now)));
    }

    private JsonNode item(int message) {
        return webhook.accepted.get(message).path("items").get(0);
    }

    private static void fail(ChangeStatus status) {
        status.phase = Phase.Failed;
        status.nextActor = "nobody";
        status.approval = new ApprovalStatus();
        status.outcome = new OutcomeStatus();
        status.outcome.message = "access denied for " + KEY;
    }

    private void create(String name, Phase phase, String nextActor) {
        client.resource(change(name, phase, nextActor)).create();
    }

    private void member(String stack, Phase phase, String nextActor) {
        InfrastructureChange change = change(stack, phase, nextActor);
        change.getMetadata().setLabels(Map.of(ChangeGroup.LABEL, "infra-7"));
        change.getSpec().stacks = List.of(stack);
        change.getSpec().source.pullRequest = new PullRequestSource();
        change.getSpec().source.pullRequest.number = 1L;
        change.getSpec().source.pullRequest.sequence = 1;
        change.getSpec().source.pullRequest.stacks = List.of("dev", "prod");
        client.resource(change).create();
    }

    private static InfrastructureChange change(String name, Phase phase, String nextActor) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName(name);
        change.setSpec(new ChangeSpec());
        change.getSpec().title = "A title";
        change.getSpec().stacks = List.of(Shop.STACK);
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = phase;
        change.getStatus().nextActor = nextActor;
        change.getStatus().round = 1;
        change.getStatus().approvals = "0/1";
        return change;
    }

    private void edit(String name, Consumer<ChangeStatus> edit) {
        InfrastructureChange change = shop.world.changes().find("agents", name).orElseThrow();
        edit.accept(change.getStatus());
        client.resource(change).updateStatus();
    }

    private void drift(DriftResult result, String... addresses) {
        editStack(status -> {
            status.drift = new DriftStatus();
            status.drift.result = result;
            status.drift.report = new DriftReport();
            status.drift.report.checkedAt = shop.world.now.toString();
            status.drift.report.total = addresses.length;
            status.drift.report.resources = Stream.of(addresses)
                    .map(address -> {
                        DriftedResource resource = new DriftedResource();
                        resource.address = address;
                        return resource;
                    })
                    .toList();
        });
    }

    private void drill(String passed) {
        editStack(status -> status.conditions =
                List.of(new ChangeConditions.Said(CopyHealth.DRILL, passed, "Reason", "the copy is damaged")
                        .after(List.of(), null, shop.world.now)));
    }

    private void editStack(Consumer<SettingsStatus> edit) {
        InfrastructureStack stack =
                client.resources(InfrastructureStack.class).withName(Shop.STACK).get();
        if (stack.getStatus() == null) {
            stack.setStatus(new SettingsStatus());
        }
        edit.accept(stack.getStatus());
        client.resource(stack).updateStatus();
    }

    @Test
    void an_auto_approval_rule_is_sent_once_before_its_end_and_once_after_it_for_all_its_stacks() {
        Instant end = Instant.parse("2026-11-25T00:00:00Z");
        ChangePolicy policy = shop.world.shop.standing(2, end.toString(), 50);
        shop.world.git.append(shop.world.shop.settings(policy, "ada", "ben"));
        client.resource(policy).update();
        InfrastructureStack other = shop.world.shop.stack(1);
        other.getMetadata().setName("other");
        shop.world.install(other);

        for (Instant now : List.of(Shop.NOW, end.minusSeconds(3600), end)) {
            shop.world.now = now;
            new SettingsReporter(client, Lister.uncached(client), shop.world.ports()).report();
            shop.restart();
            shop.run(10, 600);
        }

        assertThat(webhook.events()).containsExactly("auto-approval-ending", "auto-approval-ending");
        assertThat(item(0).path("detail").asText())
                .contains("ChangePolicy default", "small-things ends at " + end, "later `until`");
        assertThat(item(1).path("detail").asText()).contains("covers no more plans");
    }
}
