package dev.holdpoint.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.TestUser;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.settings.edit.SettingsYaml;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsMoveTest {
    @TempDir
    private Path folder;

    @Test
    void an_earlier_installation_gets_its_settings_into_the_repository_with_their_comments() throws Exception {
        try (ShopWorld world = new ShopWorld(folder)) {
            Shop shop = world.shop;
            SettingsInGit git = new SettingsInGit(world);
            InstallFolder local = new InstallFolder(folder.resolve("holdpoint"));
            Files.createDirectories(local.settings());
            Files.writeString(
                    local.values(),
                    SettingsYaml.text(
                            List.of(),
                            Map.of(
                                    "image",
                                    Shop.RELEASE.image(),
                                    "rosterPin",
                                    shop.root().hex(),
                                    "installers",
                                    List.of("ada"))));
            Files.writeString(
                    local.roster(), "# Our people.\n" + SettingsInGit.yaml(shop.signed(shop.roster(1), "ada", "ben")));
            Files.writeString(
                    local.repository(), SettingsInGit.yaml(shop.signed(shop.repository(1, "attestor"), "ada", "ben")));
            Processes.must(
                    world.clone, "sh", "-c", "git config user.name ada && git config user.email ada@shop.example");
            String kubeconfig = StateCli.on(world.kube, folder).kubeconfig().toString();
            Supplier<Cli> move = () -> Cli.run(
                    new SettingsMoveCommand(new TestUser(folder).at(world.now, "")),
                    local.root().toString(),
                    "--repo",
                    world.clone.toString(),
                    "--kubeconfig",
                    kubeconfig,
                    "--key",
                    shop.keyFile("ada").toString());

            assertThat(move.get().output()).contains("1 more signature", "holdpoint settings sign");
            assertThat(Cli.run(
                                    new SettingsSignCommand(),
                                    "-f",
                                    local.repository().toString(),
                                    "--key",
                                    shop.keyFile("ben").toString())
                            .output())
                    .contains("settingsPath: \".holdpoint/settings\"");
            CompletableFuture<Cli> again = CompletableFuture.supplyAsync(move, Thread.ofPlatform()::start);
            while (!again.isDone()) {
                Thread.sleep(500);
                git.deliver();
            }

            assertThat(again.get().exit()).as(again.get().output()).isZero();
            assertThat(git.inForce().repository().getSpec().settingsPath).isEqualTo(RepoPath.SETTINGS);
            String branch = world.git
                    .atServer("branch", "--list", "holdpoint-settings/*")
                    .strip();
            assertThat(world.git.atServer("diff", "main", branch))
                    .contains("+# Our people.", "stacks/shop-prod.yaml", "30-policy.yaml")
                    .doesNotContain("ChangeRepository");
        }
    }
}
