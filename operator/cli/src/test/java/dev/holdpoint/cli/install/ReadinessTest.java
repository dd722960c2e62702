package dev.holdpoint.cli.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeAuditStatus;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.StackState;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.cli.doctor.DoctorReport;
import dev.holdpoint.cli.doctor.ForgeFindings;
import dev.holdpoint.cli.doctor.SettingsFindings;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.cli.route.ClusterSettings;
import dev.holdpoint.controller.settings.SettingsReporter;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.ForgeAudit.Account;
import dev.holdpoint.ports.forge.ForgeAudit.Problem;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.run.SecretStore;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.settings.ForgeAuditor;
import dev.holdpoint.settings.audit.LedgerProof;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code install} and {@code doctor} read the statuses that the roles really write. */
@Tag("slow")
@Tag("release")
final class ReadinessTest {
    private ShopWorld world;
    private KubernetesClient client;
    private Readiness ready;

    @BeforeEach
    void open(@TempDir Path folder) {
        world = new ShopWorld(folder);
        client = world.kube.client();
        ready = new Readiness(client);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private FolderSettings folder() {
        return new FolderSettings(new ClusterSettings(client)
                .all().values().stream()
                        .map(it -> new FolderSettings.Document(Path.of("settings.yaml"), it))
                        .toList());
    }

    private void report() {
        new SettingsReporter(client, Lister.uncached(client), world.ports()).report();
    }

    private static void assertStops(Optional<Obstacle> obstacle, String why, String remedy) {
        assertThat(obstacle.orElseThrow().why()).contains(why);
        assertThat(obstacle.orElseThrow().remedy()).contains(remedy);
        assertThat(obstacle.orElseThrow().grace()).isLessThan(Duration.ofMinutes(1));
    }

    private static void assertWaits(Optional<Obstacle> obstacle, String why) {
        assertThat(obstacle.orElseThrow().why()).contains(why);
        assertThat(obstacle.orElseThrow().grace()).isGreaterThan(Duration.ofDays(1));
    }

    @Test
    void settings_without_any_stack_become_ready() {
        client.resource(world.shop.stack(1)).delete();
        world.install(world.shop.signed(world.shop.guard(1, "aws_db_instance.main"), "ada", "ben"));
        assertWaits(ready.inForce(folder()), "has not checked it yet");
        report();

        assertThat(ready.inForce(folder())).isEmpty();
        assertThat(new ClusterSettings(client).inForce()).hasSize(4);
        assertThat(SettingsFindings.of(client))
                .contains(Finding.well("ChangePolicy default is not used by any stack"))
                .anyMatch(it -> it.beforeProduction() && it.what().contains("protects nothing"));
    }

    @Test
    void a_missing_signature_stops_the_installation_only_if_a_stack_uses_the_policy() {
        ChangePolicy spare = world.shop.policy(1);
        spare.getMetadata().setName("spare");
        world.install(world.shop.signed(spare, "ada"));
        report();
        assertThat(ready.inForce(folder())).isEmpty();
        assertThat(SettingsFindings.of(client))
                .allMatch(Finding::well)
                .anyMatch(it -> it.what().contains("1 more signature"));

        client.resource(world.shop.signed(world.shop.policy(2), "ada")).update();
        report();
        assertStops(ready.accepted(folder()), "1 more signature is needed", "settings sign");
    }

    @Test
    void a_stack_whose_policy_does_not_exist_is_bad_input() {
        client.resource(world.shop.policy(1)).delete();

        assertThatThrownBy(() -> new ClusterSettings(client).requireReferences(folder()))
                .hasMessageContaining("shop-prod names ChangePolicy default");
        assertThat(SettingsFindings.of(client))
                .anyMatch(it -> !it.well() && it.what().endsWith("ChangePolicy default, which does not exist"));
    }

    @Test
    void a_new_stack_waits_for_its_state_object() {
        client.resources(StackState.class)
                .inNamespace(Namespaces.STATE)
                .withName(Shop.STACK)
                .delete();
        report();

        assertWaits(ready.accepted(folder()), "no StackState yet");
    }

    @Test
    void settings_are_accepted_while_the_canary_blocks_applies() {
        world.saysOfRules("D2 is off");
        report();

        assertThat(ready.accepted(folder())).isEmpty();
        assertStops(ready.inForce(folder()), "D2 is off", "correct the cause");
    }

    private ForgeReadiness forge() {
        ChangeRepository next = world.shop.repository(2, "attestor");
        next.getSpec().forge = new ForgeSpec();
        next.getSpec().forge.type = ForgeType.Gitea;
        next.setMetadata(world.repository().getMetadata());
        client.resource(world.shop.signed(next, "ada", "ben")).update();
        return new ForgeReadiness(client, folder(), world.ports().clock());
    }

    private ForgeAuditor auditor(Ports ports, Supplier<List<Problem>> problems, Account... accounts) {
        return new ForgeAuditor(
                client,
                Lister.uncached(client),
                ports,
                List.of(accounts),
                (repository, any) -> (account, base, spec, style) -> problems.get());
    }

    private Ports withLedger(Supplier<History> read) {
        Ports ports = world.ports();
        Function<ChangeRepository, LedgerReader> ledgers = repository -> known -> read.get();
        return new Ports(
                ports.settings(),
                ports.settingsVerifier(),
                ports.repositories(),
                ledgers,
                ports.plans(),
                ports.grants(),
                ports.runs(),
                ports.stateStore(),
                ports.rounds(),
                ports.clock(),
                ports.steady(),
                ports.admissionHealth(),
                SecretStore.NONE,
                Optional.empty());
    }

    @Test
    void a_refused_token_of_either_role_stops_the_installation() {
        ForgeReadiness forge = forge();
        Ports refused = withLedger(() -> {
            throw new Stalled("HTTP 401");
        });
        new SettingsReporter(client, Lister.uncached(client), refused).report();
        auditor(refused, List::of, Account.ATTESTOR).run();

        assertStops(ready.accepted(folder()), "HTTP 401", "operator-git");
        assertStops(forge.obstacle(), "attestor account: not checked: HTTP 401", "attestor-git");
    }

    @Test
    void a_second_run_waits_for_a_new_check_and_accepts_a_missing_protection() {
        ForgeReadiness forge = forge();
        List<Problem> problems = new ArrayList<>(List.of(
                new Problem(true, "cannot push", "grant it"), Problem.unsafe(true, "not protected", "protect it")));
        ForgeAuditor auditor = auditor(world.ports(), () -> problems, Account.values());
        auditor.run();
        assertStops(forge.obstacle(), "cannot push", "grant it");

        problems.removeFirst();
        forge.repeatFailedChecks();
        assertThat(world.repository().getMetadata().getAnnotations()).containsKey(ForgeAuditStatus.REQUEST);
        assertWaits(forge.obstacle(), "not checked yet");
        world.now = world.now.plusSeconds(30);
        auditor.run();
        assertThat(forge.obstacle()).isEmpty();

        List<Finding> findings = ForgeFindings.of(world.repository(), world.now);
        assertThat(new DoctorReport(findings, false).passes()).isTrue();
        assertThat(new DoctorReport(findings, false).sections())
                .containsSubsequence("Before production:\ntodo ", "→ protect it", "Nothing is broken.");
        assertThat(new DoctorReport(findings, true).passes()).isFalse();
    }

    @Test
    void the_forge_is_checked_again_as_soon_as_the_ledger_exists() {
        ForgeReadiness forge = forge();
        AtomicBoolean open = new AtomicBoolean();
        Ports ports = withLedger(() -> open.get()
                ? world.ports().ledgers().apply(world.repository()).read(Optional.empty())
                : LedgerProof.nothing().history());
        ForgeAuditor auditor = auditor(
                ports,
                () -> open.get() ? List.of() : List.of(new Problem(true, "no branch", "wait")),
                Account.values());
        auditor.run();
        assertStops(forge.obstacle(), "no branch", "wait");

        open.set(true);
        auditor.run();
        assertThat(forge.obstacle()).isEmpty();
    }

    @Test
    void doctor_says_what_the_next_edition_would_change_until_the_policy_states_one() {
        assertThat(SettingsFindings.of(client))
                .anyMatch(it -> it.well() && it.what().contains("Edition 2 would let people approve large reverts"));

        ChangePolicy policy = world.shop.policy(2);
        policy.getSpec().maintenance = false;
        client.resource(policy).update();
        assertThat(SettingsFindings.of(client))
                .anyMatch(it -> it.what().contains("Edition 2 would plan an expired round again"));

        policy.getSpec().edition = 1;
        client.resource(policy).update();
        assertThat(SettingsFindings.of(client)).noneMatch(it -> it.what().contains("Edition 2"));

        policy.getSpec().edition = 2;
        client.resource(policy).update();
        assertThat(SettingsFindings.of(client))
                .filteredOn(it -> it.what().contains("has edition 2. Edition 3 would take newly listed types"))
                .singleElement()
                .matches(it -> it.well() && it.remedy().isEmpty());

        policy.getSpec().edition = 3;
        client.resource(policy).update();
        assertThat(SettingsFindings.of(client)).noneMatch(it -> it.what().contains("Edition"));
    }

    @Test
    void doctor_warns_of_an_auto_approval_rule_that_ends_soon() {
        ChangePolicy policy = world.shop.standing(2, "2026-11-25T00:00:00Z", 50);
        world.git.append(world.shop.settings(policy, "ada", "ben"));
        client.resource(policy).update();
        report();

        assertThat(SettingsFindings.of(client))
                .anyMatch(it -> it.well()
                        && it.what().endsWith("small-things ends at 2026-11-25T00:00:00Z, or after 50 more plans"));
    }
}
