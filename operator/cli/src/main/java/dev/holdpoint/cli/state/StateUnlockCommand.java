package dev.holdpoint.cli.state;

import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.StackState;
import dev.holdpoint.cli.ClusterCommand;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.stateimport.StateChanges;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.ForcedUnlock;
import dev.holdpoint.kubernetes.storage.StateClient;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code state unlock}: shows a stack's lock, and takes either person's step of a forced unlock. */
@Command(
        name = "unlock",
        description = {
            "Shows who has the state lock of a stack. With --fence, frees it after two members of holdpoint-breakglass"
                    + " have each run the command.",
            "Exit 0 when the stack is unlocked or the request is cancelled; 2 for bad input; 3 while a person must still"
                    + " act; 4 when it is refused; 6 without permission."
        })
public final class StateUnlockCommand extends ClusterCommand {
    private static final Set<String> ENDED = Set.of("Succeeded", "Failed");

    @Parameters(paramLabel = "STACK", description = "name of the stack")
    private String stack;

    @Option(names = "--fence", paramLabel = "N", description = "the lock to free, as shown without this option")
    private Long fence;

    @Option(names = "--force", description = "even if the lock's pod has not ended, as on a lost node")
    private boolean force;

    @Option(names = "--cancel", description = "remove the first person's request")
    private boolean cancel;

    @Override
    protected void checkArguments() {
        if (cancel && (fence != null || force)) {
            throw UserError.badInput("--cancel cannot be combined with --fence or --force");
        }
        if (force && fence == null) {
            throw UserError.badInput("--force needs --fence; run the command without options to see it");
        }
    }

    @Override
    protected int run(KubernetesClient client) {
        StateClient cluster = new StateClient(client);
        String user = StateChanges.person(cluster, "unlock");
        StackState state = ClusterOptions.stack(cluster, stack);
        if (state.getStatus() == null || state.getStatus().lock == null) {
            terminal.say("The stack " + stack + " is not locked.");
            return Exit.DONE;
        }
        return locked(new ForcedUnlock(client, state), state.getStatus().lock, user);
    }

    private int locked(ForcedUnlock unlock, LockStatus lock, String user) {
        if (cancel) {
            boolean requested = unlock.requester().isPresent();
            if (requested) {
                unlock.cancel();
            }
            terminal.say(requested ? "The request is cancelled." : "Nobody has asked to free this lock.");
            return Exit.DONE;
        }
        Optional<Pod> pod = unlock.holder();
        show(lock, pod, unlock.requester());
        boolean running = pod.filter(it -> !ENDED.contains(phase(it))).isPresent();
        String command = "holdpoint state unlock " + stack + " --fence " + lock.fence + (force ? " --force" : "");
        if (fence == null) {
            terminal.say(
                    running
                            ? "The pod has not ended. It frees the lock itself when its apply ends."
                            : "To free the lock, two members of holdpoint-breakglass each run: " + command);
            return Exit.HUMANS;
        }
        if (!fence.equals(lock.fence)) {
            throw UserError.refused(
                    "the lock has fence " + lock.fence + ", not " + fence + "; it may be another apply's");
        }
        if (running && !force) {
            throw UserError.refused(
                    "the pod has not ended, and without the lock it cannot store its state. Wait for it, or pass"
                            + " --force if you know that it no longer runs");
        }
        return step(unlock, user, command);
    }

    private int step(ForcedUnlock unlock, String user, String command) {
        Optional<String> first = unlock.requester();
        if (first.isPresent() && !first.get().equals(user)) {
            unlock.confirm();
            terminal.say("The stack " + stack + " is unlocked. If the apply did not finish, compare the state with"
                    + " your cloud before the next change; `holdpoint state list " + stack + "` shows any candidate.");
            return Exit.DONE;
        }
        if (first.isEmpty()) {
            unlock.request(user);
        }
        terminal.say("Your request is recorded, and the stack is still locked. Another member of holdpoint-breakglass"
                + " must run: " + command);
        return Exit.HUMANS;
    }

    private void show(LockStatus lock, Optional<Pod> pod, Optional<String> requester) {
        terminal.say("Fence:     " + lock.fence);
        terminal.say("Change:    " + Objects.toString(lock.change, "unknown") + ", order " + lock.order);
        terminal.say("Since:     " + Objects.toString(lock.since, "unknown"));
        terminal.say("Pod:       "
                + pod.map(it -> Namespaces.RUNS_APPLY + "/" + it.getMetadata().getName() + ", " + phase(it))
                        .orElse("no longer exists (UID " + Objects.toString(lock.holder, "unknown") + ")"));
        requester.ifPresent(name -> terminal.say("Requested: by " + name));
    }

    private static String phase(Pod pod) {
        return pod.getStatus() == null
                ? "Unknown"
                : Objects.requireNonNullElse(pod.getStatus().getPhase(), "Unknown");
    }
}
