package dev.holdpoint.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.CatalogAddition;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.HoldsKind;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PersonKey;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.TestUser;
import dev.holdpoint.cli.doctor.SettingsFindings;
import dev.holdpoint.cli.init.RosterAddCommand;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.settings.proposal.FieldDifference;
import dev.holdpoint.settings.proposal.RosterKeys;
import dev.holdpoint.settings.proposal.SettingsSet;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings that reach the base branch, with or without a pull request. */
class SettingsDeliveryTest {
    @TempDir
    private Path folder;

    private ShopWorld world;
    private Shop shop;
    private SettingsInGit git;

    @BeforeEach
    void install() {
        GitShop repository = new GitShop(folder);
        repository.shop.adjust = SettingsInGit::optIn;
        world = new ShopWorld(repository);
        shop = world.shop;
        git = new SettingsInGit(world);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void assertInForce(HasMetadata... objects) {
        git.deliver();
        for (HasMetadata object : objects) {
            Optional<HasMetadata> recorded = git.inForce().counterpart(object);
            assertThat(recorded.map(SettingsSet::version))
                    .as("%s; %s", SettingsSet.key(object), git.undelivered())
                    .contains(SettingsSet.version(object));
            assertThat(FieldDifference.of(recorded, object)).isEmpty();
            assertThat(git.inForce().has(world.kube.client().resource(object).get()))
                    .as("in the cluster")
                    .isTrue();
        }
    }

    @Test
    void unsigned_and_invalid_files_change_nothing_and_block_no_other_edit() throws IOException {
        git.merge(shop.stack(2), "ada");
        git.merge("infra.yaml", SettingsInGit.yaml(shop.signed(shop.repository(2, "ben"), "ada", "ben")));
        git.merge("broken.yaml", "kind: [");
        git.merge(
                "empty.yaml",
                "{apiVersion: holdpoint.dev/v1alpha1, kind: InfrastructureStack, metadata: {name: bare}, spec: {version: 1}}");
        git.merge(
                "policy.yaml",
                "\uFEFF"
                        + git.signed(shop.policy(2), "ada", "ben")
                                .replace("metadata:", "metadata:\n  annotations: {planted: 'yes'}")
                                .replace("\n", "\r\n"));

        assertInForce(shop.stack(1), shop.repository(1, "attestor"), shop.policy(2));
        assertThat(world.kube.readable()).doesNotContain("planted");
        assertThat(String.join("\n", git.undelivered()))
                .contains(
                        "broken.yaml",
                        "bare: spec.engine is missing",
                        "only `holdpoint install`",
                        "1 more signature is needed, by ben");
    }

    @Test
    void an_old_signed_version_that_is_merged_again_changes_nothing() throws IOException {
        git.merge(shop.guard(1, "a.b"), "ada", "ben");
        git.deliver();
        git.merge(shop.guard(2, "a.b", "c.d"), "ada", "ben");
        git.deliver();
        git.merge(shop.guard(1, "a.b"), "ada", "ben");
        git.deliver();
        world.now = world.now.plus(Duration.ofDays(2));

        assertInForce(shop.guard(2, "a.b", "c.d"));
    }

    @Test
    void a_narrower_guard_waits_a_day_across_restarts_and_anew_after_a_revert() throws IOException {
        git.merge(shop.guard(1, "a.b", "c.d"), "ada", "ben");
        git.deliver();
        git.merge(shop.guard(2, "a.b"), "ada", "ben");
        git.deliver();
        git.merge(shop.guard(1, "a.b", "c.d"), "ada", "ben");
        git.deliver();
        world.now = world.now.plus(Duration.ofDays(1));
        git.merge(shop.guard(2, "a.b"), "ada", "ben");
        git.deliver();
        world.now = world.now.plus(Duration.ofHours(23));
        assertInForce(shop.guard(1, "a.b", "c.d"));
        assertThat(git.undelivered()).singleElement().asString().contains("2026-11-22T12:00:00Z");

        world.now = world.now.plus(Duration.ofHours(1));
        assertInForce(shop.guard(2, "a.b"));
        assertThat(git.undelivered()).isEmpty();
    }

    @Test
    void a_new_stack_never_comes_without_its_guard_even_after_a_crash() throws IOException {
        InfrastructureStack stack = shop.stack(1);
        stack.getMetadata().setName("queue");
        DeletionGuard guard = shop.guard(1, "a.b");
        guard.getSpec().stack = "queue";
        stack.getSpec().requiredGuards = List.of("shop-data");
        git.merge(stack, "ada", "ben");
        git.deliver();
        assertThat(git.undelivered()).anyMatch(it -> it.contains("needs its guard"));

        git.merge(guard, "ada", "ben");
        world.kube.whenFailing(request -> world.kube.readable().contains("/deletionguards/shop-data") ? 500 : 0);
        assertThatThrownBy(git::deliver).isInstanceOf(RuntimeException.class);
        assertThat(world.kube.readable())
                .contains("/deletionguards/shop-data")
                .doesNotContain("/infrastructurestacks/queue");

        world.kube.whenFailing(request -> 0);
        assertInForce(stack, guard);
    }

    @Test
    void a_spare_key_replaces_a_lost_one_whose_signatures_then_stop_counting() throws IOException {
        assertThat(SettingsFindings.of(world.kube.client()))
                .anyMatch(it -> it.what().contains("if ben loses their only key"));
        PersonKey spare = new PersonKey();
        spare.publicKey = shop.key("attestor").key().line();
        spare.added = Shop.LONG_AGO;
        ApproverRoster both = shop.roster(2);
        PersonSpec ben = both.getSpec().people.getLast();
        ben.keys = List.of(ben.keys.getFirst(), spare);
        git.merge(both, "ada", "ben");
        assertInForce(both);
        assertThat(RosterKeys.withoutSpare(git.inForce().roster())).containsExactly("ada");

        ApproverRoster after = shop.roster(3);
        after.getSpec().people.getLast().keys = List.of(spare);
        git.merge(after, "attestor");
        assertInForce(both);
        git.merge(after, "ada", "attestor");
        git.merge(shop.policy(2), "ada", "ben");
        assertInForce(after, shop.policy(1));

        git.merge(shop.policy(2), "ada", "attestor");
        assertInForce(shop.policy(2));
    }

    @Test
    void a_roster_that_could_never_change_again_is_refused() {
        Cli removal = Cli.run(
                new RosterRemoveCommand(new TestUser(folder).at(world.now, "")),
                "ben",
                "--repo",
                world.clone.toString());

        assertThat(removal.output()).contains("add another signer first");
        assertThat(removal.exit()).isEqualTo(4);
    }

    private Cli approve(String typed) {
        return Cli.run(
                new SettingsApproveCommand(new TestUser(folder).at(world.now, typed)),
                "--key",
                shop.keyFile("ada").toString(),
                "--repo",
                world.clone.toString());
    }

    @Test
    void nobody_signs_a_backup_that_no_signer_entered() throws IOException {
        DeletionGuard guard = shop.guard(1, "a.b");
        git.merge(
                "guard.yaml",
                SettingsInGit.yaml(guard)
                        + "  lifts: [{address: a.b, until: '2026-11-22T12:00:00Z', backup: {copy: invented, taken: '2026-11-20T10:00:00Z', restored: '2026-11-20T11:00:00Z'}}]\n");

        assertThat(approve("a.b\ninvented\ny\n").output())
                .contains("no signer has entered")
                .doesNotContain("Signed with");
    }

    @Test
    void a_new_baseline_shows_its_code() throws IOException {
        InfrastructureStack stack = shop.stack(2);
        stack.getSpec().capabilities = new CapabilitiesSpec();
        stack.getSpec().capabilities.baseline = world.git.atServer("rev-parse", "main");
        git.merge(stack);

        assertThat(approve("n\n").output())
                .containsSubsequence("will trust the commit", "+locals {}", "nothing was signed")
                .doesNotContain("other/README");
    }

    @Test
    void a_catalog_entry_waits_also_if_it_comes_with_a_new_policy() throws IOException {
        ChangePolicy policy = shop.policy(1);
        policy.getMetadata().setName("lax");
        CatalogAddition entry = new CatalogAddition();
        entry.type = "acme_database";
        entry.holds = HoldsKind.Compute;
        policy.getSpec().catalog = List.of(entry);
        InfrastructureStack stack = shop.stack(2);
        stack.getSpec().policies = List.of("default", "lax");
        git.merge(policy, "ada", "ben");
        git.merge(stack, "ada", "ben");

        assertInForce(policy, shop.stack(1));
        assertThat(git.undelivered()).singleElement().asString().contains("weakens the protection");
    }

    @Test
    void signatures_for_another_installation_do_not_count() throws IOException {
        ChangePolicy elsewhere = shop.policy(2);
        elsewhere.getSpec().rosterPin = "1".repeat(64);
        git.merge("policy.yaml", SettingsInGit.yaml(shop.signed(elsewhere, "ada", "ben")));
        git.merge("stack.yaml", SettingsInGit.yaml(shop.signed(shop.stack(2), "ada", "ben")));

        assertInForce(shop.policy(1), shop.stack(1));
    }

    @Test
    void a_move_to_a_folder_with_other_code_shows_that_code() throws IOException {
        Files.writeString(world.clone.resolve("other/main.tf"), "data \"external\" \"run\" {}\n");
        InfrastructureStack stack = shop.stack(1);
        stack.getSpec().path = "other";
        git.merge(stack);

        assertThat(approve("n\n").output()).contains("other/main.tf", "data \"external\"", "version 2");
    }

    private Cli addAgent(String person, String flag) {
        return Cli.run(
                new RosterAddCommand(new TestUser(folder).at(world.now, "")),
                person,
                flag,
                "--timeout=1",
                "--repo=" + world.clone);
    }

    @Test
    void a_person_on_the_roster_gets_an_agent_of_their_own() {
        Processes.must(world.clone, "git", "config", "user.name", "Ada");
        Processes.must(world.clone, "git", "config", "user.email", "ada@shop.example");
        Cli drafted = addAgent("ada", "--agent");

        assertThat(drafted.output()).contains("holdpoint agent kubeconfig ada-agent");
        String branch = world.git.atServer("for-each-ref", "--format=%(refname)", "refs/heads/holdpoint-settings/");
        assertThat(branch).as(drafted.output()).isNotEmpty();
        assertThat(world.git.atServer("show", branch)).containsPattern("holdpoint-agents:ada-agent\\W+owners\\W+ada");
        assertThat(addAgent("ada", "--agent-name=My Agent").output()).contains("lower-case letters");
    }

    @Test
    void a_signed_pull_request_that_a_person_must_merge_is_not_waited_for() throws IOException {
        Files.writeString(
                Files.createDirectories(world.clone.resolve(SettingsInGit.FOLDER))
                        .resolve("policy.yaml"),
                git.signed(shop.policy(2), "ada", "ben"));
        world.commit("ada", "Edit the policy in a fork");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:refs/pull/7/head");
        Cli approved = Cli.run(
                new SettingsApproveCommand(new TestUser(folder).at(world.now, "")), "7", "--repo=" + world.clone);
        assertThat(approved.output()).contains("a person must merge it").doesNotContain("Waiting");
        assertThat(approved.exit()).isEqualTo(Exit.HUMANS);
    }

    @Test
    void a_pull_updates_old_files_with_their_comments_and_adds_missing_ones() throws IOException {
        git.merge(shop.policy(2), "ada", "ben");
        git.deliver();
        Path settings = world.clone.resolve(SettingsInGit.FOLDER);
        Path policy =
                Files.writeString(settings.resolve("default.yaml"), "# ours\n" + SettingsInGit.yaml(shop.policy(1)));
        Cli pulled = Cli.run(new SettingsPullCommand(), "--repo=" + world.clone);
        assertThat(pulled.output()).contains("Wrote ChangePolicy default version 2");
        assertThat(policy).content().contains("# ours", "version: 2", "BEGIN SSH SIGNATURE");
        assertThat(settings.resolve("stacks/" + Shop.STACK + ".yaml")).exists();
    }
}
