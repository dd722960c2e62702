package dev.holdpoint.reconcile.commits;

import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.ports.git.Repository;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Describes the conflicts of a merge, each with the change or commit on the base branch that caused it. */
record MergeConflicts(ThreeWayMerge merge, String fork, BaseBranch target) {
    private static final int MAX_COMMITS = 100;
    private static final int MAX_TRACED_FILES = 5;
    private static final int SHORT_COMMIT = 12;

    List<EditFinding> findings(Requested requested) {
        String remedy = requested == Requested.PROPOSAL
                ? "Bring your checkout up to date (`git pull --rebase --autostash origin " + target.branch()
                        + "`), resolve the conflict, and " + requested.revise() + "."
                : "Merge " + target.branch() + " into the branch or rebase it, resolve the conflict, and push again.";
        List<EditFinding> findings = new ArrayList<>();
        for (String path : merge.conflicts()) {
            Optional<String> cause = findings.size() < MAX_TRACED_FILES ? firstConflicting(path) : Optional.empty();
            findings.add(new EditFinding(
                    "edit-conflict",
                    EditRules.printable(path),
                    "these edits conflict with those made on " + target.branch()
                            + cause.map(commit -> " by " + name(commit)).orElse(" meanwhile") + ".",
                    remedy));
        }
        return findings;
    }

    /** The oldest such commit stays the same while the base branch moves on, and so does the refusal. */
    private Optional<String> firstConflicting(String path) {
        Repository repository = merge.repository();
        SortedMap<String, Integer> touched = repository.touched(fork, merge.source());
        List<String> line = firstParents(target.base()).toList();
        return line.size() == MAX_COMMITS
                ? Optional.empty()
                : line.reversed().stream()
                        .filter(commit -> ThreeWayMerge.meets(
                                repository.touched(parents(commit).getFirst(), commit), path))
                        .filter(commit -> !ThreeWayMerge.of(
                                        repository, merge.rule(), fork, commit, merge.source(), touched, path::equals)
                                .conflicts()
                                .isEmpty())
                        .findFirst();
    }

    private Stream<String> firstParents(String head) {
        return Stream.iterate(
                        head,
                        commit -> !commit.equals(fork) && !parents(commit).isEmpty(),
                        commit -> parents(commit).getFirst())
                .limit(MAX_COMMITS);
    }

    private List<String> parents(String commit) {
        return CommitText.parents(merge.repository().commit(commit));
    }

    private String name(String commit) {
        byte[] raw = merge.repository().commit(commit);
        List<String> changes = CommitText.trailers(raw, ChangeMessage.CHANGE);
        return (changes.size() == 1
                        ? "the change " + EditRules.printable(changes.getFirst())
                        : "commit " + commit.substring(0, SHORT_COMMIT))
                + " (" + EditRules.printable(CommitText.subject(raw)) + ")";
    }
}
