package dev.holdpoint.cli.guard;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.LiftEffectName;
import dev.holdpoint.api.LiftStatus;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.SettingsYaml;
import dev.holdpoint.cli.install.DocumentSearch;
import dev.holdpoint.cli.settings.DocumentEditor;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lifts that one guard is to get. A lift without a resource is bound to its address alone. */
record WantedLifts(ClusterGuard guard, List<LiftStatus> lifts) {
    /** The lifts that a change's refusal names. An address that no guard covers joins a guard that is edited anyway, if there is one. */
    static List<WantedLifts> of(KubernetesClient client, InfrastructureChange change) {
        List<LiftStatus> all = Optional.ofNullable(change.getStatus())
                .map(status -> status.plan)
                .map(plan -> plan.lifts)
                .orElse(List.of());
        if (all.isEmpty()) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    change.getMetadata().getName()
                            + " has no plan that was refused for a missing lift, or its policies lack `maintenance: true`. `holdpoint status "
                            + change.getMetadata().getName() + "` says what it needs");
        }
        TreeMap<String, List<LiftStatus>> byGuard = new TreeMap<>();
        all.forEach(lift -> lift.guards.forEach(
                name -> byGuard.computeIfAbsent(name, any -> new ArrayList<>()).add(lift)));
        if (byGuard.isEmpty()) {
            return List.of(new WantedLifts(
                    ClusterGuard.any(
                            client,
                            change.getSpec().stacks.getFirst(),
                            all.stream().map(lift -> lift.address).toList()),
                    all));
        }
        all.stream()
                .filter(lift -> lift.guards.isEmpty())
                .forEach(byGuard.firstEntry().getValue()::add);
        return byGuard.entrySet().stream()
                .map(it -> new WantedLifts(ClusterGuard.read(client, it.getKey()), it.getValue()))
                .toList();
    }

    List<String> addresses() {
        return lifts.stream().map(lift -> lift.address).toList();
    }

    /** One line for each lift. */
    Stream<String> lines() {
        return lifts.stream()
                .map(lift -> "  " + lift.address + ": "
                        + lift.effects.stream().map(WantedLifts::words).collect(Collectors.joining(", and "))
                        + ". It is " + lift.resource);
    }

    private static String words(LiftEffectName effect) {
        return switch (effect) {
            case Destroy -> "DESTROY or replace it";
            case Forget ->
                "remove it from the state, after which this stack's guards and recovery points no longer cover it";
            case Move -> "move it, possibly out of its guard";
            case Import -> "import it";
            case Unprotect -> "weaken its protections";
            case DeleteData -> "DELETE some of its data";
        };
    }

    /** The guard's file. For a new guard, it is written unsigned into the installation's folder. */
    GuardFile file(DocumentSearch search) {
        return search.find(DeletionGuard.class, guard.name())
                .or(() -> guard.isNew()
                        ? search.find(InfrastructureStack.class, guard.guard().getSpec().stack)
                                .map(stack -> newFile(search, stack.file()))
                        : Optional.empty())
                .map(GuardFile::new)
                .orElseThrow(
                        () -> new UserError(
                                Exit.BAD_INPUT,
                                "found no folder with the " + (guard.isNew() ? "stack " : "guard ") + guard.name()
                                        + " and this cluster's roster. Name the installation's folder with --dir, and update it from Git"));
    }

    private DocumentEditor newFile(DocumentSearch search, Path stackFile) {
        Path folder = stackFile.toAbsolutePath().getParent();
        Path file = folder.endsWith("stacks")
                ? folder.resolveSibling("guards").resolve(guard.name() + ".yaml")
                : folder.resolve(guard.name() + "-guard.yaml");
        GuardSpec spec =
                guard.client().getKubernetesSerialization().clone(guard.guard().getSpec());
        spec.version = 1L;
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(
                    file,
                    SettingsYaml.document(
                            List.of("Has the lifts of a stack that had no guard."),
                            "DeletionGuard",
                            guard.name(),
                            spec),
                    StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    "cannot create " + file + "; check that it does not exist, and that you can write there");
        }
        return new DocumentEditor(search.input(), file, 0, guard.roster());
    }

    /** An unsigned guard in the folder would stop the next {@code install}. */
    void discardIfUnsigned(GuardFile file) {
        try {
            if (guard.isNew() && file.guard().getSpec().lifts == null) {
                Files.delete(file.editor().file());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + file.editor().file(), e);
        }
    }
}
