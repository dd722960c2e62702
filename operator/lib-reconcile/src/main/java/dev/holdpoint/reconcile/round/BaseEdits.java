package dev.holdpoint.reconcile.round;

import dev.holdpoint.core.approval.FileEditDigest;
import dev.holdpoint.core.approval.FileLines;
import dev.holdpoint.core.approval.RejectedEdit;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.ledger.EditSearch;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.branch.InputHistory;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds an edit among the commits that the base branch has gained since a stack's last apply.
 *
 * @param commit a round's change commit. The search starts at its parent, so every role gets the same answer for one round.
 */
public record BaseEdits(ChangeContext context, String commit) implements EditSearch {
    private static final int MAX_COMMITS = 1000;
    private static final int MAX_FILES = 200;

    /** Each key names all commits and settings that its result follows from. */
    private static final BoundedCache<Found> FOUND = new BoundedCache<>();

    /** The edit of a round that is rejected now. That of a change for unapplied commits is all those commits. */
    RejectedEdit toRecord() {
        boolean unapplied = ChangeOrigin.of(context.change()) instanceof ChangeOrigin.Unapplied;
        return new RejectedEdit(
                ChangeGroup.stacksOf(context.change()),
                parent(commit)
                        .map(base -> edits(unapplied ? applied(base).orElse(base) : base, commit, inputs(commit, base)))
                        .orElse(List.of()));
    }

    @Override
    public Found find(List<FileEditDigest> files, List<String> commits) {
        return parent(commit).map(base -> find(base, files, commits)).orElse(Found.NOWHERE);
    }

    /** The commits up to this one that have the edits of these applied changes, newest first. */
    public List<String> mergesOf(List<String> changeCommits) {
        return find(commit, List.of(), changeCommits).commits();
    }

    private Found find(String base, List<FileEditDigest> files, List<String> commits) {
        if (ChangeOperation.of(context.change()).storesState()) {
            return Found.NOWHERE;
        }
        Optional<String> applied = applied(base);
        List<String> readable =
                commits.stream().filter(it -> git().contains(it, it)).toList();
        String key = Sha256.of(
                        List.of(context.stack(), context.settings().digest(), commit, base, applied, files, readable)
                                .toString()
                                .getBytes(StandardCharsets.UTF_8))
                .hex();
        Found found = FOUND.get(key).orElseGet(() -> search(base, applied, files, readable));
        FOUND.put(key, found);
        return found;
    }

    private Found search(String base, Optional<String> applied, List<FileEditDigest> files, List<String> commits) {
        // Most rejected edits never reach the base branch, so the stack is parsed only for a file that has changed
        // there. A new file that is missing may have been renamed since.
        Predicate<String> used = inputs(commit, base, applied.orElse(base));
        Predicate<String> input = changedSince(applied, base)
                .or(path -> git().file(base, path).isEmpty())
                .and(used);
        List<FileEditDigest> edits = Stream.concat(
                        files.stream().filter(file -> input.test(file.path())),
                        commits.stream()
                                .flatMap(
                                        it -> parent(it).stream().flatMap(parent -> edits(parent, it, input).stream())))
                .distinct()
                .toList();
        if (edits.isEmpty()) {
            return Found.NOWHERE;
        }
        List<String> line = firstParents(base, applied);
        List<EditTrail.Step> steps = EditTrail.steps(git(), line, commit);
        Set<String> toRevert = new HashSet<>();
        boolean inRound = false;
        for (FileEditDigest edit : edits) {
            Found found = new EditTrail(git(), edit, steps, used).find(applied);
            toRevert.addAll(found.commits());
            inRound |= found.inRound();
        }
        return new Found(line.reversed().stream().filter(toRevert::contains).toList(), inRound);
    }

    /** Oldest first, from the newest commit that the last apply contained. */
    private List<String> firstParents(String base, Optional<String> applied) {
        List<String> line = new ArrayList<>();
        Optional<String> next = Optional.of(base);
        while (next.isPresent() && line.size() < MAX_COMMITS) {
            String one = next.get();
            line.add(one);
            next = applied.filter(it -> git().contains(it, one)).isPresent() ? Optional.empty() : parent(one);
        }
        return line.reversed();
    }

    private List<FileEditDigest> edits(String from, String to, Predicate<String> input) {
        return git().touched(from, to).keySet().stream()
                .filter(input)
                .limit(MAX_FILES)
                .flatMap(path -> FileEditDigest.between(path, lines(from, path), lines(to, path)).stream())
                .toList();
    }

    private Predicate<String> changedSince(Optional<String> applied, String base) {
        return applied.map(it -> git().touched(it, base).keySet())
                .filter(paths -> paths.size() <= Repository.MAX_TOUCHED)
                .<Predicate<String>>map(paths -> paths::contains)
                .orElse(path -> true);
    }

    /** Whether the stack uses a path at any of these commits. */
    private Predicate<String> inputs(String... commits) {
        LazyFact<List<InputHistory>> all = new LazyFact<>(() -> Stream.of(commits)
                .distinct()
                .map(it -> new InputHistory(git(), context.settings().stack().getSpec(), it))
                .toList());
        return path -> all.get().stream().anyMatch(it -> it.isAffectedBy(Set.of(path)));
    }

    /** The last apply may be newer than the base commit of an outdated round. */
    private Optional<String> applied(String base) {
        return AppliedCommit.of(context, context.stack())
                .flatMap(last -> last.in(git(), base).or(() -> last.in(git(), context.baseHead())));
    }

    private FileLines lines(String at, String path) {
        return FileLines.of(git().file(at, path));
    }

    private Optional<String> parent(String child) {
        return git().contains(child, child)
                ? CommitText.parents(git().commit(child)).stream().findFirst()
                : Optional.empty();
    }

    private Repository git() {
        return context.repository();
    }
}
