package dev.holdpoint.cli;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.text.Sentences;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Follows an import until its review is published or it is refused, and tells the user what comes next. */
final class ImportProgress {
    private static final Duration POLL = Duration.ofMillis(500);

    private final StateClient cluster;
    private final PrintWriter out;

    ImportProgress(StateClient cluster, PrintWriter out) {
        this.cluster = cluster;
        this.out = out;
    }

    /** Whether the change can still be applied as it is. */
    static boolean isOpen(InfrastructureChange change) {
        return change.getSpec().withdrawal == null
                && switch (phase(change)) {
                    case Pending, Open, Planning, AwaitingApproval, Approved, Applying, Applied -> true;
                    case Refused, Rejected, Failed, Withdrawn, Superseded, Expired -> false;
                };
    }

    /** Returns the exit code. */
    int follow(InfrastructureChange opened, Duration patience) {
        String namespace = opened.getMetadata().getNamespace();
        String name = opened.getMetadata().getName();
        String id = namespace + "/" + name;
        out.println("Change: " + id);
        long end = System.nanoTime() + patience.toNanos();
        InfrastructureChange change = opened;
        while (isBeforeReview(change) && !needsAdministrator(change) && System.nanoTime() < end) {
            pause();
            change = cluster.change(namespace, name)
                    .orElseThrow(() -> new UserError(Exit.REFUSED, "the change " + id + " was deleted"));
        }
        String watch = "kubectl get ichg -n " + namespace + " " + name + " -w";
        if (!isOpen(change)) {
            throw new UserError(
                    Exit.REFUSED, "nothing was imported; " + id + " is " + phase(change) + "." + reasons(change));
        }
        if (needsAdministrator(change)) {
            throw new UserError(
                    Exit.STALLED, id + " waits for an administrator: " + message(change) + "\nFollow it: " + watch);
        }
        if (phase(change) == Phase.AwaitingApproval) {
            awaiting(change, id);
        } else {
            out.println("It is " + phase(change) + ".");
        }
        out.println("Follow it: " + watch);
        return Exit.DONE;
    }

    private void awaiting(InfrastructureChange change, String id) {
        int required = change.getStatus().plan.required;
        PullRequestStatus pullRequest = change.getStatus().pullRequest;
        out.println("Review: "
                + (pullRequest != null && pullRequest.url != null
                        ? Sentences.visible(pullRequest.url)
                        : RoundDerivation.folder(change) + "REVIEW.md on the branch "
                                + RoundDerivation.branch(change)));
        out.println("The state is imported after " + required + (required == 1 ? " approval" : " approvals")
                + ": holdpoint approve " + id + " --as NAME");
    }

    private static String reasons(InfrastructureChange change) {
        List<FindingStatus> findings = change.getStatus() == null
                ? List.of()
                : Objects.requireNonNullElse(change.getStatus().findings, List.of());
        StringBuilder text = new StringBuilder();
        findings.stream().filter(finding -> "refuse".equals(finding.severity)).forEach(finding -> {
            text.append("\n  ")
                    .append(Sentences.visible(finding.rule + (finding.address == null ? "" : " " + finding.address)
                            + ": " + finding.saw));
            Objects.requireNonNullElse(finding.remedy, List.<String>of())
                    .forEach(step -> text.append("\n    ").append(Sentences.visible(step)));
        });
        return text.isEmpty() ? " " + message(change) : text.toString();
    }

    private static String message(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        return status == null || status.message == null ? "" : Sentences.visible(status.message);
    }

    private static boolean needsAdministrator(InfrastructureChange change) {
        return isBeforeReview(change) && change.getStatus() != null && "platform".equals(change.getStatus().nextActor);
    }

    private static boolean isBeforeReview(InfrastructureChange change) {
        return List.of(Phase.Pending, Phase.Open, Phase.Planning).contains(phase(change));
    }

    private static Phase phase(InfrastructureChange change) {
        return change.getStatus() == null || change.getStatus().phase == null
                ? Phase.Pending
                : change.getStatus().phase;
    }

    private static void pause() {
        try {
            Thread.sleep(POLL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted", e);
        }
    }
}
