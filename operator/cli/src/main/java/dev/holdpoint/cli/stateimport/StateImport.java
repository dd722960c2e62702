package dev.holdpoint.cli.stateimport;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.cli.ChangeFinder;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.review.text.ChangeProgress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

/**
 * Uploads a state and opens the change that imports it, for {@code state import}, {@code install} and {@code cutover}.
 *
 * @param name of the change; null to derive it from the stack and the state
 */
public record StateImport(String stack, String namespace, String name, String reason) {
    public static final String DEFAULT_REASON = "Moves the existing state of this stack to Holdpoint.";
    private static final int DIGEST_IN_NAME = 8;

    /** Opens the import of a file with the defaults of {@code state import}, or finds the one that is open. */
    public static InfrastructureChange start(StateClient cluster, String stack, Path file, UserTerminal terminal) {
        StateFile state = StateFile.read(file.toString());
        terminal.say("State of " + stack + ": " + state.summary());
        return new StateImport(stack, Namespaces.AGENTS, null, DEFAULT_REASON).open(cluster, state);
    }

    /**
     * Waits for the review, and prints where it is and how to approve.
     *
     * @param onForge whether the change gets a pull request, which is then waited for too
     */
    public static int follow(
            StateClient cluster, InfrastructureChange opened, boolean onForge, Duration limit, UserTerminal terminal) {
        Poller poller = new Poller(Duration.ofMillis(500), limit);
        InfrastructureChange change =
                poller.follow(opened, it -> ChangeFinder.reread(cluster, it), it -> !onForge || !awaitsPullRequest(it));
        return new ImportProgress(cluster, terminal).follow(change, limit.minus(poller.elapsed()));
    }

    /** Explains a request that the cluster denied. */
    public static UserError denied(Stalled cause) {
        return UserError.stalled(
                cause.getMessage() + "\ndocs/operate/state.md#import-existing-state says who may import a state.");
    }

    private static boolean awaitsPullRequest(InfrastructureChange change) {
        ChangeStatus status = Objects.requireNonNullElseGet(change.getStatus(), ChangeStatus::new);
        boolean progressing = ChangeState.isBeforeReview(change)
                ? ChangeProgress.of(change).isWithHoldpoint()
                : status.phase == Phase.AwaitingApproval;
        return progressing
                && (status.pullRequest == null
                        || (status.pullRequest.url == null && status.pullRequest.problem == null));
    }

    /** Opens the import, or finds the open one of the same bytes. */
    public InfrastructureChange open(StateClient cluster, StateFile state) {
        String user = StateChanges.person(cluster, "import");
        StackState target = ClusterOptions.stack(cluster, stack);
        if (target.getStatus() != null && target.getStatus().current != null) {
            throw UserError.refused(
                    "the stack " + stack + " already has state (serial "
                            + target.getStatus().current.serial
                            + "). Import into a new stack, or add single resources with `import` blocks."
                            + " After an apply outside Holdpoint, take its state in with `holdpoint state restore` (docs/operate/take-in.md).");
        }
        return StateChanges.openWithUpload(cluster, change(user, state.digest()), state.bytes(), name != null);
    }

    private InfrastructureChange change(String user, String digest) {
        String named = name == null ? "import-" + stack + "-" + digest.substring(0, DIGEST_IN_NAME) : name;
        InfrastructureChange change = StateChanges.change(namespace, named, stack, user, new StateSource());
        change.getSpec().title = "Import existing state into " + stack;
        change.getSpec().reasoning = reason;
        return change;
    }
}
