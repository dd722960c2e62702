package dev.holdpoint.cli.state;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.cli.ChangeName;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Pause;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.ChangeOperation;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.text.ApproverCommand;
import dev.holdpoint.review.text.Sentences;
import java.io.PrintWriter;
import java.time.Duration;

/** Follows an import or a restore until its review is published or it is refused, and tells the user what comes next. */
final class ImportProgress {
    private static final Duration POLL = Duration.ofMillis(500);

    private final StateClient cluster;
    private final PrintWriter out;

    ImportProgress(StateClient cluster, PrintWriter out) {
        this.cluster = cluster;
        this.out = out;
    }

    /** Returns the exit code. */
    int follow(InfrastructureChange opened, Duration patience) {
        out.println("Change: " + ChangeName.of(opened));
        long end = System.nanoTime() + patience.toNanos();
        InfrastructureChange change = opened;
        while (isUnderWay(change) && System.nanoTime() < end) {
            Pause.of(POLL);
            change = reread(change);
        }
        requireViable(change);
        if (ChangeState.phase(change) == Phase.AwaitingApproval) {
            out.println("Review: " + review(change));
            out.println("The state is " + verb(change) + " after " + approvals(change) + ".");
        } else {
            out.println("It is " + ChangeState.phase(change) + ". " + ChangeState.message(change));
        }
        ApproverCommand.of(change).map(ApproverCommand::lines).ifPresent(lines -> lines.forEach(out::println));
        out.println("Follow it: " + watch(change));
        return Exit.DONE;
    }

    InfrastructureChange reread(InfrastructureChange change) {
        ChangeName id = ChangeName.of(change);
        return cluster.change(id.namespace(), id.name())
                .orElseThrow(() -> new UserError(Exit.REFUSED, "the change " + id + " was deleted"));
    }

    /** Whether the review is yet to come, and no person must act first. */
    static boolean isUnderWay(InfrastructureChange change) {
        return ChangeState.isBeforeReview(change)
                && !ChangeState.needsAdministrator(change)
                && ApproverCommand.of(change).isEmpty();
    }

    /** Fails if the change has ended without storing its state, or waits for an administrator. */
    static void requireViable(InfrastructureChange change) {
        ChangeName id = ChangeName.of(change);
        if (!ChangeState.isOpen(change)) {
            throw new UserError(
                    Exit.REFUSED,
                    "nothing was " + verb(change) + "; " + id + " is " + ChangeState.phase(change) + "."
                            + ChangeState.reasons(change));
        }
        if (ChangeState.needsAdministrator(change)) {
            throw new UserError(
                    Exit.STALLED,
                    id + " waits for an administrator: " + ChangeState.message(change) + "\nFollow it: "
                            + watch(change));
        }
    }

    private static String watch(InfrastructureChange change) {
        ChangeName id = ChangeName.of(change);
        return "kubectl get ichg -n " + id.namespace() + " " + id.name() + " -w";
    }

    private static String verb(InfrastructureChange change) {
        return ChangeOperation.of(change) instanceof ChangeOperation.Import ? "imported" : "restored";
    }

    static String review(InfrastructureChange change) {
        PullRequestStatus pullRequest = change.getStatus().pullRequest;
        return pullRequest != null && pullRequest.url != null
                ? Sentences.visible(pullRequest.url)
                : RoundDerivation.folder(change) + "REVIEW.md on the branch " + RoundDerivation.branch(change);
    }

    static String approvals(InfrastructureChange change) {
        int required = change.getStatus().plan.required;
        return required + (required == 1 ? " approval" : " approvals");
    }
}
