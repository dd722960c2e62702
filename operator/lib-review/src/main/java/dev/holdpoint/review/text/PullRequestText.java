package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.VoteStatus;
import dev.holdpoint.core.approval.DataConfirmation;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.text.ForgeReferences;
import dev.holdpoint.ports.ChangeOrigin;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The title, description and comment of a change's pull request. Text from the requester, the engine or the repository appears only
 * in code spans and fences.
 */
public final class PullRequestText {
    private static final String REVIEW_MARKER = "<!-- holdpoint:review -->\n";
    private static final String END_OF_REVIEW = "\n<!-- holdpoint:end -->\n";
    private static final Set<Phase> ENDS =
            EnumSet.of(Phase.Applied, Phase.Failed, Phase.Withdrawn, Phase.Superseded, Phase.Expired);
    /** A title that starts with one of these makes a draft on Gitea, Forgejo or GitLab. Stack names are in lower case. */
    private static final Set<String> DRAFT_PREFIXES = Set.of("wip: ", "draft: ");

    private static final int MAX_TITLE = 160;
    private static final int MAX_FINDINGS = 20;
    private static final int MAX_IGNORED = 10;

    private final InfrastructureChange change;
    private final ChangeStatus status;

    public PullRequestText(InfrastructureChange change) {
        this.change = change;
        this.status = change.getStatus();
    }

    /** The first line of the description and of the comment, by which Holdpoint finds them again. */
    public String marker() {
        PullRequestSource source = change.getSpec().source.pullRequest;
        if (source != null && status.pullRequest != null && source.number.equals(status.pullRequest.number)) {
            return PullRequestNotices.marker(change.getSpec().stacks.getFirst());
        }
        return marker(change.getMetadata().getUid());
    }

    /** The marker on the pull request that Holdpoint opened for the change with this UID. */
    public static String marker(String uid) {
        return "<!-- holdpoint:change  " + uid + " -->\n";
    }

    /** {@code STACK: title}, which becomes the subject of a squash commit. */
    public String title() {
        String stack = MarkdownText.line(change.getSpec().stacks.getFirst()) + ": ";
        String title = MarkdownText.line(change.getSpec().title)
                .replace('[', '(')
                .replace(']', ')')
                .replace('`', '\'');
        return ForgeReferences.disarm((DRAFT_PREFIXES.contains(stack) ? "Stack " : "")
                + (title.startsWith(stack) ? "" : stack)
                + Excerpt.marked(title, MAX_TITLE));
    }

    /** @param roster names the requester */
    public String description(Roster roster) {
        if (ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest) {
            return marker() + "Holdpoint cannot push to the branch of #" + change.getSpec().source.pullRequest.number
                    + ", so its plan is here. Review this pull request. Do not merge by hand: Holdpoint applies the approved plan, then merges both.\n";
        }
        if (ChangeOrigin.of(change) instanceof ChangeOrigin.Unapplied) {
            return marker() + "The base branch has commits that were never applied to the stack "
                    + MarkdownText.code(change.getSpec().stacks.getFirst())
                    + ". This pull request edits no file; approving it applies them.\n\n"
                    + block(change.getSpec().reasoning)
                    + "\nDo not merge by hand: Holdpoint applies the approved plan, then merges. Closing this pull request leaves the commits unapplied until the next change of the stack.\n";
        }
        return marker() + MarkdownText.code(RosterNames.of(roster, change.getSpec().requester))
                + " asks to change the stack "
                + MarkdownText.code(change.getSpec().stacks.getFirst()) + ":\n\n" + block(change.getSpec().reasoning)
                + "\nDo not merge by hand: Holdpoint applies the approved plan, then merges. Close this pull request to withdraw "
                + MarkdownText.code(change.getMetadata().getNamespace() + "/"
                        + change.getMetadata().getName()) + ".\n";
    }

