package dev.holdpoint.review.text;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.WaitCause;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/**
 * The command that moves a waiting change on, or shows why it waits.
 *
 * @param advice says who runs it and why, and ends with a colon
 */
public record NextCommand(String advice, String command) {

    /** Empty if nobody has to act any more, or a person must edit files or act on the forge: the message then says how. */
    public static Optional<NextCommand> of(InfrastructureChange change) {
        return remedy(change)
                .or(() -> ApproverCommand.of(change).map(command -> new NextCommand(ApproverCommand.ADVICE, command)))
                .or(() -> otherwise(change));
    }

    /** The command against an obstacle, a pause or a fault. Comments and notifications show no other besides the approver's. */
    public static Optional<NextCommand> remedy(InfrastructureChange change) {
        ChangeProgress progress = ChangeProgress.of(change);
        return ObstacleText.of(change)
                .or(() -> progress.cause()
                        .command()
                        .map(command -> new NextCommand(
                                progress.reason() == WaitReason.PAUSE
                                                || progress.reason() == WaitReason.TAKE_IN
                                                || progress.waitsFor(Actor.APPROVERS)
                                        ? "To continue, an approver runs:"
                                        : "To continue, an administrator runs:",
                                command)))
                .or(() -> progress.waitsFor(Actor.PLATFORM) && isInstallationFault(progress.reason())
                        ? Optional.of(new NextCommand(
                                "To check the installation, an administrator runs:", "holdpoint doctor"))
                        : Optional.empty());
    }

    private static boolean isInstallationFault(WaitReason reason) {
        return EnumSet.of(
                        WaitReason.ADMINISTRATOR,
                        WaitReason.SETTINGS,
                        WaitReason.STATE_COPY,
                        WaitReason.ORDER,
                        WaitReason.ALARM)
                .contains(reason);
    }

    private static Optional<NextCommand> otherwise(InfrastructureChange change) {
        ChangeProgress progress = ChangeProgress.of(change);
        WaitCause cause = progress.cause();
        String id = ChangeIds.of(change).toString();
        if (cause.blocker().isPresent()) {
            return Optional.of(new NextCommand(
                    "To see what the blocking change waits for:",
                    "holdpoint status " + cause.blocker().get()));
        }
        if (cause.reason() == WaitReason.DRAFT
                && change.getSpec().stillDraft()
                && ChangeOrigin.pullRequest(change).isEmpty()) {
            return Optional.of(new NextCommand("To call reviewers, the requester runs:", CommandText.ready(id)));
        }
        if (cause.reason() == WaitReason.STAGING
                && progress.waitsFor(Actor.REQUESTER)
                && progress.status().members == null) {
            return Optional.of(new NextCommand(
                    "If staging cannot go first, two approvers each run:", "holdpoint skip-staging " + id));
        }
        return progress.isWithHoldpoint() || progress.waitsFor(Actor.APPROVERS)
                ? Optional.of(new NextCommand("To wait for the result:", "holdpoint wait " + id))
                : Optional.empty();
    }

    /** For a terminal, with the command on a line of its own. */
    public List<String> lines() {
        return List.of(advice, "  " + command);
    }

    /** For a comment; starts with an empty line. */
    String markdown() {
        return "\n" + advice + "\n\n" + MarkdownText.command(command);
    }
}
