package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.VoteStatus;
import dev.holdpoint.core.approval.DataConfirmation;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.WaitCause;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.text.Excerpt;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The top of a comment: how far the change is, who approved it, and what it waits for. */
record StateText(ChangeStatus status) {
    /** These waits are brief or show in a group's table, and each message would cost a rewrite. */
    private static final Set<WaitReason> UNQUOTED =
            EnumSet.of(WaitReason.PROGRESS, WaitReason.ORDER, WaitReason.GROUP, WaitReason.OUTAGE);

    private static final Pattern WEB_ADDRESS = Pattern.compile("https?://[\\w.:/~%+-]+");
    private static final int MAX_IGNORED = 10;
    private static final int MAX_CAUSES = 20;
    private static final int LONGEST_CAUSE = 300;

    ChangeProgress progress() {
        return ChangeProgress.of(status);
    }

    boolean hasEnded() {
        return progress().hasEnded();
    }

    boolean isAdvice() {
        return Boolean.TRUE.equals(status.observed);
    }

    boolean needsApprovals() {
        return progress().needsApprovals();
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
        return paragraphs() + link();
    }

    /** A forge shows the bare address of a pull request as a link. */
    String link() {
        WaitCause cause = progress().cause();
        Optional<String> url = cause.url().filter(WEB_ADDRESS.asMatchPredicate());
        return cause.blocker()
                .map(change -> "\nBlocked by " + url.orElseGet(() -> MarkdownText.code(change)) + "\n")
                .or(() -> url.map(it -> "\nThe applied edits are in " + it + "\n"))
                .orElse("");
    }

    private String paragraphs() {
        if (status.obstacle != null) {
            return quotedMessage();
        }
        return switch (status.phase) {
            case Pending, Open, Planning -> queued() + blocked();
            case Applying -> blocked();
            case AwaitingApproval, Approved ->
                (needsApprovals() ? (status.outdatedSince == null ? blocked() : outdated()) : waiting()) + uncounted();
            case Refused, Reviewed, Drafted, Merged -> "";
            case Applied -> progress().needsMerge() ? notMerged() : "";
            case Rejected -> (status.rejections == null ? quotedMessage() : "") + ignored();
            case Withdrawn, Superseded, Expired -> quotedMessage();
            case Failed -> quotedMessage() + orphans();
        };
    }

    private String quotedMessage() {
        return "\n" + MarkdownText.fenced(progress().message());
    }

    private boolean needsPerson() {
        return progress().waitsFor(Actor.PLATFORM, Actor.REQUESTER);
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
        if (needsPerson() || progress().reason() == WaitReason.OTHER_APPROVER) {
            return "\nNext to act: " + actor() + ".\n" + quotedMessage();
        }
        return progress().cause().blocker().isPresent() ? quotedMessage() : "";
    }

    private String actor() {
        return progress().actor().orElse(Actor.HOLDPOINT).word();
    }

    private String waiting() {
        WaitReason reason = progress().reason();
        if (reason == WaitReason.BRANCH_RULES) {
            return "";
        }
        // The comment has a paragraph on staging.
        boolean explained =
                reason == WaitReason.STAGING && StagingText.current(status).isPresent();
        return needsPerson() || explained || UNQUOTED.contains(reason) ? blocked() : quotedMessage();
    }

    /** The unmet branch rules as a list, or nothing. The causes name checks and logins, which are untrusted. */
    String branchRules() {
        List<String> causes = progress().cause().unmet();
        if (causes.isEmpty()) {
            return "";
        }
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
                + (progress().waitsFor(Actor.PLATFORM) ? "platform team" : actor()) + " must act:**\n"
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
