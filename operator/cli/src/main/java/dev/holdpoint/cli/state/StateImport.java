package dev.holdpoint.cli.state;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Uploads a state and opens the change that imports it, for {@code state import} and {@code install}.
 *
 * @param name of the change; null to derive it from the stack and the state
 */
public record StateImport(String stack, String namespace, String name, String reason) {
    static final String DEFAULT_REASON = "Moves the existing state of this stack to Holdpoint.";
    private static final int DIGEST_IN_NAME = 8;

    /** Opens the import of a file with the defaults of {@code state import}, or finds the one that is open. */
    public static InfrastructureChange start(StateClient cluster, String stack, Path file, PrintWriter out) {
        StateFile state = StateFile.read(file.toString());
        out.println("State of " + stack + ": " + state.summary());
        return new StateImport(stack, Namespaces.AGENTS, null, DEFAULT_REASON).open(cluster, state);
    }

    /** Waits for the review, and prints where it is and how to approve. */
    public static int follow(StateClient cluster, InfrastructureChange change, Duration limit, PrintWriter out) {
        return new ImportProgress(cluster, out).follow(change, limit);
    }

    InfrastructureChange open(StateClient cluster, StateFile state) {
        String user = StateChanges.person(cluster, "import");
        StackState target = ClusterOptions.stack(cluster, stack);
        if (target.getStatus() != null && target.getStatus().current != null) {
            throw new UserError(
                    Exit.REFUSED,
                    "the stack " + stack + " already has state (serial " + target.getStatus().current.serial
                            + "). Import into a new stack, or add single resources with `import` blocks.");
        }
        InfrastructureChange change = change(user, state.digest());
        Optional<InfrastructureChange> earlier = StateChanges.earlier(cluster, change, name != null);
        if (earlier.isPresent()) {
            return earlier.get();
        }
        // Nobody can delete an upload, so whatever would deny the change is found before it.
        cluster.dryRun(change);
        change.getSpec().source.state = cluster.upload(stack, state.bytes(), HybridCipher.toward(cluster.statesKey()));
        return cluster.create(change);
    }

    private InfrastructureChange change(String user, String digest) {
        StateSource upload = new StateSource();
        upload.digest = digest;
        upload.secrets = List.of("not-uploaded-yet");
        String named = name == null ? "import-" + stack + "-" + digest.substring(0, DIGEST_IN_NAME) : name;
        InfrastructureChange change = StateChanges.change(namespace, named, stack, user, upload);
        change.getSpec().title = "Import existing state into " + stack;
        change.getSpec().reasoning = reason;
        return change;
    }
}
