package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.text.ShellQuoting;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.commits.AppliedMerge;
import dev.holdpoint.reconcile.commits.MergeRule;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.text.PullRequestNotices;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The files in which a pull request takes back edits that were applied from one of its earlier commits, and merged without that commit.
 *
 * @param merges those that the source lacks, oldest first
 */
record TakenBackEdits(IntakeSubject subject, SortedSet<String> files, List<AppliedMerge> merges) {

    /** Empty if it takes nothing back. */
    static Optional<TakenBackEdits> of(IntakeSubject subject) {
        Repository repository = subject.context().repository();
        String base = subject.context().baseHead();
        Map<String, Set<String>> pathsByMerge = new HashMap<>();
        boolean pushedSince = false;
        for (InfrastructureChange change : merged(subject)) {
            ChangeOrigin.PullRequest source = ChangeOrigin.pullRequest(change).orElseThrow();
            String merge = change.getStatus().outcome.merged;
            if (!source.paths().isEmpty()
                    && repository.contains(base, merge)
                    && !repository.contains(subject.source(), merge)) {
                pathsByMerge.computeIfAbsent(merge, any -> new HashSet<>()).addAll(source.paths());
                pushedSince |= !source.commit().equals(subject.source());
            }
        }
        if (!pushedSince) {
            return Optional.empty();
        }
        List<AppliedMerge> merges = pathsByMerge.keySet().stream()
                .sorted((one, other) ->
                        Boolean.compare(repository.contains(one, other), repository.contains(other, one)))
                .map(merge -> new AppliedMerge(repository, merge))
                .toList();
        SortedSet<String> files = new TreeSet<>();
        merges.forEach(merge -> files.addAll(merge.takenBackBy(
                subject.source(),
                MergeRule.ofBranch(subject.pull().head()),
                base,
                pathsByMerge.get(merge.commit())::contains)));
        return files.isEmpty() ? Optional.empty() : Optional.of(new TakenBackEdits(subject, files, merges));
    }

    private static List<InfrastructureChange> merged(IntakeSubject subject) {
        return subject.all().stream()
                .filter(change -> ChangeGroup.phase(change) == Phase.Applied
                        && change.getStatus().outcome != null
                        && change.getStatus().outcome.merged != null)
                .toList();
    }

    /** Removes the commands from the comment, if there is one, because running them again would undo later work. */
    static void resolve(IntakeSubject subject) {
        if (!merged(subject).isEmpty()
                && subject.discussion()
                        .forge()
                        .comment(subject.pull().number(), Optional.empty(), PullRequestNotices.TAKEN_BACK)
                        .isPresent()) {
            subject.notice(PullRequestNotices.takenBackResolved());
        }
    }

    String notice() {
        return PullRequestNotices.takenBack(
                List.copyOf(files), subject.pull().base(), subject.pull().head().isEmpty(), commands());
    }

    /** The branch gets each merge into its history, and none of that merge's edits. Git then sees the removal. */
    private List<String> commands() {
        Forge.PullRequest pull = subject.pull();
        List<String> commands = new ArrayList<>();
        boolean fork = pull.head().isEmpty();
        String branch = ShellQuoting.word(pull.head());
        commands.add(fork ? "git fetch upstream" : "git fetch origin");
        if (!fork) {
            commands.add("git switch " + branch);
            commands.add("git merge --ff-only " + pull.headCommit());
        }
        // A merge of the base branch on top of the source has brought the edits back.
        boolean restored =
                merges.stream().anyMatch(merge -> merge.repository().contains(pull.headCommit(), merge.commit()));
        if (restored) {
            commands.add("git reset --keep " + subject.source());
        }
        for (AppliedMerge merge : merges) {
            commands.add("git merge --no-edit " + merge.before());
            commands.add("git merge -s ours -m 'Take back applied edits' " + merge.commit());
        }
        commands.add("git push"
                + (restored ? " --force-with-lease" + (fork ? "" : "=" + branch + ":" + pull.headCommit()) : "")
                + (fork ? "" : " origin " + branch));
        return commands;
    }
}
