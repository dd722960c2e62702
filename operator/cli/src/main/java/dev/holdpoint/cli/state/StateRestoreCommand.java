package dev.holdpoint.cli.state;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.cli.ClusterCommand;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.stateimport.ImportProgress;
import dev.holdpoint.cli.stateimport.StateChanges;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.RestoreSources;
import dev.holdpoint.kubernetes.storage.StateClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code state restore}: opens the change that makes a former version or a candidate the current state. */
@Command(
        name = "restore",
        description = {
            "Opens a change that stores a former version or a candidate under a new serial. It requires approval at tier"
                    + " high or above, and changes no infrastructure.",
            "Example: holdpoint state restore prod --serial 41",
            "Exit 0 when the change is open; 2 for bad input; 4 when it is refused; 6 without permission."
        })
public final class StateRestoreCommand extends ClusterCommand {
    private static final int ID_IN_NAME = 8;

    @Parameters(paramLabel = "STACK", description = "name of the stack")
    private String stack;

    @Option(names = "--serial", paramLabel = "N", description = "the former version to restore")
    private Long serial;

    @Option(names = "--candidate", paramLabel = "ID", description = "the state that an apply could not store")
    private String candidate;

    @Option(names = "--reason", paramLabel = "TEXT", description = "for the reviewers, such as what went wrong")
    private String reason = "The requester gave no reason.";

    @Option(
            names = {"-n", "--namespace"},
            description = "namespace of the change (default: ${DEFAULT-VALUE})")
    private String namespace = Namespaces.AGENTS;

    @Option(names = "--name", description = "name of the change (default: restore-STACK-SOURCE-as-SERIAL)")
    private String name;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "private key; needed only to find an encrypted version whose serial is not in its metadata")
    private Path key;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "how long to wait for the review to be published (default: ${DEFAULT-VALUE})")
    private int wait = 300;

    @Override
    protected void checkArguments() {
        if ((serial == null) == (candidate == null)) {
            throw UserError.badInput("give exactly one of --serial and --candidate; `holdpoint state list` shows both");
        }
        if (reason.isBlank()) {
            throw UserError.badInput("--reason is empty; tell the reviewers why the state is restored");
        }
    }

    @Override
    protected int run(KubernetesClient client) {
        StateClient cluster = new StateClient(client);
        InfrastructureChange wanted = change(client, cluster);
        InfrastructureChange change =
                StateChanges.earlier(cluster, wanted, name != null).orElseGet(() -> cluster.create(wanted));
        return new ImportProgress(cluster, terminal).follow(change, Duration.ofSeconds(wait));
    }

    private InfrastructureChange change(KubernetesClient client, StateClient cluster) {
        String user = StateChanges.person(cluster, "restore");
        Optional<Long> current = Optional.ofNullable(
                        ClusterOptions.stack(cluster, stack).getStatus())
                .map((StackStateStatus status) -> status.current)
                .map(version -> version.serial);
        if (serial != null && current.equals(Optional.of(serial))) {
            throw UserError.badInput("serial " + serial + " is already the current state of " + stack);
        }
        VersionReader stored = new VersionReader(client, stack, key);
        RestoreSource restore = new RestoreSource();
        restore.serial = serial;
        restore.candidate = candidate;
        List<String> secrets = serial == null
                ? stored.candidate(candidate).secrets()
                : stored.version(serial).secrets();
        String named = name == null ? defaultName(current.orElse(0L) + 1) : name;
        InfrastructureChange change = StateChanges.change(
                namespace, named, stack, user, new RestoreSources(client).reference(restore, secrets));
        change.getSpec().title = "Restore the state of " + stack + " from " + restore.label();
        change.getSpec().reasoning = reason;
        return change;
    }

    /** The new serial is part of the name, so that the same version can be restored again later. */
    private String defaultName(long next) {
        String source = serial == null ? candidate.substring(0, ID_IN_NAME) : serial.toString();
        return "restore-" + stack + "-" + source + "-as-" + next;
    }
}
