package dev.holdpoint.controller.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.canary.CanaryMessages;
import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.GuardStatus;
import dev.holdpoint.api.HoldsKind;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.OwnRule;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.WindowSpec;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.ledger.GitLedgerReader;
import dev.holdpoint.ports.AdmissionHealth;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.run.SecretStore;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.Condition;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every settings object says whether it is in force; if not, whose signature is missing. */
@Tag("slow")
@Tag("release")
class SettingsReporterTest {
    @TempDir
    private Path folder;

    private ShopWorld world;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void report() {
        new SettingsReporter(world.kube.client(), Lister.uncached(world.kube.client()), world.ports()).report();
    }

    private SettingsStatus stack() {
        return world.ports().settings().stack(Shop.STACK).orElseThrow().getStatus();
    }

    private SettingsStatus policy() {
        return world.ports().settings().policy("default").orElseThrow().getStatus();
    }

    @Test
    void what_enough_people_signed_says_the_version_that_is_in_force() {
        report();

        InfrastructureStack stack = world.ports().settings().stack(Shop.STACK).orElseThrow();
        assertThat(stack.getStatus().inForce).isEqualTo(1);
        assertThat(stack.getStatus().message).isEqualTo("in force");
        assertThat(policy().inForce).isEqualTo(1);
        assertThat(world.repository().getStatus().inForce).isEqualTo(1);
        assertThat(roster().getStatus().message).startsWith("in force; ").contains("no key lives on a FIDO2 device");
    }

    @Test
    void a_roster_without_keys_on_devices_says_by_a_condition_that_humans_are_unproven() {
        report();
        Condition first = condition(roster().getStatus(), "HumansUnproven");
        assertThat(first.getStatus()).isEqualTo("True");
        assertThat(first.getMessage()).contains("FIDO2");

        String version = roster().getMetadata().getResourceVersion();
        report();
        assertThat(roster().getMetadata().getResourceVersion()).isEqualTo(version);
    }

    private static Condition condition(SettingsStatus status, String type) {
        return status.conditions.stream()
                .filter(it -> it.getType().equals(type))
                .findFirst()
                .orElseThrow();
    }

    /** GitOps tools read conditions after kstatus: what is not in force must not look healthy to them. */
    @Test
    void what_is_not_in_force_is_not_ready_and_says_so_by_conditions() {
        report();
        assertThat(condition(policy(), "Ready").getStatus()).isEqualTo("True");
        assertThat(condition(policy(), "Stalled").getStatus()).isEqualTo("False");

        replace(world.shop.signed(world.shop.policy(2), "ada"));
        world.install(world.shop.guard(1, "aws_db_instance.main"));
        report();

        assertThat(condition(policy(), "Ready").getStatus()).isEqualTo("False");
        assertThat(condition(policy(), "Stalled").getStatus()).isEqualTo("True");
        assertThat(condition(policy(), "Stalled").getMessage()).contains("1 more signature is needed");
        GuardStatus guard =
                world.ports().settings().guards(Shop.STACK).getFirst().getStatus();
        assertThat(condition(guard, "Ready").getStatus()).isEqualTo("False");
    }

    private ApproverRoster roster() {
        return world.ports().settings().rosters().getFirst();
    }

    @Test
    void an_edit_that_one_of_two_signed_says_who_else_can_and_which_version_still_counts() {
        ChangePolicy edited = world.shop.policy(2);
        edited.getSpec().roundHours = 48;
        replace(world.shop.signed(edited, "ada"));
        report();

        assertThat(policy().inForce).isEqualTo(1);
        assertThat(policy().message).startsWith("not in force: ").contains("1 more signature is needed, by any of ben");
    }

