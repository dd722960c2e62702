package dev.holdpoint.cli.state;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.aws.backend.S3BackendStore;
import dev.holdpoint.cli.AwsProfileOption;
import dev.holdpoint.cli.ClusterCommand;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.stateimport.ImportProgress;
import dev.holdpoint.cli.stateimport.StateChanges;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.RestoreSources;
import dev.holdpoint.kubernetes.storage.StateClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code state restore}: opens the change that makes a former version, a candidate or an outside state the current state. */
@Command(
        name = "restore",
        description = {
            "Opens a change that stores a former version, a candidate or a state from outside Holdpoint under a new serial. It requires approval at tier"
                    + " high or above, and changes no infrastructure.",
            "Example: holdpoint state restore prod --serial 41",
            "After an apply outside Holdpoint: holdpoint state restore prod --from-backend --pull-request 12",
            "Exit 0 when the change is open; 2 for bad input; 4 when it is refused; 5 when the backend stays locked; 6 without permission."
        })
public final class StateRestoreCommand extends ClusterCommand {
    private static final int ID_IN_NAME = 8;

    @Parameters(paramLabel = "STACK", description = "name of the stack")
    private String stack;

    @Option(names = "--serial", paramLabel = "N", description = "the former version to restore")
    private Long serial;

    @Option(names = "--candidate", paramLabel = "ID", description = "the state that an apply could not store")
    private String candidate;

    @Mixin
    private TakeInOptions outside = new TakeInOptions();

    @Mixin
    private AwsProfileOption aws = new AwsProfileOption();

    @Option(names = "--reason", paramLabel = "TEXT", description = "for the reviewers, such as what went wrong")
    private String reason = "The requester gave no reason.";

    @Option(
            names = {"-n", "--namespace"},
            description = "namespace of the change (default: ${DEFAULT-VALUE})")
    private String namespace = Namespaces.AGENTS;

    @Option(
            names = "--name",
            description =
                    "name of the change (default: restore-STACK-SOURCE-as-SERIAL; take-in- or discard- for an outside state)")
    private String name;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "private key; needed only to find an encrypted version whose serial is not in its metadata")
    private Path key;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description =
                    "how long to wait for the backend's lock, and for the review to be published (default: ${DEFAULT-VALUE})")
    private int wait = 300;

    public StateRestoreCommand() {}

    public StateRestoreCommand(UserSession user) {
        super(user);
    }

    @Override
    protected void checkArguments() {
        if (Stream.of(serial != null, candidate != null, outside.isGiven())
                        .filter(given -> given)
                        .count()
                != 1) {
            throw UserError.badInput(
                    "give exactly one of --serial and --candidate, which `holdpoint state list` shows; or, for a state from outside Holdpoint, --from-backend, --file or --discard");
        }
        outside.check();
        if (reason.isBlank()) {
            throw UserError.badInput("--reason is empty; tell the reviewers why the state is restored");
        }
    }

    @Override
    protected int run(KubernetesClient client) {
        StateClient cluster = new StateClient(client);
        String person = StateChanges.person(cluster, "restore");
        Optional<StateVersion> current = Optional.ofNullable(
                        ClusterOptions.stack(cluster, stack).getStatus())
                .map((StackStateStatus status) -> status.current);
        InfrastructureChange change = outside.isGiven()
                ? takeIn(client, cluster, person, current)
                : restore(client, cluster, person, current.map(version -> version.serial));
        return new ImportProgress(cluster, terminal).follow(change, Duration.ofSeconds(wait));
    }

    private InfrastructureChange takeIn(
            KubernetesClient client, StateClient cluster, String person, Optional<StateVersion> current) {
        InfrastructureStack settings = KubeFailure.of(
                "read the stack " + stack,
                () -> client.resources(InfrastructureStack.class)
                        .withName(stack)
                        .get());
        if (settings == null) {
            throw UserError.badInput("there is no stack " + stack + "; `kubectl get infrastructurestacks` lists them");
        }
        TakeIn takeIn = TakeIn.read(
                new TakeIn.Request(stack, settings.getSpec(), current, outside, Duration.ofSeconds(wait)),
                backend -> new S3BackendStore(backend, aws.login(user, backend.address())),
                terminal);
        StateSource source = new StateSource();
        source.restore = takeIn.source();
        String named = name == null
                ? takeIn.defaultName(
                        stack, current.map(version -> version.serial).orElse(0L))
                : name;
        InfrastructureChange change = StateChanges.change(namespace, named, stack, person, source);
        change.getSpec().title = takeIn.title(stack);
        change.getSpec().reasoning = reason;
        return StateChanges.openWithUpload(cluster, change, takeIn.upload(), name != null);
    }

    private InfrastructureChange restore(
            KubernetesClient client, StateClient cluster, String person, Optional<Long> current) {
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
                namespace, named, stack, person, new RestoreSources(client).reference(restore, secrets));
        change.getSpec().title = "Restore the state of " + stack + " from " + restore.label();
        change.getSpec().reasoning = reason;
        return StateChanges.earlier(cluster, change, name != null).orElseGet(() -> cluster.create(change));
    }

    /** The new serial is part of the name, so that the same version can be restored again later. */
    private String defaultName(long next) {
        String source = serial == null ? candidate.substring(0, ID_IN_NAME) : serial.toString();
        return "restore-" + stack + "-" + source + "-as-" + next;
    }
}
