package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.text.ForgeReferences;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.review.redaction.CredentialFormats;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The title, description and comment of a change's pull request. Text from the requester, the engine or the repository appears only
 * in code spans and fences.
 */
public final class PullRequestText {
    private static final String REVIEW_MARKER = "<!-- holdpoint:review -->\n";
    private static final String END_OF_REVIEW = "\n<!-- holdpoint:end -->\n";
    static final String AS_REVIEWED = "The plan as it was reviewed";
    /** A title that starts with one of these makes a draft on Gitea, Forgejo or GitLab. Stack names are in lower case. */
    private static final Set<String> DRAFT_PREFIXES = Set.of("wip: ", "draft: ");

    private static final int MAX_TITLE = 160;
    private static final int MAX_FINDINGS = 20;

    private final InfrastructureChange change;
    private final ChangeStatus status;
    private final StateText state;

    public PullRequestText(InfrastructureChange change) {
        this.change = change;
        this.status = change.getStatus();
        this.state = new StateText(status);
    }

    /** The first line of the description and of the comment, by which Holdpoint finds them again. */
    public String marker() {
        if (ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest source
                && status.pullRequest != null
                && Objects.equals(status.pullRequest.number, source.number())) {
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
        String title = MarkdownText.line(CredentialFormats.masked(change.getSpec().title))
                .replace('[', '(')
                .replace(']', ')')
                .replace('`', '\'');
        return ForgeReferences.disarm((DRAFT_PREFIXES.contains(stack) ? "Stack " : "")
                + (title.startsWith(stack) ? "" : stack)
                + Excerpt.marked(title, MAX_TITLE));
    }

    /** @param roster names the requester */
    public String description(Roster roster) {
        if (ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest source) {
            return marker() + "Holdpoint cannot push to the branch of #" + source.number()
                    + ", so its plan is here. Review this pull request. Do not merge by hand: Holdpoint applies the approved plan, then merges both.\n";
        }
        if (ChangeOrigin.of(change) instanceof ChangeOrigin.Unapplied) {
            return marker() + "The base branch has commits that were never applied to the stack "
                    + MarkdownText.code(change.getSpec().stacks.getFirst())
                    + ". This pull request edits no file; approving it applies them.\n\n"
                    + block(reasoning())
                    + "\nDo not merge by hand: Holdpoint applies the approved plan, then merges. Closing this pull request leaves the commits unapplied until the next change of the stack.\n";
        }
        return marker() + MarkdownText.code(RosterNames.of(roster, change.getSpec().requester))
                + " asks to change the stack "
                + MarkdownText.code(change.getSpec().stacks.getFirst()) + ":\n\n"
                + block(reasoning())
                + (state.isAdvice()
                        ? "\nHoldpoint only reviews this stack. Merge and apply as usual."
                        : "\nDo not merge by hand: Holdpoint applies the approved plan, then merges.")
                + " Close this pull request to withdraw the change.\n";
    }

    private String reasoning() {
        return CredentialFormats.masked(Objects.requireNonNullElse(change.getSpec().reasoning, ""));
    }

    /** The state in a few words of our own, for the commit status. */
    public String summary() {
        return state.progress().headline();
    }

    /**
     * The comment: the state of the change, then the review of the current round.
     *
     * @param note a sentence of our own; may be empty
     * @param review REVIEW.md, if this round has one
     * @param fullReview the URL of REVIEW.md; empty if this round has none
     * @param diff the unified diff of the commit that waits for permission; empty otherwise
     * @param limit the most characters
     */
    public String comment(String note, Optional<String> review, String fullReview, String diff, int limit) {
        String top = marker()
                + firstLine(fullReview, review.isPresent() && !state.hasEnded())
                + UncoveredStacks.of(List.of(change)).warning()
                + RejectionText.paragraphs(List.of(change))
                + state.branchRules()
                + state.details()
                + (status.phase == Phase.Drafted ? howToMarkReady() : "");
        String head = top + progress(note, review.isPresent(), diff, limit - top.length());
        if (review.isEmpty()) {
            return MarkdownCut.fit(
                    head + state.confirmation() + StagingText.howToSkip(change),
                    limit,
                    "More findings are in the change's status.");
        }
        // The review opens with a call to approve, which is outdated once the change has ended.
        head += (state.hasEnded() ? LimitedPage.detailsStart(AS_REVIEWED) : "") + "\n" + REVIEW_MARKER + "\n";
        String tail = END_OF_REVIEW + (state.hasEnded() ? "\n</details>\n" : StagingText.howToSkip(change));
        String linked = ChangesSection.withAbsoluteLink(review.get(), fullReview);
        return head
                + fit(
                        state.hasEnded() ? ReviewParts.of(linked).withoutApproval() : linked,
                        fullReview,
                        limit - head.length() - tail.length())
                + tail;
    }

    /** @param aboveReview whether an unfolded review follows, which names the stack, the round and the required approvals */
    private String firstLine(String fullReview, boolean aboveReview) {
        Optional<String> commit = ChangeOrigin.pullRequest(change).map(ChangeOrigin.PullRequest::commit);
        String stack = MarkdownText.code(change.getSpec().stacks.getFirst());
        String place = aboveReview
                ? commit.map(id -> " · commit " + id).orElse("")
                : commit.map(id -> " · stack " + stack + " at " + id).orElse("") + " · round " + status.round;
        return "**" + new StateHeadline(state.progress()).text(!aboveReview) + "**" + place + state.facts()
                + (fullReview.isEmpty() ? "" : " · " + link(fullReview)) + "\n";
    }

    /** The paragraph on a planned draft. */
    String howToMarkReady() {
        Optional<ChangeOrigin.PullRequest> source = ChangeOrigin.pullRequest(change);
        String start = "\nAn approval given now never counts. To call reviewers, ";
        if (source.isPresent() && source.get().parent().isEmpty()) {
            return start + "mark #" + source.get().number() + " as ready for review.\n";
        }
        String name = source.flatMap(ChangeOrigin.PullRequest::parent)
                .map(ChangeIds::of)
                .orElse(ChangeIds.of(change))
                .toString();
        return start + "the requester runs:\n\n" + MarkdownText.command(CommandText.ready(name));
    }

    static String link(String fullReview) {
        return "[REVIEW.md](" + fullReview + ")";
    }

    /**
     * The paragraphs on what has happened in this round; empty or starting with an empty line.
     *
     * @param room the characters into which the diff must fit with its request
     */
    String progress(String note, boolean hasReview, String diff, int room) {
        String rest = NextCommand.remedy(change).map(NextCommand::markdown).orElse("")
                + StagingText.of(change)
                + CloudFormationNotice.of(status)
                        .map(notice -> "\n" + notice + "\n")
                        .orElse("")
                + ApplyProgressText.of(change, note.contains("`/holdpoint plan`"))
                + RecoveryPointText.of(status)
                + (state.hasEnded() ? "" : PreviousRoundText.of(status))
                + (note.isEmpty() ? "" : "\n" + note + "\n")
                + (hasReview ? "" : findings());
        return PermissionText.of(change, diff, room - rest.length()) + rest;
    }

    /** A review that is cut keeps what an approver needs from its end. */
    private String fit(String review, String fullReview, int limit) {
        if (review.length() <= limit) {
            return review;
        }
        ReviewParts parts = ReviewParts.of(review);
        String end = ApproverCommand.of(change)
                        .map(command -> "\nTo approve, read the review, then run this in a clone:\n\n"
                                + MarkdownText.command(command))
                        .orElse("")
                + parts.setup();
        String confirmation = state.confirmation();
        String body = MarkdownCut.fit(
                parts.body(),
                limit - confirmation.length() - end.length(),
                "**The review is too long for a comment. [Read all of it](" + fullReview + ") before you approve.**");
        return body + (body.contains(confirmation) ? "" : confirmation) + end;
    }

    /** The reply to {@code why}. */
    public String why(List<String> eligible) {
        String people = eligible.isEmpty() ? "" : "\nMay approve: " + names(eligible) + ".\n";
        String barred = status.phase != Phase.AwaitingApproval || status.plan.barred.isEmpty()
                ? ""
                : "\nMay not approve, as requester, owner, author or pusher: " + names(status.plan.barred) + ".\n";
        return "**" + summary() + "** · change "
                + MarkdownText.code(ChangeIds.of(change).toString())
                + state.progress()
                        .actor()
                        .map(next -> " · next to act: " + next.word())
                        .orElse("") + "\n\n"
                + block(state.progress().message()) + state.link() + people + barred + state.confirmation()
                + state.uncounted() + findings();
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
