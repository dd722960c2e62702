package dev.holdpoint.app.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.ports.Telemetry;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.reconcile.Alarms;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real roles work on a change, and the scrape says what happened. */
@Tag("slow")
@Tag("release")
class RoleMetricsTest {
    private final RoleMetrics metrics = new RoleMetrics("operator");

    @TempDir
    private Path folder;

    @AfterEach
    void uninstall() {
        Telemetry.install(new Telemetry() {});
    }

    /** The samples of one metric as {@code labels value}, without the label role. */
    private List<String> samples(String name) {
        return metrics.scrape()
                .lines()
                .filter(line -> line.startsWith(name + "{"))
                .map(line -> line.substring(name.length()).replaceAll(",role=\"operator\"|role=\"operator\",?|\"", ""))
                .toList();
    }

    private List<String> counted(String name) {
        return samples(name).stream()
                .filter(line -> !line.matches(".* 0(\\.0)?"))
                .toList();
    }

    @Test
    void an_approval_counts_once_with_its_tier_and_its_wait() {
        try (ShopWorld world = new ShopWorld(folder)) {
            ShopAtWork shop = new ShopAtWork(world);
            shop.publish();
            shop.control();
            assertThat(samples("holdpoint_time_to_preview_seconds_count")).containsExactly("{} 1");
            assertThat(counted("holdpoint_approvals_total")).isEmpty();

            shop.vote("ada", 1, "approve");
            ShopAtWork later = new ShopAtWork(world, Shop.NOW.plusSeconds(40));
            later.attest();
            later.render(any -> new RunApi.Delivery.Rendered(ShopAtWork.RENDERED));
            later.attest();
            assertThat(counted("holdpoint_approvals_total"))
                    .containsExactly("{approver=people,tier=" + shop.change().getStatus().tier + "} 1.0");
            assertThat(counted("holdpoint_time_to_decision_seconds_sum")).containsExactly("{decision=approved} 40.0");
            assertThat(counted("holdpoint_step_duration_seconds_sum")).containsExactly("{step=approve} 40.0");
            assertThat(counted("holdpoint_step_duration_seconds_count"))
                    .containsExactlyInAnyOrder(
                            "{step=plan} 1", "{step=review} 1", "{step=publish} 1", "{step=approve} 1");
        }
    }

    @Test
    void a_rejection_and_the_withdrawal_after_it_count_once_each() {
        try (ShopWorld world = new ShopWorld(folder)) {
            ShopAtWork shop = new ShopAtWork(world);
            shop.publish();
            shop.vote("ada", 1, "reject");
            shop.attest();
            shop.withdraw();
            for (int i = 0; i < 3; i++) {
                shop.control();
                shop.attest();
            }

            assertThat(counted("holdpoint_time_to_decision_seconds_count")).containsExactly("{decision=rejected} 1");
            assertThat(counted("holdpoint_changes_ended_total")).containsExactly("{phase=Withdrawn} 1.0");
            assertThat(counted("holdpoint_approvals_total")).isEmpty();
        }
    }

    @Test
    void a_refusal_counts_once_per_rule_however_many_findings_it_has() {
        try (ShopWorld world = new ShopWorld(folder)) {
            Processes.must(world.clone, "sh", "-ec", "printf 'data \"external\" \"%s\" {}\\n' a b >shop/more.tf");
            world.commit("claude@agents.shop.example", "More");
            Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:refs/heads/agents/more-memory");
            world.pushed("refs/heads/agents/more-memory", Phase.Pending);
            ShopAtWork shop = new ShopAtWork(world);
            shop.control();
            shop.control();

            List<FindingStatus> findings = shop.change().getStatus().findings;
            List<String> rules = findings.stream().map(it -> it.rule).distinct().toList();
            assertThat(rules).isNotEmpty().hasSizeLessThan(findings.size());
            assertThat(samples("holdpoint_refusals_total"))
                    .containsExactlyInAnyOrderElementsOf(rules.stream()
                            .map(rule -> "{rule=" + rule + "} 1.0")
                            .toList());
            assertThat(counted("holdpoint_time_to_preview_seconds_count"))
                    .as("it had no plan")
                    .isEmpty();
        }
    }

