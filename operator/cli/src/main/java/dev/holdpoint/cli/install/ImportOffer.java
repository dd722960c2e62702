package dev.holdpoint.cli.install;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.state.StateImport;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.review.text.Sentences;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The last step of {@code install}: opens the import of each local state that the user agrees to, and prints the command for the others.
 *
 * @param consent answers a question
 * @param clusterFlags select this cluster in a printed command
 * @param limit how long to wait for the plans
 */
record ImportOffer(
        StateClient cluster, CommandSpec spec, Predicate<String> consent, String clusterFlags, Duration limit) {

    /** Asks at the terminal. Without one, the answer is no. */
    @SuppressWarnings("SystemConsoleNull") // Java 22 to 24 always have a console, which then reads standard input.
    static boolean ask(String question) {
        String answer = System.console() == null ? null : System.console().readLine("%n%s [Y/n] ", question);
        return answer != null && answer.strip().matches("(?i)(y|yes)?");
    }

    /** Returns the highest exit code of the imports. One that fails does not stop the others. */
    int run(List<StateToImport> states, FolderSettings settings) {
        PrintWriter out = spec.commandLine().getOut();
        int exit = Exit.DONE;
        Map<StateToImport, InfrastructureChange> opened = new LinkedHashMap<>();
        for (StateToImport state : states) {
            if (state.file().isPresent()
                    && consent.test(
                            "Import " + Sentences.visible(state.file().get().toString()) + " into the stack "
                                    + state.name() + "? The file stays as it is, and the import needs approval.")) {
                exit = Math.max(exit, attempt(() -> {
                    opened.put(
                            state,
                            StateImport.start(
                                    cluster, state.name(), state.file().get(), out));
                    return Exit.DONE;
                }));
            }
        }
        Instant end = Instant.now().plus(limit);
        for (var entry : opened.entrySet()) {
            exit = Math.max(exit, attempt(() -> follow(entry.getKey(), entry.getValue(), settings, end)));
        }
        List<StateToImport> left =
                states.stream().filter(it -> !opened.containsKey(it)).toList();
        if (!left.isEmpty()) {
            out.println();
            out.println(
                    "These stacks plan no change until their state is imported. Stop applying them elsewhere, and run in the repository's root:");
            left.forEach(state -> out.println("  " + Sentences.visible(state.command() + clusterFlags)));
        }
        out.flush();
        return exit;
    }

    private int attempt(IntSupplier step) {
        spec.commandLine().getOut().println();
        return UserError.reported(spec, () -> {
            try {
                return step.getAsInt();
            } catch (Stalled e) {
                throw new UserError(
                        Exit.STALLED,
                        e.getMessage() + "\ndocs/operate/state.md#import-existing-state says who may import a state.");
            }
        });
    }

    private int follow(StateToImport state, InfrastructureChange opened, FolderSettings settings, Instant end) {
        PrintWriter out = spec.commandLine().getOut();
        out.println("Planning the import of " + state.name()
                + ". From now on, do not apply this stack with the local state.");
        out.flush();
        boolean onForge = settings.all(ChangeRepository.class).stream()
                .anyMatch(it -> it.getSpec().forge != null
                        && it.getMetadata().getName().equals(state.stack().getSpec().repository));
        return StateImport.follow(cluster, opened, onForge, Duration.between(Instant.now(), end), out);
    }
}
