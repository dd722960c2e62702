package dev.holdpoint.cli.cutover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SecretValue;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StagingSpec;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Pasted;
import dev.holdpoint.cli.admin.SettingsInGit;
import dev.holdpoint.cli.admin.SettingsSignCommand;
import dev.holdpoint.settings.proposal.SettingsEdit;
import dev.holdpoint.settings.proposal.SettingsProposal;
import dev.holdpoint.settings.proposal.SettingsSet;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two people sign settings here, and two approve an import. */
@Tag("slow")
@Tag("release")
final class SeveralStacksCutoverTest {
    private final List<String> typed = new ArrayList<>();
    private ObservedShop shop;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        shop = new ObservedShop(folder, settings -> {});
    }

    @AfterEach
    void close() {
        shop.close();
    }

    private static Consumer<StackSpec> reads(String name) {
        UpstreamSpec upstream = new UpstreamSpec();
        upstream.stack = name;
        return stack -> stack.upstreams = List.of(upstream);
    }

    private Cli cutover(int exit, String... arguments) throws IOException {
        typed.add("ada: cutover");
        Cli cli = shop.cutover("y\n", arguments);
        assertThat(cli.exit()).as(cli.output()).isEqualTo(exit);
        assertThat(cli.output()).containsOnlyOnce("Next: ");
        return cli;
    }

    private Cli again(int exit, Cli last) throws IOException {
        return cutover(exit, Pasted.arguments(last.output(), "cutover"));
    }

    private void benSigns(Cli asked) {
        assertThat(asked.output()).containsOnlyOnce("holdpoint settings sign");
        typed.add("ben: settings sign");
        Cli signed = Cli.run(
                new SettingsSignCommand(),
                Pasted.arguments(
                        asked.output(),
                        "settings sign",
                        "--key",
                        shop.world.shop.keyFile("ben").toString()));
        assertThat(signed.exit()).as(signed.output()).isZero();
    }

    /** Stores the states of exactly those imports that the printed command names. */
    private void twoApprove(Cli asked) throws IOException {
        assertThat(asked.output()).containsOnlyOnce("holdpoint approve");
        typed.addAll(List.of("ben: approve", "cleo: approve"));
        List<String> named = List.of(Pasted.arguments(asked.output(), "approve"));
        for (var change : shop.imports()) {
            if (named.contains("holdpoint-agents/" + change.getMetadata().getName())) {
                shop.store(change.getSpec().stacks.getFirst());
            }
        }
    }

    /** The module's state then has an apply role for each stack. */
    private void adminCreatesRoles(Cli asked, Path module) throws IOException {
        assertThat(asked.output()).containsOnlyOnce(" apply\n");
        typed.add("admin: tofu apply");
        List<String> roles = shop.stacks().stream()
                .map(it -> "{\"type\": \"aws_iam_role\", \"name\": \"stack_"
                        + it.getMetadata().getName() + "\", \"instances\": [{\"index_key\": \"apply\"}]}")
                .toList();
        Files.writeString(module.resolve("terraform.tfstate"), "{\"resources\": " + roles + "}");
    }

    @Test
    void twelve_stacks_that_read_each_other_take_at_most_ten_commands() throws IOException {
        shop.add("network", stack -> {});
        for (int i = 1; i <= 10; i++) {
            shop.add("app-" + i, reads(i == 1 ? "network" : "app-" + (i - 1)));
        }
        shop.reconcile();
        Path module = Files.createDirectory(shop.folder.root().resolve("aws-roles"));
        Files.writeString(module.resolve("terraform.tfstate"), "{}");
        for (var stack : shop.stacks()) {
            Files.writeString(module.resolve("stack-" + stack.getMetadata().getName() + ".tf"), "");
        }

        Cli checked = cutover(Exit.STALLED, "--all");
        adminCreatesRoles(checked, module);
        Cli signed = again(Exit.HUMANS, checked);
        assertThat(signed.output()).containsOnlyOnce("turned off?").containsOnlyOnce("plans sign in");
        assertThat(shop.stacks()).allMatch(it -> it.getSpec().observes());
        benSigns(signed);
        Cli opened = again(Exit.HUMANS, signed);
        assertThat(opened.output()).containsOnlyOnce("\"Effect\":\"Deny\"").contains("shop-state/app-10.tfstate\"");
        twoApprove(opened);
        Cli done = again(Exit.DONE, opened);

        assertThat(shop.stacks()).hasSize(12).allSatisfy(it -> {
            assertThat(it.getSpec().observes()).isFalse();
            assertThat(done.output())
                    .contains("The cutover of " + it.getMetadata().getName() + " is complete");
        });
        assertThat(shop.imports()).hasSize(12);
        assertThat(typed).hasSizeLessThanOrEqualTo(10);
    }

    @Test
    void a_leaf_goes_first_and_its_upstream_keeps_observing() throws IOException {
        shop.add("app", reads(Shop.STACK));
        shop.reconcile();

        Cli signed = cutover(Exit.HUMANS, "app");
        benSigns(signed);
        assertThat(again(Exit.HUMANS, signed).output()).contains("The stack app now enforces");

        assertThat(shop.stack().getSpec().observes()).isTrue();
        assertThat(shop.imports())
                .singleElement()
                .matches(it -> it.getSpec().stacks.equals(List.of("app")));
    }

    @Test
    void holdpoint_merges_no_settings_until_an_edit_ends_observing() {
        SettingsSet inForce = new SettingsInGit(shop.world).inForce();
        InfrastructureStack next = shop.world.shop.stack(2);
        assertThat(proposal(inForce, next).onlyObserves()).isTrue();

        next.getSpec().observe = null;
        assertThat(proposal(inForce, next).onlyObserves()).isFalse();
        assertThat(proposal(inForce.with(List.of(next)), shop.world.shop.stack(3))
                        .onlyObserves())
                .isFalse();
    }

    private static SettingsProposal proposal(SettingsSet inForce, InfrastructureStack next) {
        return new SettingsProposal(
                inForce,
                List.of(new SettingsEdit(inForce.counterpart(next), next, Set.of(), Optional.empty())),
                List.of());
    }

    @Test
    void one_obstacle_keeps_every_stack_observing_and_is_named_with_its_stack() throws IOException {
        shop.add("hosted", stack -> {
            SecretValue token = new SecretValue();
            token.name = "STATE_BACKEND_TOKEN";
            token.secret = "hcp";
            token.key = "token";
            stack.secrets = new StackSecrets();
            stack.secrets.planEnv = List.of(token);
        });
        shop.add("app", reads("hosted").andThen(stack -> {
            stack.staging = new StagingSpec();
            stack.staging.stack = Shop.STACK;
        }));
        shop.reconcile();
        String before = Files.readString(shop.file());

        assertThat(cutover(Exit.STALLED, "app", Shop.STACK).output())
                .contains("!!   app: the upstream hosted still observes", "The stacks app, shop-prod still observe.")
                .doesNotContain("staging stack");
        assertThat(cutover(Exit.BAD_INPUT).output()).contains("name the stacks, or pass --all");
        assertThat(cutover(Exit.BAD_INPUT, "app", "--all").output()).contains("pass --all instead");
        assertThat(cutover(Exit.BAD_INPUT, "--all", "--state", "pulled").output())
                .contains("the state of one stack");

        Files.copy(shop.backend(Shop.STACK), shop.backend("app"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(cutover(Exit.REFUSED, "--all").output()).contains("app: its state and that of shop-prod contain");
        Files.writeString(shop.backend("app"), "");
        assertThat(cutover(Exit.BAD_INPUT, "--all").output())
                .contains("shop-state/app.tfstate of app has no resources");

        assertThat(shop.file()).hasContent(before);
    }
}
