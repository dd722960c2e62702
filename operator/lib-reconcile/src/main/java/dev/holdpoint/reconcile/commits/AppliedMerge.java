package dev.holdpoint.reconcile.commits;

import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.Repository;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The commit with which applied edits reached the base branch. It acts like a cherry-pick for a source that lacks it: if that source
 * then drops one of the edits, Git sees no edit at all, and the base branch keeps it.
 */
public record AppliedMerge(Repository repository, String commit) {
    private static final int MAX_SEARCHED = 200;

    /**
     * The merges of a change, given as namespace/name, among the base branch's commits after the fork, newest first. A change that was split
     * can have one for each stack.
     */
    static List<AppliedMerge> of(Repository repository, String change, String fork, String base) {
        List<AppliedMerge> merges = new ArrayList<>();
        Optional<String> at = Optional.of(base);
        for (int i = 0; i < MAX_SEARCHED && at.filter(it -> !it.equals(fork)).isPresent(); i++) {
            byte[] raw = repository.commit(at.orElseThrow());
            if (CommitText.trailers(raw, ChangeMessage.CHANGE).contains(change)
                    || CommitText.trailers(raw, ChangeMessage.SPLIT_FROM).contains(change)) {
                merges.add(new AppliedMerge(repository, at.orElseThrow()));
            }
            at = CommitText.parents(raw).stream().findFirst();
        }
        return merges;
    }

    /** Refuses the files in which a revision takes back edits of these merges, which are given newest first. */
    static List<EditFinding> findings(List<AppliedMerge> merges, String revision, String base) {
        return merges.stream()
                .flatMap(merge -> merge.takenBackBy(revision, MergeRule.PROPOSAL, base, path -> true).stream())
                .distinct()
                .map(path -> new EditFinding(
                        "edit-taken-back",
                        EditRules.printable(path),
                        "the change that this one supersedes was applied first, and this one takes back its edit of the file.",
                        "Run `holdpoint propose` again, which prints the commands that plan the removal. With kubectl, make the edits again on commit "
                                + merges.getFirst().commit() + "."))
                .toList();
    }

    /** The base branch just before the merge. */
    public String before() {
        return CommitText.parents(repository.commit(commit)).getFirst();
    }

    /**
     * The files in which a later version of the applied edits takes some of them back, so that a merge into the base would ignore that or
     * conflict. Leaves an unreferenced commit in the local repository.
     *
     * @param applied which of the merge's files were applied from an earlier version of this source
     */
    public NavigableSet<String> takenBackBy(String source, MergeRule rule, String base, Predicate<String> applied) {
        if (!repository.contains(base, commit) || repository.contains(source, commit)) {
            return new TreeSet<>();
        }
        NavigableSet<String> files = repository.touched(before(), commit).keySet().stream()
                .filter(applied)
                .collect(Collectors.toCollection(TreeSet::new));
        Optional<ThreeWayMerge> instead = ThreeWayMerge.of(repository, rule, before(), source);
        Optional<ThreeWayMerge> actual = ThreeWayMerge.of(repository, rule, base, source);
        if (instead.isEmpty() || actual.isEmpty()) {
            // Such a source is refused as unrelated or too large.
            return new TreeSet<>();
        }
        // The requester expects the base branch to be as if this version had been merged in place of the applied one.
        String expected = repository.write(new CommitDraft(
                List.of(commit),
                Optional.of(before()),
                instead.orElseThrow().writes(),
                PreviewCommit.OPERATOR,
                PreviewCommit.OPERATOR,
                Instant.EPOCH,
                "Replace the applied edits\n",
                Optional.empty()));
        SortedMap<String, Integer> touched = repository.touched(commit, expected);
        ThreeWayMerge meant = ThreeWayMerge.of(repository, rule, commit, base, expected, touched, files::contains);
        return meant.edits().keySet().stream()
                .filter(path -> !meant.agreesWith(actual.orElseThrow(), Set.of(path)))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
