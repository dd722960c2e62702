package dev.holdpoint.review.text;

import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Holdpoint's replies to commands, and its comments on a pull request that has no plan. */
public final class PullRequestNotices {
    private static final String USAGE = """

            | Comment | Effect |
            |---|---|
            | `/holdpoint plan` | Plans again. Options: `-replace=ADDRESS`, `-target=ADDRESS`, `-refresh-only`, `-refresh=false`, `-expect=delete:N`, `-expect=replace:N`, `-expect=forget:N`, `-decommission`. |
            | `/holdpoint plan COMMIT` | Allows that commit of a fork or an unknown author to be planned. |
            | `/holdpoint allow COMMIT` | Allows the new capabilities of that commit to run in a plan. |
            | `/holdpoint why` | Says what the change is waiting for. |
            | `/holdpoint withdraw` | Withdraws the change. |
            | `/holdpoint stop` | Interrupts the apply, as one Ctrl-C does. |
            """;

    /** Why a command was not carried out. */
    public enum Problem {
        SEVERAL_STACKS(
                "Targets and refresh modes are for one stack, and this pull request edits several. Repair that stack with `holdpoint propose` and `--stack`."),
        NO_OPTIONS(
                "This change applies the whole base branch. For targets or a refresh mode, run `holdpoint propose` and `--stack`."),
        UNKNOWN("Holdpoint does not understand this command."),
        EDITED("Holdpoint ignores edited comments, because others can edit them. Post the command as a new comment."),
        NO_APPROVAL(
                "No comment approves or applies. Approve as the plan's comment describes; Holdpoint then applies and merges."),
        ONLY_OBSERVED(
                "Holdpoint only observes here: its review is advice, and nothing can be approved. Merge and apply as usual."),
        TOO_MANY(
                "A change can replace at most 64 resources and have 32 targets, with addresses of at most 512 characters."),
        NOT_YOURS("Only the pull request's author and the stack's approvers can do this."),
        OTHER_COMMIT(
                "This is not the pull request's current commit in full. Copy all 40 digits from Holdpoint's comment."),
        NO_CHANGE("This pull request has no change: Holdpoint has not planned any of its commits."),
        NO_STACK("This pull request edits no stack that plans pull requests, so there is nothing to plan."),
        TOO_LATE(
                "The change cannot be withdrawn: its apply has started, or it has ended. An approver can interrupt a running apply with `/holdpoint stop`."),
        NOTHING_TO_STOP(
                "No apply was queued or running here. To keep the change from being applied, comment `/holdpoint withdraw`."),
        MAY_NOT_STOP("Only a person who may approve this stack can stop its apply."),
        AUTOMATIC(
                "Holdpoint plans this change again by itself when its inputs change. For other edits or options, or after a lift, its requester runs `holdpoint propose` again."),
        NOTHING_UNAPPLIED("The base branch has no unapplied commits for this stack any more."),
        NOTHING_TO_ALLOW("No commit is waiting for permission here."),
        NOT_ELIGIBLE("Only a person who may approve this change can allow it. See Holdpoint's comment."),
        TAG_ONLY(
                "This stack does not count the forge's reviews at tier high, so only a signed tag can allow a commit. See Holdpoint's comment."),
        ON_ORIGINAL("Post this command on the original pull request."),
        NOT_ALLOWED(
                "This commit is planned only after an approver who neither wrote nor pushed it allows it. See Holdpoint's comment.");

        private final String text;

        Problem(String text) {
            this.text = text;
        }
    }

    private PullRequestNotices() {}

    /** The first line of the one comment that a stack has on an ordinary pull request. */
    public static String marker(String stack) {
        return "<!-- holdpoint:stack "
                + Sha256.of(stack.getBytes(StandardCharsets.UTF_8)).shortName(16) + " -->\n";
    }

    /** The first line of the reply to a comment. */
    public static String replyMarker(long comment) {
        return "<!-- holdpoint:reply " + comment + " -->\n";
    }

    /** @param word the commenter's text that caused it; may be empty */
    public static String reply(Problem problem, String word) {
        return problem.text + (word.isEmpty() ? "" : " It stopped at " + MarkdownText.code(word) + ".") + "\n"
                + (problem == Problem.UNKNOWN ? USAGE : "");
    }

    /** @param others the stacks whose applies the commenter may not stop */
    public static String stopping(boolean kill, List<String> others) {
        return (kill
                        ? "The engine is killed if it was asked to stop before, and interrupted otherwise."
                        : "Stopping the apply: the engine starts nothing new, and stores the state. If it does not exit, comment `/holdpoint stop -kill`.")
                + " " + ObstacleText.KILL_WARNING + "\n\nHoldpoint's comment shows the result.\n"
                + (others.isEmpty()
                        ? ""
                        : "\n**Not stopped, because you may not approve them:** "
                                + others.stream().map(MarkdownText::code).collect(Collectors.joining(", ")) + "\n");
    }

    public static String needsPermission(String stack, String commit, boolean fork) {
        return marker(stack) + "**Not planned yet** · stack " + MarkdownText.code(stack) + "\n\n"
                + (fork
                        ? "This pull request comes from a fork."
                        : "The author or a pusher of this pull request is not on the roster for this stack.")
                + " A plan runs its code with the stack's read-only cloud role. After reading the diff, an approver can allow this commit with the comment:\n\n"
                + "`/holdpoint plan " + commit + "`\n\nThis allows one plan. It is not an approval.\n";
    }

    /** The reply to {@code plan} when the next plan gets a pull request of its own. */
    public static String plannedAs(String change) {
        return "The commits are planned again as the change " + MarkdownText.code(change) + ".\n";
    }

    /** @param problem may quote names from the repository */
    public static String notPlanned(String problem) {
        return marker("") + "**Not planned**\n\n" + MarkdownText.fenced(problem);
    }

    /** For a source pull request whose plan is on a pull request of Holdpoint's own. */
    public static String linked(String stack, String summary, long number, String url) {
        return marker(stack) + "**" + summary + "** · stack " + MarkdownText.code(stack)
                + "\n\nHoldpoint cannot push to this branch, so the plan is in [pull request " + number + "](" + url
                + "). Review it there: approvals here do not count.\n";
    }
}