    /** The API server does not compile the rules of others, and knows time zones that Java does not. */
    @Test
    void a_signed_policy_that_cannot_be_read_says_at_once_that_nothing_passes_and_so_does_its_stack() {
        OwnRule rule = new OwnRule();
        rule.name = "no-public-buckets";
        rule.when = "resource.tipe == 'aws_s3_bucket' &&";
        rule.message = "x";
        ChangePolicy misspelt = world.shop.policy(2);
        misspelt.getSpec().rules = List.of(rule);
        WindowSpec window = new WindowSpec();
        window.from = "09:00";
        window.until = "16:00";
        window.zone = "Local";
        ChangePolicy elsewhere = world.shop.policy(3);
        elsewhere.getSpec().windows = List.of(window);
        mustBeUnreadable(misspelt, "its rule no-public-buckets cannot be read");
        mustBeUnreadable(elsewhere, "its windows or freezes cannot be read");

        replace(world.shop.signed(world.shop.policy(4), "ada", "ben"));
        report();
        assertThat(policy().message).isEqualTo("in force");
        assertThat(stack().message).isEqualTo("in force");
    }

    private void mustBeUnreadable(ChangePolicy policy, String why) {
        replace(world.shop.signed(policy, "ada", "ben"));
        report();
        assertThat(policy().message).startsWith("nothing passes: " + why);
        assertThat(policy().inForce).isEqualTo(policy.getSpec().version);
        assertThat(condition(policy(), "Ready").getStatus()).isEqualTo("False");
        assertThat(stack().message).startsWith("nothing is applied: ChangePolicy default: " + why);
    }

    private void replace(ChangePolicy policy) {
        world.kube.client().resource(policy).update();
    }

    @Test
    void a_guard_that_nobody_signed_never_was_in_force() {
        world.install(world.shop.guard(1, "aws_db_instance.main"));
        report();

        DeletionGuard guard = world.ports().settings().guards(Shop.STACK).getFirst();
        assertThat(guard.getStatus().inForce).isNull();
        assertThat(guard.getStatus().message).startsWith("not in force: 2 more signatures are needed");
    }

    @Test
    void under_a_roster_that_is_not_in_force_the_roster_says_so() {
        ApproverRoster edited = world.shop.roster(2);
        edited.getSpec().agents = List.of();
        world.kube.client().resource(world.shop.signed(edited, "mallory")).update();
        report();

        assertThat(roster().getStatus().inForce).isEqualTo(1);
        assertThat(roster().getStatus().message).contains("not in force").contains("ada");
    }

    @Test
    void a_new_repository_whose_ledger_knows_no_roster_yet_takes_nothing_from_it() {
        Ports ports = world.ports();
        world.git.append(world.shop.settings(world.shop.roster(2), "ada", "ben"));
        ApproverRoster next = world.shop.signed(world.shop.roster(2), "ada", "ben");
        world.kube.client().resource(next).update();
        try (JGitRepository second = world.git.second()) {
            GitLedgerReader empty = new GitLedgerReader(second, world.shop.root());
            for (String name : List.of("later", "newer")) {
                ChangeRepository added = world.shop.repository(1, "attestor");
                added.getMetadata().setName(name);
                world.install(world.shop.signed(added, "ada", "ben"));
            }
            report(repository -> switch (repository.getMetadata().getName()) {
                case "infra" -> ports.ledgers().apply(repository);
                case "newer" -> throw new Unavailable("it is away");
                default -> empty;
            });
        }

        assertThat(roster().getStatus().inForce).isEqualTo(2);
        assertThat(policy().inForce).isEqualTo(1);
    }

    @Test
    void a_repository_says_when_an_administrator_must_make_it_readable_but_not_during_an_outage() {
        report();
        report(repository -> {
            throw new Unavailable("no answer");
        });
        assertThat(world.repository().getStatus().message).isEqualTo("in force");

        report(repository -> {
            throw new Stalled("no credentials");
        });
        assertThat(world.repository().getStatus().message).isEqualTo("cannot be read: no credentials");
        assertThat(world.repository().getStatus().inForce).isEqualTo(1);
        assertThat(condition(world.repository().getStatus(), "Ready").getStatus())
                .isEqualTo("False");

        report();
        assertThat(world.repository().getStatus().message).isEqualTo("in force");
    }

    private void report(Function<ChangeRepository, LedgerReader> ledgers) {
        Ports ports = world.ports();
        new SettingsReporter(
                        world.kube.client(),
                        Lister.uncached(world.kube.client()),
                        new Ports(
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
                                Optional.empty()))
                .report();
    }