    /** The state in a few words of our own, for the commit status. */
    public String summary() {
        return switch (status.phase) {
            case Pending, Open, Planning ->
                PermissionText.awaited(status).isPresent() ? "Waiting for permission to plan" : "Planning";
            case AwaitingApproval ->
                "Waiting for approval"
                        + (status.approvals == null ? "" : " (" + status.approvals.replace("/", " of ") + ")");
            case Refused -> "Refused";
            case Rejected -> "Rejected";
            case Approved -> "Approved, waiting for the apply";
            case Applying -> "Applying";
            case Applied -> "Applied";
            case Failed -> "Failed";
            case Withdrawn -> "Withdrawn";
            case Superseded -> "Superseded";
            case Expired -> "Expired";
        };
    }

    /**
     * The comment: the state of the change, then the review of the current round.
     *
     * @param note a sentence of our own; may be empty
     * @param review REVIEW.md, if this round has one
     * @param fullReview the URL of REVIEW.md, for when it must be cut
     * @param diff the unified diff of the commit that waits for permission; empty otherwise
     * @param limit the most characters
     */
    public String comment(String note, Optional<String> review, String fullReview, String diff, int limit) {
        String state = marker() + state();
        String head = state
                + PermissionText.of(change, diff, limit - state.length() - note.length())
                + StagingText.of(change)
                + ApplyProgressText.of(change)
                + RecoveryPointText.of(status)
                + (ENDS.contains(status.phase) ? "" : PreviousRoundText.of(status))
                + (note.isEmpty() ? "" : "\n" + note + "\n")
                + (review.isEmpty() ? findings() : "");
        if (review.isEmpty()) {
            return MarkdownCut.fit(head, limit, "More findings are in the change's status.");
        }
        // The review's own command is at its end, which a long review loses.
        boolean cut = head.length() + REVIEW_MARKER.length() + 2 + review.get().length() > limit;
        head += ApproverCommand.of(change)
                .filter(command -> status.phase == Phase.AwaitingApproval
                        && (cut || !review.get().contains(command)))
                .map(command ->
                        "\nTo approve, read the review, then run this in a clone:\n\n" + MarkdownText.command(command))
                .orElse("");
        // The review opens with a call to approve, which is outdated once the change has ended.
        boolean ended = ENDS.contains(status.phase);
        head += (ended ? "\n<details><summary>The plan as it was reviewed</summary>\n" : "") + "\n" + REVIEW_MARKER
                + "\n";
        String tail = ended ? END_OF_REVIEW + "\n</details>\n" : "";
        return head
                + MarkdownCut.fit(
                        review.get(),
                        limit - head.length() - tail.length(),
                        "**The review is too long for a comment. [Read all of it](" + fullReview
                                + ") before you approve.**")
                + tail;
    }

    /** The reply to {@code why}. */
    public String why(List<String> eligible) {
        String people = eligible.isEmpty() ? "" : "\nMay approve: " + names(eligible) + ".\n";
        String barred = status.phase != Phase.AwaitingApproval || status.plan.barred.isEmpty()
                ? ""
                : "\nMay not approve, as requester, owner, author or pusher: " + names(status.plan.barred) + ".\n";
        return "**" + summary() + "** · change "
                + MarkdownText.code(change.getMetadata().getNamespace() + "/"
                        + change.getMetadata().getName())
                + (status.nextActor == null ? "" : " · next to act: " + status.nextActor) + "\n\n"
                + block(status.message) + people + barred + confirmation() + missingTags() + ignored() + findings();
    }

    private static String names(List<String> people) {
        return people.stream().map(MarkdownText::code).collect(Collectors.joining(", "));
    }

    /** The review in a comment that was written earlier. */
    public static Optional<String> reviewIn(String comment) {
        String start = "\n" + REVIEW_MARKER + "\n";
        int from = comment.indexOf(start);
        int to = comment.lastIndexOf(END_OF_REVIEW);
        return from < 0
                ? Optional.empty()
                : Optional.of(
                        comment.substring(from + start.length(), to < from + start.length() ? comment.length() : to));
    }

