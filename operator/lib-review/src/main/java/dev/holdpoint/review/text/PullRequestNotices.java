package dev.holdpoint.review.text;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.pullrequest.CommandProblem;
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
            | `/holdpoint cancel` | Withdraws the change. `/holdpoint withdraw` does the same. |
            | `/holdpoint unreject` | Withdraws your own "Request changes". |
            | `/holdpoint stop` | Interrupts the apply, as one Ctrl-C does. |
            | `/holdpoint help` | Shows this table. |
            """;

    /** The first line of the comment on applied edits that a pull request takes back. */
    public static final String TAKEN_BACK = "<!-- holdpoint:taken-back -->\n";

    private static final int MAX_FILES = 20;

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
    public static String reply(CommandProblem problem, String word) {
        return problem.text() + (word.isEmpty() ? "" : " It stopped at " + MarkdownText.code(word) + ".") + "\n"
                + (problem == CommandProblem.UNKNOWN ? USAGE : "");
    }

    /** The reply to {@code help}. */
    public static String help() {
        return "Write a command on the first line of a new comment. No comment approves a plan.\n" + USAGE;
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

    /** @param commands lead to the plan of the removal; they run one after another until one fails */
    public static String takenBack(List<String> files, String base, boolean fork, List<String> commands) {
        return TAKEN_BACK + "**Not planned: this branch takes back applied edits**\n\n"
                + "An earlier commit of this pull request was applied, and its edits were merged into "
                + MarkdownText.code(base) + ". The branch has since removed or changed those edits in:\n\n"
                + files.stream()
                        .limit(MAX_FILES)
                        .map(file -> "- " + MarkdownText.code(file) + "\n")
                        .collect(Collectors.joining())
                + (files.size() > MAX_FILES ? "- and " + (files.size() - MAX_FILES) + " more\n" : "")
                + "\nThe branch lacks that merge, so Git would keep the applied edits or report a conflict. **Update branch** does not help: it brings them back. To plan the removal, run"
                + (fork ? " this on your branch, with this repository as the remote `upstream`" : "") + ":\n\n"
                + MarkdownText.fence("sh", MarkdownText.lines(String.join(" &&\n", commands)))
                + "\nIf Git reports a conflict, resolve it, commit, and run the remaining lines. To keep the applied edits instead, close this pull request, or rebase it on "
                + MarkdownText.code(base) + " without the removal.\n";
    }

    public static String takenBackResolved() {
        return TAKEN_BACK + "An earlier commit took back applied edits and was not planned. That is resolved.\n";
    }

    /** For a source pull request whose plan is on a pull request of Holdpoint's own. */
    public static String linked(String stack, String summary, long number, String url) {
        return marker(stack) + "**" + summary + "** · stack " + MarkdownText.code(stack)
                + "\n\nHoldpoint cannot push to this branch, so the plan is in [pull request " + number + "](" + url
                + "). Review it there: approvals here do not count.\n";
    }

    /**
     * The reply to {@code unreject}, which the attestor carries out.
     *
     * @param dismissal how people end a request for changes on this forge
     */
    public static String unrejected(String dismissal) {
        return "Your earlier **Request changes** on this pull request, or on one whose edit it contains, is withdrawn as soon as this one has a plan to approve. A signed rejection needs `holdpoint withdraw`.\n\n"
                + "If the forge blocks the merge for that review, the change also waits until " + dismissal + ".\n";
    }

    /** The reply when a follow-up ends without an apply. */
    public static String leftOnBase(List<String> stacks, RevertCommands revert) {
        return "**This pull request's edit stays on " + MarkdownText.code(revert.base())
                + "**, because other stacks have applied it. It still comes with the next change of "
                + stacks.stream().map(MarkdownText::code).collect(Collectors.joining(", "))
                + ", unless somebody has rejected it. To revert it, run:\n"
                + RevertCommands.markdown(revert.onNewBranch(), false);
    }

    /** @param running the changes whose applies have not ended */
    public static String tooLate(String person, List<String> running) {
        return "The rejection by " + MarkdownText.code(person)
                + " came after the apply had been released, so it did not prevent it. It blocks any further plan of this pull request.\n\n"
                + (running.isEmpty()
                        ? "The apply has ended, so `holdpoint stop` has nothing to interrupt. To undo it, revert its edits in a new change.\n"
                        : "To interrupt the apply, comment `/holdpoint stop`, or run:\n\n"
                                + MarkdownText.fenced(running.stream()
                                        .map(change -> "holdpoint stop " + change)
                                        .collect(Collectors.joining("\n"))));
    }

    /** The reply to a review that counts for no plan. */
    public static String uncounted(String person, String why) {
        return "The review by " + MarkdownText.code(person) + " does not count:\n\n" + MarkdownText.fenced(why);
    }
}
