package dev.holdpoint.review.text;

import dev.holdpoint.core.text.ShellQuoting;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The shell commands that revert commits of the base branch. They run one after another until one fails.
 *
 * @param commits newest first, at least one
 */
public record RevertCommands(String base, List<String> commits) {
    private static final int DIGITS = 12;

    /** For a pull request of its own. */
    public String onNewBranch() {
        String branch = "revert-" + abbreviate(commits.getFirst());
        return script(
                "git switch --no-track -c " + branch + " " + remoteBase(), revert(), "git push -u origin " + branch);
    }

    /** For an open pull request, whose branch may lack those commits, and may have got others from Holdpoint. */
    public String on(String branch) {
        return script(
                "git switch " + ShellQuoting.word(branch),
                "git merge --no-edit " + ShellQuoting.word("origin/" + branch),
                "git merge --no-edit " + remoteBase(),
                revert(),
                "git push origin " + ShellQuoting.word(branch));
    }

    /** Git also accepts {@code -m 1} for a commit that is no merge. */
    private String revert() {
        return "git revert --no-edit -m 1 "
                + commits.stream().map(RevertCommands::abbreviate).collect(Collectors.joining(" "));
    }

    private String remoteBase() {
        return ShellQuoting.word("origin/" + base);
    }

    private static String script(String... commands) {
        return "git fetch origin &&\n" + String.join(" &&\n", commands);
    }

    private static String abbreviate(String commit) {
        return commit.substring(0, DIGITS);
    }

    /** @param here whether the commands push to the pull request that shows them */
    static String markdown(String commands, boolean here) {
        return "\n" + MarkdownText.fence("sh", MarkdownText.lines(commands)) + "\n"
                + (here ? "" : "Then open a pull request from that branch, or run `holdpoint propose` on it. ")
                + "If Git reports a conflict, resolve it, commit, and run the remaining lines.\n";
    }
}
