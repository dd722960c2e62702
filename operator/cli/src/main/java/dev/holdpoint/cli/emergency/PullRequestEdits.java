package dev.holdpoint.cli.emergency;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.clone.ChangeRemote;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.ports.forge.ForgeProfile;
import java.util.List;
import java.util.Optional;

/** The edits of a pull request, from where it left the base branch. The base branch's own commits may be unapplied, and stay out. */
record PullRequestEdits(long number, String fork, String head) {
    /**
     * Empty if neither the remote nor the clone has the pull request. The clone keeps it for a later run without the forge.
     *
     * @param applied used as the fork of a pull request that was merged by a fast-forward
     */
    static Optional<PullRequestEdits> find(
            ChangeRemote remote, String baseBranch, long number, Optional<String> applied, boolean offline) {
        GitWork git = remote.git();
        String kept = "refs/holdpoint-pulls/" + remote.name() + "/" + number;
        String base = "refs/remotes/" + remote.name() + "/" + baseBranch;
        if (!offline) {
            git.fetch(remote.name(), "+" + RefNames.HEADS + baseBranch + ":" + base);
            for (String ref : ForgeProfile.allPullRequestRefs(Long.toString(number))) {
                if (git.fetch(remote.name(), "+" + ref + ":" + kept).exit() == 0) {
                    break;
                }
            }
        }
        return remote.local()
                .commit(kept)
                .map(it -> belowReview(git, it))
                .flatMap(head -> fork(git, base, head)
                        .or(() -> applied.flatMap(it -> git.find("merge-base", it, head)))
                        .map(fork -> new PullRequestEdits(number, fork, head)));
    }

    /** The head of a pull request that Holdpoint opened is a commit with the review's files. */
    private static String belowReview(GitWork git, String head) {
        List<String> files = List.of(git.find("diff-tree", "-r", "-z", "--name-only", "--no-commit-id", head)
                .orElse("")
                .split("\0"));
        return files.stream().allMatch(it -> RepoPath.isWithin(it, ".holdpoint/changes"))
                ? git.value("rev-parse", head + "^")
                : head;
    }

    /** For a merged pull request, the base branch counts as it was before that merge. */
    private static Optional<String> fork(GitWork git, String base, String head) {
        String before = git.succeeds("merge-base", "--is-ancestor", head, base)
                ? git.value("rev-list", "--first-parent", "--ancestry-path", head + ".." + base)
                        .lines()
                        .reduce((newer, older) -> older)
                        .map(merge -> merge + "^")
                        .orElse(head)
                : base;
        return git.find("merge-base", before, head).filter(fork -> !fork.equals(head));
    }

    /**
     * Adds the edits as one commit, which is empty if the checkout has them. Where two emergencies edited the same lines, the later
     * one was applied last.
     */
    String command() {
        return "git cherry-pick -X theirs --keep-redundant-commits \"$(git commit-tree -p " + fork + " -m "
                + ShellWord.of("Edits of pull request " + number) + " " + ShellWord.of(head + "^{tree}") + ")\"";
    }
}
