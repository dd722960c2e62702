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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
        // there.
        Predicate<String> input = changedSince(applied, base).and(inputs(base, applied.orElse(base)));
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
        Map<String, List<String>> edited = editing(line, edits);
        Set<String> toRevert = new HashSet<>();
        boolean inRound = false;
        for (FileEditDigest edit : edits) {
            List<String> steps = edited.get(edit.path());
            List<FileLines> versions =
                    steps.stream().map(it -> lines(it, edit.path())).toList();
            Optional<FileEditDigest.Span> span = edit.findIn(versions)
                    .filter(it -> applied.filter(
                                    last -> edit.isMadeBy(versions.get(it.before()), lines(last, edit.path())))
                            .isEmpty());
            if (span.isPresent()) {
                toRevert.addAll(
                        steps.subList(span.get().before() + 1, span.get().after() + 1));
                inRound |= edit.remainsIn(versions.get(span.get().before()), lines(commit, edit.path()));
            }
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

    /** By path, the line's first commit and each later one that changes the file. */
    private Map<String, List<String>> editing(List<String> line, List<FileEditDigest> edits) {
        Map<String, List<String>> commits = new HashMap<>();
        edits.forEach(edit -> commits.put(edit.path(), new ArrayList<>(List.of(line.getFirst()))));
        for (int i = 1; i < line.size(); i++) {
            String one = line.get(i);
            Set<String> touched = git().touched(line.get(i - 1), one).keySet();
            commits.forEach((path, steps) -> {
                if (touched.contains(path) || touched.size() > Repository.MAX_TOUCHED) {
                    steps.add(one);
                }
            });
        }
        return commits;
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

    /** Whether the stack uses a path at either commit. */
    private Predicate<String> inputs(String one, String other) {
        LazyFact<List<InputHistory>> both = new LazyFact<>(() -> Stream.of(one, other)
                .distinct()
                .map(it -> new InputHistory(git(), context.settings().stack().getSpec(), it))
                .toList());
        return path -> both.get().stream().anyMatch(it -> it.isAffectedBy(Set.of(path)));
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
