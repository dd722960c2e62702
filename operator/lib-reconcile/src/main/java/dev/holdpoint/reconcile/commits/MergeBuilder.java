package dev.holdpoint.reconcile.commits;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.Repository;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** Builds the commit that brings a change's edits, and nothing else, to the current head of the base branch. */
public final class MergeBuilder {
    private final Repository repository;
    private final OperatorIdentity operator;

    public MergeBuilder(Repository repository, OperatorIdentity operator) {
        this.repository = repository;
        this.operator = operator;
    }

    /** What is to be done about a merge. */
    public sealed interface Merge {
        /** The merge commit: first parent the base head, second the change commit. */
        record Ready(CommitDraft draft) implements Merge {}

        /** The base branch holds the change since this commit. */
        record AlreadyMerged(String commit) implements Merge {}

        /** The base branch has conflicting edits of these files; a person must bring the edits over. */
        record Conflict(SortedSet<String> files) implements Merge {}

        /** The base branch no longer holds the commit that the change stands on. */
        record BaseRewritten(String base) implements Merge {}
    }

    /**
     * Merges.
     *
     * @param changeCommit the commit with the edits, never the preview
     * @param baseHead head of the base branch now
     * @param trailers what the merge commit says besides the change's name and UID
     * @param when time of the merge commit
     */
    public Merge merge(
            InfrastructureChange change,
            String changeCommit,
            String baseHead,
            SequencedMap<String, String> trailers,
            Instant when) {
        if (repository.contains(baseHead, changeCommit)) {
            return new Merge.AlreadyMerged(firstWith(baseHead, changeCommit));
        }
        String base = onlyParent(changeCommit);
        if (!repository.contains(baseHead, base)) {
            return new Merge.BaseRewritten(base);
        }
        SortedMap<String, Integer> touched = repository.touched(base, changeCommit);
        ThreeWayMerge merge =
                ThreeWayMerge.of(repository, MergeRule.of(change), base, baseHead, changeCommit, touched, path -> true);
        if (!merge.conflicts().isEmpty()) {
            return new Merge.Conflict(merge.conflicts());
        }
        SortedSet<String> moved = new TreeSet<>(merge.edits().keySet());
        moved.removeAll(touched.keySet());
        if (!moved.isEmpty()) {
            // The plan showed the edits at their old paths. The new ones may belong to another stack.
            return new Merge.Conflict(moved);
        }
        if (touched.keySet().stream().anyMatch(PullRequestCommits::isPreviewFile)) {
            throw new IllegalArgumentException("a preview is not merged: " + changeCommit);
        }
        return new Merge.Ready(new CommitDraft(
                List.of(baseHead, changeCommit),
                Optional.of(baseHead),
                merge.writes(),
                operator.ident(),
                operator.ident(),
                when,
                ChangeMessage.merge(change, trailers),
                Optional.of(operator.signer())));
    }

    /** Down the first parents to where the change came in. */
    private String firstWith(String head, String changeCommit) {
        String at = head;
        for (List<String> parents = parents(at); !parents.isEmpty(); parents = parents(at)) {
            if (!repository.contains(parents.getFirst(), changeCommit)) {
                return at;
            }
            at = parents.getFirst();
        }
        return at;
    }

    private String onlyParent(String commit) {
        List<String> parents = parents(commit);
        if (parents.size() != 1) {
            throw new IllegalArgumentException("a change commit has one parent, " + commit + " has " + parents.size());
        }
        return parents.getFirst();
    }

    private List<String> parents(String commit) {
        return new String(repository.commit(commit), StandardCharsets.ISO_8859_1)
                .lines()
                .skip(1)
                .takeWhile(line -> line.startsWith("parent "))
                .map(line -> line.substring("parent ".length()))
                .toList();
    }
}
