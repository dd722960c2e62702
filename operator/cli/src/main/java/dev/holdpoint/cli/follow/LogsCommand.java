package dev.holdpoint.cli.follow;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.ClusterCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.state.StateKeyOption;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.KubeRunLogs;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.run.RunLogs;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code logs}: the engine's output of a change's plans and its apply. */
@Command(
        name = "logs",
        description = {
            "Prints the engine's output of a change's plan and apply, also after their pods are gone.",
            "The full text can contain secrets, and needs the states key. Without that key, it prints progress and redacted errors."
        })
public final class LogsCommand extends ClusterCommand {
    private static final Duration POLL = Duration.ofSeconds(1);

    @Mixin
    private StateKeyOption key = new StateKeyOption();

    @Option(
            names = {"-n", "--namespace"},
            description = "namespace of the changes (default: ${DEFAULT-VALUE})")
    private String namespace = Namespaces.AGENTS;

    @Option(
            names = {"-f", "--follow"},
            description = "keep printing until the plan or the apply has ended")
    private boolean follow;

    @Option(names = "--round", paramLabel = "N", description = "an earlier round (default: the current one)")
    private Integer round;

    @Option(names = "--redacted", description = "print only what an agent sees: progress and redacted errors")
    private boolean redacted;

    @Parameters(paramLabel = "CHANGE", description = FollowCommand.CHANGE)
    private String name;

    @Override
    protected int run(KubernetesClient client) {
        ChangeFollower changes = new ChangeFollower(client, namespace);
        print(changes, changes.read(name));
        return Exit.DONE;
    }

    private void print(ChangeFollower changes, InfrastructureChange change) {
        if (round != null && (round < 1 || round > round(change))) {
            throw UserError.badInput(
                    ChangeIds.of(change) + " has no round " + round + "; its current round is " + round(change));
        }
        boolean earlier = round != null && round < round(change);
        Optional<String> keys = redacted ? Optional.empty() : key.pem().or(() -> clusterKeys(changes));
        if (keys.isPresent()) {
            printFull(changes, change, new KubeRunLogs(changes.client(), HybridCipher.of(keys.get(), "")), earlier);
            return;
        }
        if (earlier) {
            throw UserError.refused(
                    "only the full log has earlier rounds, and it needs the states key (docs/changes/logs.md)");
        }
        if (!redacted) {
            terminal.note(
                    "This is the redacted view. The full log needs the states key, which you cannot read from the cluster or"
                            + " this installation does not have; pass it with --key FILE (docs/changes/logs.md).");
        }
        Set<String> printed = new HashSet<>();
        watch(
                changes,
                change,
                now -> RedactedLog.of(now).lines().stream().filter(printed::add).forEach(terminal::say));
    }

    /** The static profile denies this read with status 500, which looks like an outage. */
    private static Optional<String> clusterKeys(ChangeFollower changes) {
        try {
            return new StateClient(changes.client()).privateStatesKeys();
        } catch (Unavailable e) {
            return Optional.empty();
        }
    }

    private void printFull(ChangeFollower changes, InfrastructureChange change, RunLogs logs, boolean earlier) {
        FullLog full = new FullLog(logs, terminal::say);
        if (earlier) {
            full.print(change, round);
            if (full.isEmpty()) {
                noteMissing(round);
            }
            return;
        }
        InfrastructureChange last = watch(changes, change, now -> full.print(now, round(now)));
        if (full.isEmpty()) {
            noteMissing(round(last));
            RedactedLog.of(last).lines().forEach(terminal::say);
        } else {
            terminal.say(ChangeState.statusLine(last));
        }
    }

    private void noteMissing(int missing) {
        terminal.note("Round " + missing
                + " has no stored log: no engine has run, retention has deleted the log, or `statesKey` was not set.");
    }

    /** Shows the change once, or with {@code --follow} until nothing runs. Returns it as it was last read. */
    private InfrastructureChange watch(
            ChangeFollower changes, InfrastructureChange first, Consumer<InfrastructureChange> show) {
        InfrastructureChange change = first;
        show.accept(change);
        boolean running = follow && RedactedLog.isRunning(change);
        boolean away = false;
        while (running) {
            // One more poll follows the end, because a plan's last lines are stored after the plan.
            boolean last = !RedactedLog.isRunning(change);
            Poller.pause(POLL);
            try {
                change = changes.read(ChangeIds.of(change).toString());
                show.accept(change);
                running = !last || RedactedLog.isRunning(change);
                away = false;
            } catch (Unavailable e) {
                if (!away) {
                    terminal.note("Trying again: " + e.getMessage());
                }
                away = true;
            }
        }
        return change;
    }

    private static int round(InfrastructureChange change) {
        return change.getStatus() == null || change.getStatus().round == null ? 1 : change.getStatus().round;
    }
}