    @Test
    void an_old_roster_that_is_put_back_is_in_force_nowhere_and_a_repository_without_a_ledger_says_why() {
        world.git.append(world.shop.settings(world.shop.roster(2), "ada", "ben"));
        ChangeRepository added = world.shop.repository(1, "attestor");
        added.getMetadata().setName("later");
        world.install(world.shop.signed(added, "ada", "ben"));
        try (JGitRepository second = world.git.second()) {
            GitLedgerReader empty = new GitLedgerReader(second, world.shop.root());
            Ports ports = world.ports();
            report(repository -> repository.getMetadata().getName().equals("infra")
                    ? ports.ledgers().apply(repository)
                    : empty);
        }

        assertThat(roster().getStatus().inForce).isEqualTo(2);
        assertThat(roster().getStatus().message).contains("version 1 is older than version 2");
        SettingsStatus later =
                world.ports().settings().repository("later").orElseThrow().getStatus();
        assertThat(later.inForce).isNull();
        assertThat(later.message)
                .startsWith("its ledger is not opened")
                .contains("version 1 is older than version 2", "apply version 2 again");
    }

    /** The ledger that knew better is away; what the status said of it stays. */
    @Test
    void a_version_that_was_in_force_is_not_forgotten_with_its_ledger() {
        ApproverRoster seen = roster();
        seen.setStatus(new SettingsStatus());
        seen.getStatus().inForce = 2L;
        world.kube.client().resource(seen).updateStatus();
        report();

        assertThat(roster().getStatus().inForce).isEqualTo(2);
        assertThat(roster().getStatus().message).contains("version 1 is older than version 2");
    }

    @Test
    void what_is_said_already_is_not_written_again() {
        report();
        world.kube.writes();
        report();

        assertThat(world.kube.writes()).isEmpty();
    }

    /** Somebody else's rule denies it, or it was deleted a moment ago. */
    @Test
    void one_object_whose_status_cannot_be_written_hides_no_other() {
        world.kube.whenFailing(request -> request.endsWith("/changerepositories/infra/status") ? 403 : 0);
        report();

        assertThat(world.repository().getStatus()).isNull();
        assertThat(stack().message).isEqualTo("in force");
        assertThat(policy().message).isEqualTo("in force");
        assertThat(roster().getStatus().message).startsWith("in force");
    }

    @Test
    void no_stack_is_ready_while_a_rule_of_the_api_server_is_off() {
        world.saysOfRules("rule D2 did not deny");
        report(world.ports().ledgers());
        assertThat(stack().message).contains("nothing is applied", "rule D2 did not deny");
        assertThat(stack().conditions)
                .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("False"));
        assertThat(policy().message).isEqualTo("in force");

