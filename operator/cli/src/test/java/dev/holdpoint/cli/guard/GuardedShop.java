package dev.holdpoint.cli.guard;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.TestUser;
import dev.holdpoint.cli.admin.SettingsInGit;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.settings.edit.SettingsYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A shop with a guard, and the settings folder of the person who lifts it. The real attestor and operator bring lifts into force. */
public record GuardedShop(ShopWorld world, TestUser user) {
    /** Installs the guard, and writes {@code ~/holdpoint}. */
    public GuardedShop install(DeletionGuard guard) throws IOException {
        world.install(guard);
        Files.createDirectories(folder().guards());
        Files.writeString(folder().values(), "");
        Files.writeString(folder().roster(), SettingsInGit.yaml(world.shop.roster(1)));
        Files.writeString(
                file(),
                SettingsYaml.document(
                        List.of("Our data."),
                        "DeletionGuard",
                        guard.getMetadata().getName(),
                        guard.getSpec()));
        new SettingsInGit(world).deliver();
        return this;
    }

    public InstallFolder folder() {
        return new InstallFolder(user.home().resolve("holdpoint"));
    }

    Path file() {
        return folder().guards().resolve("shop.yaml");
    }

    /** Runs {@code guard lift} with these arguments and this input. */
    public Cli lift(String typed, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(arguments));
        if (!words.contains("--kubeconfig")) {
            words.addAll(List.of(
                    "--kubeconfig",
                    StateCli.on(world.kube, user.home()).kubeconfig().toString()));
        }
        CompletableFuture<Cli> command = CompletableFuture.supplyAsync(
                () -> Cli.run(new GuardLiftCommand(user.at(world.now, typed)), words.toArray(String[]::new)),
                Thread.ofPlatform()::start);

        while (!command.isDone()) {
            Poller.pause(Duration.ofMillis(50));
            if (!world.kube.writes().isEmpty()) {
                new SettingsInGit(world).deliver();
            }
        }
        return command.join();
    }
}