    @Test
    void an_alarm_counts_once_while_it_lasts() {
        try (ShopWorld world = new ShopWorld(folder)) {
            assertThat(samples("holdpoint_alarms_total")).containsExactly("{} 0.0");
            Alarms alarms = new Alarms(world.kube.client(), ShopWorld.CLOCK);
            InfrastructureChange change = world.change(Phase.Pending);
            alarms.raise(change, "the reviews differ");
            alarms.raise(change, "the reviews differ");

            assertThat(samples("holdpoint_alarms_total")).containsExactly("{} 1.0");
        }
    }

    @Test
    void a_standby_exports_no_gauge_that_a_sum_would_count_twice() {
        assertThat(samples("holdpoint_leader")).containsExactly("{} 0.0");
        assertThat(metrics.scrape())
                .doesNotContain("holdpoint_changes{", "holdpoint_changes_stalled", "holdpoint_stack");

        metrics.leading();
        assertThat(samples("holdpoint_leader")).containsExactly("{} 1.0");
    }

    @Test
    void the_gauges_follow_the_caches() {
        List<InfrastructureChange> changes = new ArrayList<>(List.of(
                new InfrastructureChange(),
                change(Phase.Planning, "platform"),
                change(Phase.Planning, "holdpoint"),
                change(Phase.Failed, "platform")));
        StackState shop = new StackState();
        shop.setMetadata(new ObjectMetaBuilder().withName("shop").build());
        shop.setStatus(new StackStateStatus());
        shop.getStatus().lock = new LockStatus();
        shop.getStatus().lock.since = Instant.now().minusSeconds(1000).toString();
        shop.getStatus().unmerged = 3L;
        metrics.inventory(() -> changes, () -> List.of(shop, new StackState()));

        assertThat(counted("holdpoint_changes"))
                .containsExactly("{phase=Failed} 1.0", "{phase=Pending} 1.0", "{phase=Planning} 2.0");
        assertThat(samples("holdpoint_changes_stalled")).containsExactly("{} 1.0");
        assertThat(samples("holdpoint_stacks_locked")).containsExactly("{} 1.0");
        assertThat(samples("holdpoint_stack_lock_age_seconds"))
                .singleElement()
                .asString()
                .matches("\\{stack=shop} 10\\d\\d\\.0");
        assertThat(samples("holdpoint_stack_unmerged")).containsExactly("{stack=shop} 1.0");

        shop.getStatus().lock.since = "not a time";
        assertThat(samples("holdpoint_stacks_locked")).containsExactly("{} 1.0");

        changes.clear();
        shop.setStatus(new StackStateStatus());
        assertThat(samples("holdpoint_changes")).hasSize(Phase.values().length).allMatch(line -> line.endsWith(" 0.0"));
        assertThat(metrics.scrape()).doesNotContain("stack=");
    }

    private static InfrastructureChange change(Phase phase, String nextActor) {
        InfrastructureChange change = new InfrastructureChange();
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = phase;
        change.getStatus().nextActor = nextActor;
        return change;
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /api/v1/namespaces, list",
        "GET, /api/v1/namespaces/default, get",
        "GET, /api/v1/namespaces/default/secrets?limit=500, list",
        "GET, /api/v1/namespaces/default/secrets/one, get",
        "GET, /apis/holdpoint.dev/v1alpha1/infrastructurestacks, list",
        "GET, /apis/holdpoint.dev/v1alpha1/infrastructurestacks/shop, get",
        "GET, /apis/batch/v1/namespaces/api/jobs/v1/status, get",
        "GET, /apis/batch/v1/jobs?resourceVersion=3&watch=true, watch",
        "POST, /api/v1/namespaces/default/events, create",
        "PUT, /apis/batch/v1/namespaces/a/jobs/b, update",
        "DELETE, /apis/batch/v1/namespaces/a/jobs/b, delete"
    })
    void requests_have_the_verbs_of_kubernetes(String method, String path, String verb) {
        assertThat(ApiRequestMetrics.verb(method, URI.create(path))).isEqualTo(verb);
    }
}
