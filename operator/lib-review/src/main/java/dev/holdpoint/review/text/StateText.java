package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.VoteStatus;
import dev.holdpoint.core.approval.DataConfirmation;
import dev.holdpoint.core.text.Excerpt;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The top of a comment: how far the change is, who approved it, and what it waits for. */
record StateText(ChangeStatus status) {
    static final String WAITS_FOR_RULES = "Approved, waiting for the branch rules";
    static final String WAITS_FOR_PERMISSION = "Waiting for permission to plan";
    static final String DRAFT = "Planned as a draft";
    static final String NOT_MERGED = "Applied, not merged";

    /** How the attestor's messages start. */
    private static final String BRANCH_RULES = "approved, and waiting for the branch rules: ";

    private static final String PAUSED = "approved, and paused";

    private static final String STAGING = "approved, and waiting for staging";

    /** Ends the attestor's messages under that profile, and is no cause. The review's closing line says the same. */
    private static final String PROFILE = " (profile: evaluation)";

    private static final Set<Phase> ENDS =
            EnumSet.of(Phase.Applied, Phase.Failed, Phase.Withdrawn, Phase.Superseded, Phase.Expired, Phase.Merged);
    private static final int MAX_IGNORED = 10;
    private static final int MAX_CAUSES = 20;
    private static final int LONGEST_CAUSE = 300;

    boolean hasEnded() {
        return ENDS.contains(status.phase);
    }

    boolean isAdvice() {
        return Boolean.TRUE.equals(status.observed);
    }

    /** A change keeps the phase AwaitingApproval while something other than approvals blocks it. */
    boolean needsApprovals() {
        return status.phase == Phase.AwaitingApproval && !message().startsWith("approved");
    }

    /** A few words of our own. */
    String summary() {
        String phase = phase();
        return switch (status.obstacle) {
            case null -> phase;
            case Stopping -> "Stopping";
            case PodLost -> "Apply pod lost, stack locked";
            case PodDenied -> only(phase) + ", pod denied";
            case PodPending -> only(phase) + ", waiting for a pod";
            case NodeLost -> only(phase) + ", node not responding";
            case Overdue -> only(phase) + ", overdue";
            case LockHeld -> only(phase) + ", waiting for the state lock";
        };
    }

    /** The same without "(0 of 2)", which only repeats the review's headline. */
    String summaryAboveReview() {
        return summary().replaceFirst(" \\(0 of [0-9]+\\)", "");
    }

    private static String only(String phase) {
        return phase.replaceFirst(", .*", "");
    }

    private String phase() {
        return switch (status.phase) {
            case Pending, Open, Planning ->
                PermissionText.awaited(status).isPresent() ? WAITS_FOR_PERMISSION : "Planning";
            case AwaitingApproval, Approved -> needsApprovals() ? approvalsSoFar() : approved();
            case Refused -> isAdvice() ? "Would be refused" : "Refused";
            case Reviewed -> "Reviewed";
            case Drafted -> DRAFT;
            case Merged -> "Merged";
            case Rejected -> "Rejected";
            case Applying -> "Applying";
            case Applied -> needsPerson() ? NOT_MERGED : "Applied";
            case Failed -> status.stop != null && status.stop.round.equals(status.round) ? "Stopped" : "Failed";
            case Withdrawn -> "Withdrawn";
            case Superseded -> "Superseded";
            case Expired -> "Expired";
        };
    }

    private String approvalsSoFar() {
        if (ApproverCommand.awaitsOtherStack(status)) {
            return "Waiting for an approver of another stack";
        }
        if ((status.line != null || status.rejections != null)
                && !status.round.equals(status.countedRound)
                && status.outdatedSince == null) {
            return "Planned again, checking earlier decisions";
        }
        return (status.outdatedSince == null ? "Waiting for approval" : "Outdated plan, waiting for approval")
                + (status.approvals == null ? "" : " (" + status.approvals.replace("/", " of ") + ")");
    }

