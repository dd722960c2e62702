package dev.holdpoint.cli.admin;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.attestor.housekeeping.SettingsRecorder;
import dev.holdpoint.controller.settings.SettingsReporter;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.PendingSettings;
import dev.holdpoint.settings.edit.SettingsYaml;
import dev.holdpoint.settings.proposal.SettingsSet;
import dev.holdpoint.testing.Processes;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A shop whose settings are in its repository. */
public record SettingsInGit(ShopWorld world) {
    public static final String FOLDER = RepoPath.SETTINGS + "/";

    public static void optIn(HasMetadata settings) {
        if (settings instanceof ChangeRepository repository) {
            repository.getSpec().settingsPath = RepoPath.SETTINGS;
        }
    }

    public static String yaml(CustomResource<?, ?> object) {
        return SettingsYaml.document(
                List.of(), object.getKind(), object.getMetadata().getName(), object.getSpec());
    }

    /** Pushes a file to the base branch. */
    public void merge(String file, String text) throws IOException {
        Processes.must(world.clone, "git", "pull", "-q", "origin", "main");
        Files.createDirectories(world.clone.resolve(FOLDER));
        Files.writeString(world.clone.resolve(FOLDER + file), text);
        world.commit("ada", "Edit " + file);
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:main");
    }

    public void merge(CustomResource<?, ?> object, String... signers) throws IOException {
        merge(object.getMetadata().getName() + ".yaml", signed(object, signers));
    }

    /** The file that the CLI would write. */
    public String signed(HasMetadata object, String... signers) {
        return yaml((CustomResource<?, ?>)
                world.shop.signed(new CanonicalSettings().boundTo(world.shop.root(), object), signers));
    }

    /** One poll of a newly started attestor and operator. */
    public void deliver() {
        new SettingsRecorder(
                        world.kube.client(),
                        world.ports(),
                        it -> new GitLedger(
                                world.ports().repositories().apply(it), world.shop.root(), world.shop.key("attestor")),
                        new PendingSettings(new CanonicalSettings(), world.shop.root()))
                .record();
        new SettingsReporter(world.kube.client(), Lister.uncached(world.kube.client()), world.ports()).report();
    }

    public SettingsSet inForce() {
        return SettingsSet.of(world.ports().ledgers().apply(world.repository()).read(Optional.empty()));
    }

    public StackSpec stack(String name) {
        return inForce().find(InfrastructureStack.class, name).orElseThrow().getSpec();
    }

    public List<String> undelivered() {
        return Stream.ofNullable(world.kube
                        .client()
                        .resources(ChangeRepository.class)
                        .withName("infra")
                        .get()
                        .getStatus()
                        .undelivered)
                .flatMap(List::stream)
                .map(it -> it.message)
                .toList();
    }
}
