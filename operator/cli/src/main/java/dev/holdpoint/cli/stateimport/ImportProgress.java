package dev.holdpoint.cli.stateimport;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.cli.ChangeFinder;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.review.text.ApproverCommand;
import dev.holdpoint.review.text.Sentences;
import java.time.Duration;

/** Follows an import or a restore until its review is published or it is refused, and tells the user what comes next. */
public record ImportProgress(StateClient cluster, UserTerminal terminal) {
    private static final Duration POLL = Duration.ofMillis(500);

    /** Returns the exit code. */
    public int follow(InfrastructureChange opened, Duration patience) {
        terminal.say("Change: " + ChangeIds.of(opened));
        InfrastructureChange change = new Poller(POLL, patience)
                .follow(opened, it -> ChangeFinder.reread(cluster, it), it -> !isUnderWay(it));
        requireViable(change);
        if (ChangeState.phase(change) == Phase.AwaitingApproval) {
            terminal.say("Review: " + review(change));
            terminal.say((StateChanges.takesIn(change) ? "The outside state is " : "The state is ") + verb(change)
                    + " after " + approvals(change) + ".");
        } else {
            terminal.say("It is " + ChangeState.phase(change) + ". " + ChangeState.message(change));
        }
        ApproverCommand.of(change).map(ApproverCommand::lines).ifPresent(terminal::print);
        terminal.say("Follow it: holdpoint wait " + ChangeIds.of(change));
        return Exit.DONE;
    }

    /** Whether the review is yet to come, and no person must act first. */
    static boolean isUnderWay(InfrastructureChange change) {
        return ChangeState.isBeforeReview(change)
                && !ChangeState.needsAdministrator(change)
                && ApproverCommand.of(change).isEmpty();
    }

    /** Fails if the change has ended without storing its state, or waits for an administrator. */
    static void requireViable(InfrastructureChange change) {
        ChangeId id = ChangeIds.of(change);
        if (!ChangeState.isOpen(change)) {
            throw UserError.refused("nothing was " + verb(change) + "; " + id + " is " + ChangeState.phase(change) + "."
                    + ChangeState.reasons(change));
        }
        if (ChangeState.needsAdministrator(change)) {
            throw UserError.stalled(id + " waits for an administrator: " + ChangeState.message(change)
                    + "\nAfterwards, follow it: holdpoint wait " + id);
        }
    }

    private static String verb(InfrastructureChange change) {
        if (!(ChangeOperation.of(change) instanceof ChangeOperation.Restore restore)) {
            return "imported";
        }
        return restore.from().discards() ? "discarded" : restore.from().takesIn() ? "taken in" : "restored";
    }

    static String review(InfrastructureChange change) {
        PullRequestStatus pullRequest = change.getStatus().pullRequest;
        return pullRequest != null && pullRequest.url != null
                ? Sentences.visible(pullRequest.url)
                : ChangeIds.of(change).folder() + "REVIEW.md on the branch " + RefNames.branch(ChangeIds.of(change));
    }

    static String approvals(InfrastructureChange change) {
        int required = change.getStatus().plan.required;
        return required + (required == 1 ? " approval" : " approvals");
    }
}