    private String approved() {
        if (message().startsWith(BRANCH_RULES)) {
            return WAITS_FOR_RULES;
        }
        if (message().startsWith(PAUSED)) {
            return "Approved, applies are paused";
        }
        return message().startsWith(STAGING) ? "Approved, waiting for staging" : "Approved, waiting for the apply";
    }

    /** The rest of the first line, each part after a separator. */
    String facts() {
        if (isAdvice()) {
            return " · advice only";
        }
        return switch (status.phase) {
            case Pending, Open, Planning, AwaitingApproval, Approved, Applying -> approvers();
            case Refused -> " · nothing will be applied";
            case Applied, Failed -> approvers() + serials();
            case Rejected, Withdrawn, Superseded, Expired, Reviewed, Drafted, Merged -> "";
        };
    }

    /** The paragraphs below the first line, except for the {@link #branchRules}; empty or starting with an empty line. */
    String details() {
        if (status.obstacle != null) {
            return quotedMessage();
        }
        return switch (status.phase) {
            case Pending, Open, Planning -> queued() + blocked() + RejectionText.paragraphs(status);
            case Applying -> blocked();
            case AwaitingApproval, Approved ->
                (needsApprovals()
                                ? (status.outdatedSince == null ? blocked() : outdated())
                                        + RejectionText.paragraphs(status)
                                : waiting())
                        + uncounted();
            case Refused, Reviewed, Drafted, Merged -> "";
            case Applied -> needsPerson() ? notMerged() : "";
            case Rejected ->
                (status.rejections == null ? quotedMessage() : RejectionText.paragraphs(status)) + ignored();
            case Withdrawn, Superseded, Expired -> quotedMessage();
            case Failed -> quotedMessage() + orphans();
        };
    }

    private String message() {
        return Objects.requireNonNullElse(status.message, "");
    }

    private String quotedMessage() {
        return "\n" + MarkdownText.fenced(message());
    }

    private boolean needsPerson() {
        return "platform".equals(status.nextActor)
                || "requester".equals(status.nextActor)
                || (status.phase == Phase.Applied && "approvers".equals(status.nextActor));
    }

    /** A distant position is shown as a range, because a forge limits how often comments are edited. */
    private String queued() {
        if (status.queue == null || status.queue.position == null) {
            return "";
        }
        int position = status.queue.position;
        String place = position <= 3
                ? "position " + position
                : position <= 10
                        ? "between positions 4 and 10"
                        : position <= 30 ? "between positions 11 and 30" : "beyond position 30";
        return "\nWaiting in the plan queue: " + place + ".\n";
    }

    private String outdated() {
        return quotedMessage() + "\nTo plan it now, comment `/holdpoint plan`.\n";
    }

    private String blocked() {
        return needsPerson() || ApproverCommand.awaitsOtherStack(status)
                ? "\nNext to act: " + status.nextActor + ".\n" + quotedMessage()
                : "";
    }

    private String waiting() {
        if (message().startsWith(BRANCH_RULES)) {
            return "";
        }
        // The comment has a paragraph on staging. Messages with "approved; " name passing steps, and each would cost a
        // rewrite.
        boolean explained =
                (message().startsWith(STAGING) && StagingText.current(status).isPresent())
                        || !message().startsWith("approved, ");
        return needsPerson() || explained ? blocked() : quotedMessage();
    }

    /** The unmet branch rules as a list, or nothing. The causes name checks and logins, which are untrusted. */
    String branchRules() {
        if (!summary().equals(WAITS_FOR_RULES)) {
            return "";
        }
        List<String> causes = List.of(
                message().substring(BRANCH_RULES.length()).replace(PROFILE, "").split("; "));
        int more = causes.size() - MAX_CAUSES;
        return "\nThe apply starts when the base branch's rules are met:\n\n"
                + causes.stream()
                        .limit(MAX_CAUSES)
                        .map(cause -> "- " + MarkdownText.words(cause, LONGEST_CAUSE) + "\n")
                        .collect(Collectors.joining())
                + (more > 0 ? "- and " + more + " more\n" : "");
    }