    private String state() {
        PullRequestSource source = change.getSpec().source.pullRequest;
        String line = "**" + summary() + "** · "
                + (source == null
                        ? ""
                        : "stack " + MarkdownText.code(change.getSpec().stacks.getFirst()) + " at " + source.commit
                                + " · ")
                + "round " + status.round;
        return switch (status.phase) {
            case Pending, Open, Planning, Approved, Applying -> line + approvers() + "\n" + blocked();
            case AwaitingApproval -> line + approvers() + "\n" + blocked() + confirmation() + missingTags() + ignored();
            case Refused -> line + " · nothing will be applied\n";
            case Applied -> line + approvers() + serials() + "\n" + blocked();
            case Rejected, Withdrawn, Superseded, Expired -> line + "\n\n" + block(status.message);
            case Failed -> line + approvers() + serials() + "\n\n" + failure();
        };
    }

    private String approvers() {
        if (status.phase == Phase.AwaitingApproval && status.approvals != null && status.approvals.startsWith("0/")) {
            // Any votes in the status are the previous round's.
            return "";
        }
        boolean current = status.approval != null && status.round.equals(status.approval.round);
        List<String> names = current
                ? status.approval.approvers
                : votes().filter(vote -> "approve".equals(vote.decision))
                        .map(vote -> vote.person)
                        .distinct()
                        .toList();
        return names.isEmpty() ? "" : " · approved by " + names(names);
    }

    /** The votes in the status are the previous round's until the attestor has counted this one. */
    private Stream<VoteStatus> votes() {
        return status.phase == Phase.AwaitingApproval && status.votes != null ? status.votes.stream() : Stream.empty();
    }

    private String serials() {
        OutcomeStatus outcome = status.outcome;
        return outcome == null || outcome.serialBefore == null || outcome.serialAfter == null
                ? ""
                : " · state serial " + outcome.serialBefore + " → " + outcome.serialAfter;
    }

    private String blocked() {
        boolean person = "platform".equals(status.nextActor) || "requester".equals(status.nextActor);
        return person ? "\nNext to act: " + status.nextActor + ".\n\n" + block(status.message) : "";
    }

    /** At the top, because people approve without scrolling, and a long review is cut before its "How to approve". */
    private String confirmation() {
        return status.phase != Phase.AwaitingApproval || status.plan == null || status.plan.confirm == null
                ? ""
                : "\n" + DataLoss.request(status.plan.confirm);
    }

    /** A tag that lacked an address stays in Git after its signer has approved again. */
    private boolean isRepeated(VoteStatus vote) {
        return vote.finding.startsWith(DataConfirmation.RULE)
                && votes().anyMatch(other ->
                        other.person.equals(vote.person) && other.decision != null && other.tag != null);
    }

    private String missingTags() {
        long signed = votes().filter(vote -> "approve".equals(vote.decision) && vote.tag != null)
                .map(vote -> vote.person)
                .distinct()
                .count();
        boolean clicked = votes().anyMatch(vote -> "approve".equals(vote.decision) && vote.review != null);
        long missing = status.plan == null || status.plan.signedTags == null ? 0 : status.plan.signedTags - signed;
        return clicked && missing > 0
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

    private String failure() {
        OutcomeStatus outcome = status.outcome;
        String orphans = outcome == null || outcome.orphans == null || outcome.orphans.isEmpty()
                ? ""
                : "\nThese resources may exist without being in the state:\n\n"
                        + block(Excerpt.marked(String.join("\n", outcome.orphans), 4000));
        return block(status.message) + orphans;
    }

    /** A refusal before there is a plan has no review. */
    private String findings() {
        if (status.phase != Phase.Refused || status.findings == null) {
            return "";
        }
        StringBuilder out = new StringBuilder();
        for (FindingStatus finding :
                status.findings.stream().limit(MAX_FINDINGS).toList()) {
            out.append("\n### ").append(MarkdownText.code(finding.rule));
            if (finding.address != null) {
                out.append(" in ").append(MarkdownText.code(finding.address));
            }
            String remedies = finding.remedy == null
                    ? ""
                    : finding.remedy.stream()
                            .map(step -> "\nWhat to do: " + step)
                            .collect(Collectors.joining());
            out.append("\n\n").append(block(finding.saw + remedies));
        }
        int more = status.findings.size() - MAX_FINDINGS;
        return out + (more > 0 ? "\n" + more + " more findings are in the change's status.\n" : "");
    }

    private static String block(String text) {
        return MarkdownText.fenced(Objects.requireNonNullElse(text, ""));
    }
}
