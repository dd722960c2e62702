package dev.holdpoint.controller.drift;

import static dev.holdpoint.reconcile.DriftShop.entry;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.DriftCause;
import dev.holdpoint.api.DriftResult;
import dev.holdpoint.api.DriftStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Permission;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.controller.settings.SettingsReporter;
import dev.holdpoint.core.backend.BackendMode;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.BackendRecorded;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.DriftShop;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.review.text.DriftText;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.Condition;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("release")
final class DriftDetectorTest {
    private static final String SECRET = "correct-horse-battery";
    private static final String STATE = """
            {"version": 4, "serial": 1, "lineage": "11111111-2222-3333-4444-555555555555", "resources": [],
             "outputs": {"password": {"value": "%s", "type": "string", "sensitive": true}}}
            """.formatted(SECRET);

    private ShopWorld world;
    private BaseBranchShop base;
    private DriftShop shop;

    @BeforeEach
    void open(@TempDir Path folder) {
        GitShop git = new GitShop(folder);
        git.shop.adjust = DriftShop::hourly;
        world = new ShopWorld(git);
        base = new BaseBranchShop(world, new ShopAtWork(world));
        shop = new DriftShop(world, Forges.NONE);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void drift_is_reported_and_cleared_and_a_check_leaves_nothing_but_the_status() {
        base.recordApply();
        String refs = world.git.atServer("for-each-ref");
        world.kube.writes();

        shop.finds("web");
        assertThat(shop.condition().getStatus()).isEqualTo("True");
        assertThat(shop.condition().getMessage()).contains("1 resource differs", "aws_instance.web");
        assertThat(world.kube.readable()).doesNotContain("value-before", "value-after");
        assertThat(world.kube.writes()).allMatch(write -> write.endsWith("/infrastructurestacks/shop-prod/status"));
        assertThat(world.git.atServer("for-each-ref")).isEqualTo(refs);
        assertThat(world.runs.started).extracting(RunRequest::kind).containsExactly(RunKind.PLAN, RunKind.RENDER);
        assertThat(world.runs.discarded)
                .containsExactly(world.runs.started.getFirst().change().uid);

        new SettingsReporter(world.kube.client(), Lister.uncached(world.kube.client()), world.ports()).report();
        assertThat(shop.stack().getStatus().conditions)
                .extracting(Condition::getType)
                .contains("Ready", "Drifted");

        shop.restart();
        assertThat(shop.after(ZERO)).isEmpty();
        assertThat(shop.finds().result).isEqualTo(DriftResult.Clean);
        assertThat(shop.condition().getStatus()).isEqualTo("False");

        shop.sign(spec -> spec.drift = null);
        assertThat(shop.after(ofHours(1))).isEmpty();
        assertThat(shop.status()).isNull();
        assertThat(shop.stack().getStatus().conditions)
                .extracting(Condition::getType)
                .contains("Ready")
                .doesNotContain("Drifted");
    }

    @Test
    void only_what_an_apply_would_change_counts_and_computed_keys_are_hidden() {
        base.recordApply();
        shop.sign(spec -> spec.drift.ignore = List.of("aws_instance.noisy*"));

        DriftStatus status = shop.finds(
                List.of(
                        entry("aws_instance.gone", "delete"),
                        entry("aws_instance.tolerated", "update"),
                        entry("local_file.config", "delete")),
                List.of(
                        entry("aws_eip.address[\"from-a-secret\"]", "delete", "create"),
                        entry("aws_instance.gone", "create"),
                        entry("aws_instance.noisy[0]", "update"),
                        entry("aws_instance.tolerated", "no-op"),
                        entry("local_file.config", "create")));

        assertThat(status.report.resources)
                .extracting(it -> it.address, it -> it.cause, it -> it.action)
                .containsExactly(
                        tuple("aws_instance.gone", DriftCause.DeletedOutside, "create"),
                        tuple("aws_eip.address[\"(computed)\"]", DriftCause.Other, "replace"));
        assertThat(new DriftText("shop").drifted(status.report, false))
                .contains("holdpoint propose --reapply --stack shop --expect create=1 --expect replace=1\n");
    }

    @Test
    void after_an_outside_write_the_report_names_it_and_offers_no_reapply() {
        base.recordApply();
        world.git.append(new BackendRecorded(
                Shop.STACK,
                "s3://states/shop",
                List.of(),
                BackendMode.FOREIGN_WRITE,
                Optional.of(Sha256.of(new byte[1]))));

        DriftStatus status = shop.finds("web");

        assertThat(shop.condition().getMessage())
                .contains("is older than the write to the backend", "not taken in yet");
        assertThat(new DriftText("shop").drifted(status.report, false))
                .contains("aws_instance.web", "the write to the backend", "the work of an emergency")
                .doesNotContain("--reapply");
    }

    @Test
    void the_commit_last_applied_is_planned_and_later_commits_are_only_counted() {
        assertThat(shop.after(ZERO)).isEmpty();
        assertThat(shop.condition().getReason()).isEqualTo("NeverApplied");
        String applied = base.recordApply();
        base.push("ben", "shop/main.tf", "locals { unreviewed = 1 }\n");

        DriftStatus status = shop.check(ofHours(1), (kind, given) -> {
            if (kind == RunKind.PLAN) {
                assertThat(new String(given.files().get("shop/main.tf"), StandardCharsets.UTF_8))
                        .isEqualTo("locals {}\n");
            }
            return DriftShop.planning(List.of(), List.of()).apply(kind, given);
        });

        assertThat(status.result).isEqualTo(DriftResult.Clean);
        assertThat(status.report.commit).isEqualTo(applied);
        assertThat(shop.condition().getMessage()).contains("1 unapplied commit ");
    }

    @Test
    void a_failed_check_is_unknown_keeps_the_findings_and_shows_no_secret() {
        base.recordApply();
        world.stored(STATE);
        shop.finds("web");

        DriftStatus failed = shop.check(
                ofHours(1),
                (kind, given) -> new Delivery.Unplanned(
                        List.of(new RunApi.Diagnostic("error", "login with " + SECRET + " was denied", "", 0))));
        assertThat(shop.condition().getStatus()).isEqualTo("Unknown");
        assertThat(shop.condition().getMessage()).contains("was denied").doesNotContain(SECRET);
        assertThat(failed.report.total).isEqualTo(1);

        shop.check(
                ofMinutes(1),
                (kind, given) -> kind == RunKind.PLAN
                        ? new Delivery.Plan(new byte[1], "")
                        : new Delivery.Rendered("{".getBytes(StandardCharsets.UTF_8)));
        assertThat(shop.condition().getMessage()).contains("the plan cannot be read");

        assertThat(shop.after(ofMinutes(4))).hasSize(1);
        world.runs.sights.clear();
        shop.after(ZERO);
        assertThat(shop.condition().getMessage()).contains("its Job was deleted");
        assertThat(shop.status().failures).isEqualTo(3);
    }

    @Test
    void a_provider_that_is_neither_listed_nor_allowed_does_not_run() {
        base.push("ben", "shop/main.tf", "resource \"tls_private_key\" \"a\" {}\n");
        base.recordApply();
        shop.sign(spec -> {
            spec.providerDownloads = new ProviderDownloads();
            spec.capabilities = new CapabilitiesSpec();
            spec.capabilities.newProviders = Permission.Ask;
        });

        assertThat(shop.after(ZERO)).isEmpty();
        assertThat(shop.condition().getMessage()).contains("hashicorp/tls", "Correct the settings");
    }

    @Test
    void an_error_shows_no_part_of_a_secret_document_of_which_the_state_marks_another_part() {
        base.push("ben", "shop/main.tf", """
                variable "wallet" {
                  sensitive = true
                  default   = "{\\"main\\": {\\"login\\": \\"%s\\", \\"seed\\": \\"quince-otter\\"}}"
                }
                """.formatted(SECRET));
        base.recordApply();
        world.stored(STATE);

        shop.check(
                ZERO,
                (kind, given) -> new Delivery.Unplanned(
                        List.of(new RunApi.Diagnostic("error", "quince-otter was denied", "", 0))));
        assertThat(shop.condition().getMessage()).contains("(sensitive) was denied");
    }

    @Test
    void a_check_yields_to_changes_but_not_to_one_that_waits_for_people() {
        base.recordApply();
        RunRequest first = shop.after(ZERO).getFirst();
        Set<String> uid = Set.of(first.change().uid);
        assertThat(shop.controller().reconciler().changes().absent(uid)).isEmpty();

        InfrastructureChange change = world.change(Phase.Planning);
        shop.after(ZERO);
        assertThat(world.runs.discarded).containsExactly(first.change().uid);
        assertThat(shop.controller().desk().assignment(DriftShop.pod(first))).isEmpty();
        assertThat(shop.controller().reconciler().changes().absent(uid)).isEqualTo(uid);
        assertThat(shop.after(ofHours(2))).isEmpty();
        assertThat(shop.stack().getStatus()).isNull();

        change.getStatus().phase = Phase.AwaitingApproval;
        change = world.kube.client().resource(change).updateStatus();
        world.state(state -> state.unmerged = 1L);
        assertThat(shop.after(ZERO)).isEmpty();
        world.state(state -> {});
        shop.finds();

        change.getStatus().phase = Phase.Planning;
        change = world.kube.client().resource(change).updateStatus();
        change.getSpec().stacks = List.of("another");
        world.kube.client().resource(change).update();
        assertThat(shop.after(ofHours(1))).isEmpty();
        assertThat(shop.after(ofMinutes(59))).isEmpty();
        assertThat(shop.after(ofMinutes(2))).hasSize(1);
    }

    @Test
    void a_plan_that_an_apply_overtook_is_not_reported_and_drift_is_checked_again_after_an_apply() {
        base.recordApply();
        shop.finds("web");

        shop.check(ofHours(1), (kind, given) -> {
            if (kind == RunKind.RENDER) {
                world.stored(STATE);
            }
            List<String> halfApplied = List.of(entry("aws_instance.half", "update"));
            return DriftShop.planning(halfApplied, halfApplied).apply(kind, given);
        });
        assertThat(shop.condition().getMessage()).doesNotContain("half");

        assertThat(shop.after(ofSeconds(9))).isEmpty();
        assertThat(shop.check(ofSeconds(1), DriftShop.planning(List.of(), List.of())).order)
                .isEqualTo(1);
    }

    @Test
    void unsigned_settings_start_no_run() {
        base.recordApply();
        InfrastructureStack stack = shop.stack();
        stack.getSpec().drift.interval = "1m";
        world.kube.client().resource(stack).update();

        for (int i = 0; i < 4; i++) {
            assertThat(shop.after(ofSeconds(30))).isEmpty();
        }

        assertThat(shop.condition().getReason()).isEqualTo("CheckFailed");
        assertThat(shop.condition().getMessage()).contains("not in force");
    }
}
