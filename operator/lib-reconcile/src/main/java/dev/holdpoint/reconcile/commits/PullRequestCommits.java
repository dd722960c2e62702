package dev.holdpoint.reconcile.commits;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.intake.Requester;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.Repository;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Reads the commits of a pull request. A neutral commit leaves its edits as they are: an empty commit, a clean merge of the base
 * branch, or a commit with the review files that earlier releases added.
 *
 * @param base a commit of the base branch, usually its head
 */
public record PullRequestCommits(Repository repository, String base) {
    /** A longer run of neutral commits means that something keeps pushing them. */
    public static final int MAX_NEUTRAL = 50;

    /** As many as a repository reads. */
    private static final int MAX_AUTHORS = 1000;

    public static boolean isPreviewFile(String path) {
        return RepoPath.isWithin(path, ".holdpoint") && !RepoPath.isSettings(path);
    }

    /** The newest commit at or below the head that is not neutral. */
    public String source(String head) {
        return downToSource(head).getLast();
    }

    /** The head and its first parents, down to the {@link #source}. */
    public List<String> downToSource(String head) {
        List<String> commits = new ArrayList<>(List.of(head));
        while (commits.size() <= 2 * MAX_NEUTRAL && isNeutral(commits.getLast())) {
            commits.add(CommitText.parents(repository.commit(commits.getLast())).getFirst());
        }
        return commits;
    }

    /** The first commit of a branch is never neutral, because a branch without edits needs a source too. */
    boolean isNeutral(String commit) {
        List<String> parents = CommitText.parents(repository.commit(commit));
        boolean unchanged = switch (parents.size()) {
            case 1 -> differsOnlyInPreview(parents.getFirst(), commit);
            case 2 ->
                repository.contains(base, parents.getLast())
                        && ThreeWayMerge.giveTheSame(
                                repository,
                                rule(commit, ChangeMessage.ADDED_BLOCKS),
                                parents.getLast(),
                                parents.getFirst(),
                                commit);
            default -> false;
        };
        return unchanged && !repository.contains(base, parents.getFirst());
    }

    /**
     * Holdpoint's commits are told by a trailer. An author's own resolution of a conflict must stay a new source, because Git's rule refuses
     * the commit below it. A forged trailer gains no content, since the parents decide the merge.
     */
    private MergeRule rule(String commit, String trailer) {
        return CommitText.trailers(repository.commit(commit), trailer).isEmpty() ? MergeRule.GIT : MergeRule.PROPOSAL;
    }

    /** Whether the head conflicts with the base for Git, and only because both add blocks at the same place. */
    public boolean conflictsOnlyInGit(String head) {
        return !repository.contains(head, base) && !isClean(MergeRule.GIT, head) && isClean(MergeRule.PROPOSAL, head);
    }

    private boolean isClean(MergeRule rule, String head) {
        return ThreeWayMerge.of(repository, rule, base, head)
                .filter(merge -> merge.conflicts().isEmpty())
                .isPresent();
    }

    private boolean differsOnlyInPreview(String from, String to) {
        Set<String> touched = repository.touched(from, to).keySet();
        return touched.size() <= Repository.MAX_TOUCHED && touched.stream().allMatch(PullRequestCommits::isPreviewFile);
    }

    /** The accounts that pushed anything but neutral commits, or whose pushes cannot be told. They may not approve. */
    public SortedSet<Long> editors(Set<Forge.Push> pushes, String head) {
        return pushes.stream()
                .filter(push -> !(push.after().matches("[0-9a-f]{40}")
                        && repository.contains(head, push.after())
                        && downToSource(push.after()).indexOf(push.before()) > 0))
                .map(Forge.Push::account)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The edited files that the base lacks. Empty if the histories are unrelated or the edits too many to list. */
    public Optional<SortedSet<String>> pending(String source) {
        return ThreeWayMerge.of(repository, rule(source, ChangeMessage.UID), base, source)
                .map(merge -> merge.edits().keySet().stream()
                        .filter(path -> !isPreviewFile(path))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    /**
     * Whether the source's own history has the commit of a change. Merging that history would make the change count as merged,
     * whatever became of its edits.
     */
    public boolean hasChangeCommit(String source) {
        Set<String> authors = repository.emails(base, source);
        return authors.size() >= MAX_AUTHORS || authors.stream().anyMatch(email -> email.endsWith(Requester.DOMAIN));
    }

    /** The review files that a merge would add or change. They are forged, or left over from an earlier release. */
    public List<String> previewFiles(String head) {
        return ThreeWayMerge.of(repository, base, head).stream()
                .flatMap(merge -> merge.edits().entrySet().stream())
                .filter(file -> file.getValue() != 0 && isPreviewFile(file.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Whether a rebase onto the base gives the same files as a merge. It drops merge commits with the edits made in them, and brings
     * the other commits over one by one. This does the same, and leaves unreferenced commits in the local repository.
     */
    public boolean rebasesLikeMerge(String head) {
        String onto = base;
        for (String commit : own(head).reversed()) {
            List<String> parents = CommitText.parents(repository.commit(commit));
            if (parents.isEmpty() || !parents.stream().skip(1).allMatch(parent -> repository.contains(base, parent))) {
                return false;
            }
            if (parents.size() == 1) {
                Optional<ThreeWayMerge> step = ThreeWayMerge.from(
                                repository, MergeRule.GIT, parents.getFirst(), onto, commit)
                        .filter(merge -> merge.conflicts().isEmpty());
                if (step.isEmpty()) {
                    return false;
                }
                onto = repository.write(new CommitDraft(
                        List.of(onto),
                        Optional.of(onto),
                        step.get().writes(),
                        PreviewCommit.OPERATOR,
                        PreviewCommit.OPERATOR,
                        Instant.EPOCH,
                        "Rebase\n",
                        Optional.empty()));
            }
        }
        return ThreeWayMerge.giveTheSame(repository, MergeRule.GIT, base, onto, head);
    }

    /** The source and its first parents that the base lacks, newest first, up to a limit. */
    public List<String> own(String source) {
        List<String> commits = new ArrayList<>();
        Optional<String> next = Optional.of(source);
        while (commits.size() < 4 * MAX_NEUTRAL && next.isPresent() && !repository.contains(base, next.get())) {
            commits.add(next.get());
            next = CommitText.parents(repository.commit(next.get())).stream().findFirst();
        }
        return commits;
    }
}