        world.saysOfRules();
        report(world.ports().ledgers());
        assertThat(stack().message).isEqualTo("in force");
    }

    /** Whoever looks at a stack must see it although nobody can say whether its settings are signed. */
    @Test
    void nor_while_git_is_away_besides() {
        report();
        world.saysOfRules("rule D2 did not deny");
        report(repository -> {
            throw new Unavailable("it is away");
        });
        assertThat(stack().message).contains("nothing is applied", "rule D2 did not deny");
        assertThat(condition(stack(), "Ready").getStatus()).isEqualTo("False");
        assertThat(stack().inForce).isEqualTo(1);
    }

    @Test
    void no_stack_is_ready_on_a_release_that_nobody_signed_for() {
        world.saysInstalled(new AdmissionHealth.Installed("another@sha256:1", Shop.RELEASE.rules()));
        report();
        assertThat(stack().message)
                .contains("nothing is applied", "another@sha256:1", "docs/security/release-pinning.md");
        assertThat(condition(stack(), "Ready").getStatus()).isEqualTo("False");

        world.saysInstalled(Shop.RELEASE);
        report();
        assertThat(stack().message).isEqualTo("in force");
    }

    @Test
    void a_stack_shows_the_mode_of_cluster_hardening() {
        for (Hardening mode : List.of(Hardening.Audit, Hardening.Enforce)) {
            world.says(new CanaryMessages(List.of(), Optional.empty(), Shop.RELEASE, mode));
            report();
            assertThat(condition(stack(), "ClusterHardening").getReason()).isEqualTo(mode.name());
            assertThat(condition(stack(), "ClusterHardening").getStatus())
                    .isEqualTo(mode == Hardening.Enforce ? "True" : "False");
            assertThat(condition(stack(), "Ready").getStatus()).isEqualTo("True");
        }
    }

    @Test
    void a_stack_says_who_reads_past_every_gate() {
        report();
        assertThat(condition(stack(), "CustodyReadable").getStatus()).isEqualTo("Unknown");
        for (String who : List.of("", "states and plans: user mallory")) {
            world.says(new CanaryMessages(List.of(), Optional.of(who), Shop.RELEASE));
            report();
            assertThat(condition(stack(), "CustodyReadable").getStatus()).isEqualTo(who.isEmpty() ? "False" : "True");
            assertThat(condition(stack(), "CustodyReadable").getMessage()).isEqualTo(who);
        }
    }

    @Test
    void a_guard_says_how_much_it_protects_and_what_it_names_in_vain() {
        world.stored("""
                {"version": 4, "terraform_version": "1.11.4", "serial": 1, "lineage": "l", "outputs": {}, "resources": [
                 {"mode": "managed", "type": "aws_db_instance", "name": "main", "provider": "p",
                  "instances": [{"index_key": 0, "attributes": {}}, {"index_key": 1, "attributes": {}}]},
                 {"mode": "managed", "type": "aws_s3_bucket", "name": "logs", "provider": "p",
                  "instances": [{"attributes": {}}]}]}""");
        world.install(world.shop.guard(1, "aws_db_instance.main", "aws_db_instance.mian"));
        report();
        GuardStatus guard =
                world.ports().settings().guards(Shop.STACK).getFirst().getStatus();
        assertThat(guard.covered).isEqualTo(2);
        assertThat(guard.missing).containsExactly("aws_db_instance.mian");

        DeletionGuard wide = world.shop.guard(1);
        wide.getMetadata().setName("shop-kinds");
        wide.getSpec().addresses = null;
        wide.getSpec().types = List.of("aws_s3_*", "aws_kms_key");
        wide.getSpec().holds = List.of(HoldsKind.Keys);
        world.install(wide);
        report();
        assertThat(world.ports().settings().guards(Shop.STACK))
                .filteredOn(one -> one.getMetadata().getName().equals("shop-kinds"))
                .singleElement()
                .satisfies(one -> {
                    assertThat(one.getStatus().covered).isEqualTo(1);
                    assertThat(one.getStatus().missing).containsExactly("aws_kms_key", "Keys");
                });
    }

    /** A lift counts from the moment in which the ledger has it; one that names nothing is a typing error. */
    @Test
    void a_guard_says_for_what_it_is_lifted() {
        world.stored("""
                {"version": 4, "terraform_version": "1.11.4", "serial": 1, "lineage": "l", "outputs": {}, "resources": [
                 {"mode": "managed", "type": "aws_db_instance", "name": "main", "provider": "p",
                  "instances": [{"attributes": {}}]}]}""");
        DeletionGuard guard = world.shop.guard(1, "aws_db_instance.main");
        guard.getSpec().lifts = List.of(lift("aws_db_instance.main"), lift("aws_db_instance.mian"));
        world.install(world.shop.signed(guard, "ada", "ben"));
        report();
        assertThat(guard().lifted).isEmpty();

        world.git.append(world.shop.settings(guard, "ada", "ben"));
        report();
        assertThat(guard().lifted).containsExactly("aws_db_instance.main");
        assertThat(guard().covered).isEqualTo(1);
        assertThat(guard().missing).containsExactly("aws_db_instance.mian");
    }

    private static GuardLift lift(String address) {
        GuardLift lift = new GuardLift();
        lift.address = address;
        lift.until = Shop.NOW.plusSeconds(3600).truncatedTo(ChronoUnit.SECONDS).toString();
        return lift;
    }

    private GuardStatus guard() {
        return world.ports().settings().guards(Shop.STACK).getFirst().getStatus();
    }
}