    private String notMerged() {
        return "\n> [!WARNING]\n> **The change is applied, but its edits are not on the base branch yet. The "
                + ("platform".equals(status.nextActor) ? "platform team" : status.nextActor) + " must act:**\n"
                + quotedMessage();
    }

    private String approvers() {
        if (status.phase == Phase.AwaitingApproval && status.approvals != null && status.approvals.startsWith("0/")) {
            // Any votes in the status are the previous round's.
            return "";
        }
        boolean current = status.approval != null && status.round.equals(status.approval.round);
        List<String> names = current
                ? status.approval.approvers
                : approvals(votes()).map(vote -> vote.person).distinct().toList();
        return names.isEmpty()
                ? ""
                : " · approved by " + names.stream().map(this::approver).collect(Collectors.joining(", "));
    }

    /** A person who has approved again in this round needs no kept approval. */
    private String approver(String person) {
        List<Integer> keptFrom = approvals(allVotes())
                .filter(vote -> vote.person.equals(person))
                .map(vote -> Objects.requireNonNullElse(vote.keptFrom, status.round))
                .sorted()
                .toList();
        return MarkdownText.code(person)
                + (keptFrom.isEmpty() || keptFrom.contains(status.round)
                        ? ""
                        : " (kept from round " + keptFrom.getLast() + ")");
    }

    private Stream<VoteStatus> allVotes() {
        return status.votes == null ? Stream.empty() : status.votes.stream();
    }

    /** The votes in the status are the previous round's until the attestor has counted this one. */
    private Stream<VoteStatus> votes() {
        return status.phase == Phase.AwaitingApproval || status.phase == Phase.Rejected ? allVotes() : Stream.empty();
    }

    private static Stream<VoteStatus> approvals(Stream<VoteStatus> votes) {
        return votes.filter(vote -> "approve".equals(vote.decision));
    }

    private String serials() {
        OutcomeStatus outcome = status.outcome;
        return outcome == null || outcome.serialBefore == null || outcome.serialAfter == null
                ? ""
                : " · state serial " + outcome.serialBefore + " → " + outcome.serialAfter;
    }

    /** The addresses that an approver must type; empty if there are none, or no approval is needed any more. */
    String confirmation() {
        return !needsApprovals() || status.plan == null || status.plan.confirm == null
                ? ""
                : "\n" + DataLoss.request(status.plan.confirm);
    }

    /** The signed tags that are missing, and the votes that do not count. */
    String uncounted() {
        return missingTags() + ignored();
    }

    private String missingTags() {
        long signed = approvals(votes())
                .filter(vote -> vote.tag != null)
                .map(vote -> vote.person)
                .distinct()
                .count();
        boolean clicked = approvals(votes()).anyMatch(vote -> vote.review != null);
        long missing = status.plan == null || status.plan.signedTags == null ? 0 : status.plan.signedTags - signed;
        return needsApprovals() && clicked && missing > 0
                ? "\nStill needed: " + missing + (missing == 1 ? " approval" : " approvals") + " by signed tag.\n"
                : "";
    }

    private String ignored() {
        String rows = votes().filter(vote -> vote.finding != null && !isRepeated(vote))
                .limit(MAX_IGNORED)
                .map(vote -> "- " + MarkdownText.code(vote.person) + ": " + MarkdownText.code(vote.finding) + "\n")
                .collect(Collectors.joining());
        return rows.isEmpty() ? "" : "\nNot counted:\n\n" + rows;
    }

    /** A tag that lacked an address stays in Git after its signer has approved again. */
    private boolean isRepeated(VoteStatus vote) {
        return vote.finding.startsWith(DataConfirmation.RULE)
                && votes().anyMatch(other ->
                        other.person.equals(vote.person) && other.decision != null && other.tag != null);
    }

    private String orphans() {
        OutcomeStatus outcome = status.outcome;
        return outcome == null || outcome.orphans == null || outcome.orphans.isEmpty()
                ? ""
                : "\nThese resources may exist without being in the state:\n\n"
                        + MarkdownText.fenced(Excerpt.marked(String.join("\n", outcome.orphans), 4000));
    }
}
