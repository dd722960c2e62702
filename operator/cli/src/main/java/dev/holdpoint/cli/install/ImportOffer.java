package dev.holdpoint.cli.install;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.cli.stateimport.ImportBatch;
import dev.holdpoint.cli.stateimport.StateFile;
import dev.holdpoint.cli.stateimport.StateImport;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The last step of {@code install}: opens the import of each local state that the user agrees to, and prints the command for the others.
 *
 * @param consent answers a question
 * @param clusterFlags select this cluster in a printed command
 * @param limit how long to wait for each plan
 */
record ImportOffer(
        KubernetesClient client,
        UserTerminal terminal,
        Predicate<String> consent,
        String clusterFlags,
        Duration limit) {

    /** Returns the highest exit code of the imports. One that fails does not stop the others. */
    int run(List<StateToImport> states, FolderSettings settings) {
        Map<String, List<StateToImport>> agreed = states.stream()
                .filter(this::isAgreed)
                .collect(Collectors.groupingBy(
                        state -> state.stack().getSpec().repository, TreeMap::new, Collectors.toList()));
        List<StateToImport> left = new ArrayList<>(states);
        int exit = Exit.DONE;
        for (List<StateToImport> ofRepository : agreed.values()) {
            exit = Math.max(
                    exit,
                    attempt(() -> ofRepository.size() == 1
                            ? importOne(ofRepository.getFirst(), settings, left)
                            : importSeveral(ofRepository, left)));
        }
        if (!left.isEmpty()) {
            terminal.say("");
            terminal.say(
                    "These stacks plan no change until their state is imported. Stop applying them elsewhere, and run in the repository's root:");
            left.forEach(state -> terminal.say("  " + state.command() + clusterFlags));
        }
        if (left.size() > 1) {
            terminal.say("Or import them together, with one approval from each person:");
            terminal.say("  " + "holdpoint state import --all" + clusterFlags);
        }
        return exit;
    }

    private boolean isAgreed(StateToImport state) {
        return state.file().isPresent()
                && consent.test("Import " + Sentences.visible(state.file().get().toString()) + " into the stack "
                        + state.name() + "? The file stays as it is, and the import needs approval.");
    }

    private int importSeveral(List<StateToImport> states, List<StateToImport> left) {
        Map<String, Path> files = states.stream()
                .collect(Collectors.toMap(StateToImport::name, it -> it.file().orElseThrow()));
        Path checkout = files.get(states.getFirst().name()).toAbsolutePath().resolveSibling("");
        ImportBatch.Request request =
                new ImportBatch.Request(Namespaces.AGENTS, StateImport.DEFAULT_REASON, checkout, clusterFlags, limit);
        ImportBatch.Outcome outcome = new ImportBatch(client, terminal, request)
                .run(
                        states.stream().map(StateToImport::stack).toList(),
                        stack -> StateFile.read(
                                files.get(stack.getMetadata().getName()).toString()));
        left.removeIf(it -> files.containsKey(it.name()) && !outcome.left().contains(it.name()));
        return outcome.exit();
    }

    private int attempt(IntSupplier step) {
        terminal.say("");
        try {
            return step.getAsInt();
        } catch (Stalled e) {
            return terminal.report(StateImport.denied(e));
        } catch (UserError e) {
            return terminal.report(e);
        }
    }

    private int importOne(StateToImport state, FolderSettings settings, List<StateToImport> left) {
        StateClient cluster = new StateClient(client);
        InfrastructureChange opened =
                StateImport.start(cluster, state.name(), state.file().orElseThrow(), terminal);
        left.remove(state);
        terminal.say("");
        terminal.say("Planning the import of " + state.name()
                + ". From now on, do not apply this stack with the local state.");
        boolean onForge = settings.all(ChangeRepository.class).stream()
                .anyMatch(it -> it.getSpec().forge != null
                        && it.getMetadata().getName().equals(state.stack().getSpec().repository));
        return StateImport.follow(cluster, opened, onForge, limit, terminal);
    }
}
