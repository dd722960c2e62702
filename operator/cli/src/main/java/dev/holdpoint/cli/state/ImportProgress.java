package dev.holdpoint.cli.state;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestStatus;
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
        String namespace = opened.getMetadata().getNamespace();
        String name = opened.getMetadata().getName();
        String id = namespace + "/" + name;
        out.println("Change: " + id);
        long end = System.nanoTime() + patience.toNanos();
        InfrastructureChange change = opened;
        while (ChangeState.isBeforeReview(change)
                && !ChangeState.needsAdministrator(change)
                && ApproverCommand.of(change).isEmpty()
                && System.nanoTime() < end) {
            Pause.of(POLL);
            change = cluster.change(namespace, name)
                    .orElseThrow(() -> new UserError(Exit.REFUSED, "the change " + id + " was deleted"));
        }
        String watch = "kubectl get ichg -n " + namespace + " " + name + " -w";
        if (!ChangeState.isOpen(change)) {
            throw new UserError(
                    Exit.REFUSED,
                    "nothing was " + verb(change) + "; " + id + " is " + ChangeState.phase(change) + "."
                            + ChangeState.reasons(change));
        }
        if (ChangeState.needsAdministrator(change)) {
            throw new UserError(
                    Exit.STALLED,
                    id + " waits for an administrator: " + ChangeState.message(change) + "\nFollow it: " + watch);
        }
        if (ChangeState.phase(change) == Phase.AwaitingApproval) {
            awaiting(change);
        } else {
            out.println("It is " + ChangeState.phase(change) + ". " + ChangeState.message(change));
        }
        ApproverCommand.of(change).map(ApproverCommand::lines).ifPresent(lines -> lines.forEach(out::println));
        out.println("Follow it: " + watch);
        return Exit.DONE;
    }

    private static String verb(InfrastructureChange change) {
        return ChangeOperation.of(change) instanceof ChangeOperation.Import ? "imported" : "restored";
    }

    private void awaiting(InfrastructureChange change) {
        int required = change.getStatus().plan.required;
        PullRequestStatus pullRequest = change.getStatus().pullRequest;
        out.println("Review: "
                + (pullRequest != null && pullRequest.url != null
                        ? Sentences.visible(pullRequest.url)
                        : RoundDerivation.folder(change) + "REVIEW.md on the branch "
                                + RoundDerivation.branch(change)));
        out.println("The state is " + verb(change) + " after " + required + (required == 1 ? " approval" : " approvals")
                + ".");
    }
}
