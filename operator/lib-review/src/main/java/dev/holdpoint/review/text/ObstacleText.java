package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.ports.change.ChangeIds;
import java.util.Optional;

/** What a person can do about {@code status.obstacle}. The status message has its cause. */
public final class ObstacleText {
    /** What a person reads before they kill an engine. */
    public static final String KILL_WARNING =
            "A killed engine cannot store its state again. Resources that it is creating, or has"
                    + " created since it last stored the state, can then exist without being in it, and must be imported or deleted by hand.";

    private ObstacleText() {}

    /** Empty if nothing is in the change's way. */
    static Optional<NextCommand> of(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        if (status == null || status.obstacle == null) {
            return Optional.empty();
        }
        String name = ChangeIds.of(change).toString();
        String unlock = "holdpoint state unlock " + change.getSpec().stacks.getFirst();
        String fence = status.order == null ? "" : " --fence " + status.order.fence;
        String events = "kubectl get events --field-selector type=Warning -n holdpoint-runs-"
                + (status.phase == Phase.Approved
                        ? "apply"
                        : ChangeProgress.of(status).reason() == WaitReason.RENDER_POD ? "render" : "plan");
        return Optional.of(
                switch (status.obstacle) {
                    case PodDenied ->
                        new NextCommand(
                                "Exempt Holdpoint's namespaces from the webhook or policy that the message names. Kubernetes then tries again. To see all its attempts:",
                                events);
                    case PodPending ->
                        new NextCommand(
                                "The run starts as soon as the cluster can start its pod. To see why it cannot:",
                                events);
                    case PodLost ->
                        new NextCommand(
                                "The change can be planned again once the lock is free. To free it now, two members of holdpoint-breakglass each run:",
                                unlock + fence);
                    case NodeLost ->
                        new NextCommand(
                                "The engine may still be running. Once you know that its node is off, two members of holdpoint-breakglass each run:",
                                unlock + (fence.isEmpty() ? "" : fence + " --force"));
                    case Overdue ->
                        new NextCommand(
                                "`holdpoint logs " + name
                                        + "` shows what it is doing. To interrupt it, an approver runs:",
                                "holdpoint stop " + name);
                    case Stopping ->
                        new NextCommand(
                                KILL_WARNING + " If the engine does not exit and you accept that, an approver runs:",
                                CommandText.kill(name));
                    case LockHeld ->
                        new NextCommand(
                                "This change continues when the lock is free. To see whether that apply is still running:",
                                unlock);
                });
    }
}
