package dev.holdpoint.reconcile.round;

import dev.holdpoint.core.approval.FileEditDigest;
import dev.holdpoint.core.approval.FileLines;
import dev.holdpoint.core.ledger.EditSearch.Found;
import dev.holdpoint.ports.git.Repository;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Follows the edit of one file through the base branch and into a round's commit, also when a commit moves its lines to another file. */
final class EditTrail {
    private static final int MAX_COMPARED = 1000;

    private final Repository git;
    private final FileEditDigest edit;
    private final List<Step> steps;

    /** The edit's own file, and those that its lines were moved to. */
    private final Set<String> paths = new LinkedHashSet<>();

    /** The commits that moved them. */
    private final Set<String> moves = new HashSet<>();

    record Step(String parent, String commit, Set<String> touched) {
        boolean touches(Set<String> paths) {
            return touched.size() > Repository.MAX_TOUCHED || paths.stream().anyMatch(touched::contains);
        }
    }

    /** @param line commits of the base branch, oldest first, up to the parent of the round's commit */
    static List<Step> steps(Repository git, List<String> line, String round) {
        List<String> all = Stream.concat(line.stream(), Stream.of(round)).toList();
        return IntStream.range(1, all.size())
                .mapToObj(i -> new Step(
                        all.get(i - 1),
                        all.get(i),
                        git.touched(all.get(i - 1), all.get(i)).keySet()))
                .toList();
    }

    /** @param input whether the stack uses a path */
    EditTrail(Repository git, FileEditDigest edit, List<Step> steps, Predicate<String> input) {
        this.git = git;
        this.edit = edit;
        this.steps = steps;
        paths.add(edit.path());
        for (Step step : steps) {
            if (step.touches(paths) && paths.addAll(destinations(step, input))) {
                moves.add(step.commit());
            }
        }
    }

    private List<String> destinations(Step step, Predicate<String> input) {
        return edit.lostBetween(lines(step.parent()), lines(step.commit())).stream()
                .flatMap(lost -> step.touched().stream()
                        .filter(input)
                        .limit(MAX_COMPARED)
                        .filter(path -> lost.isMostlyMadeBy(lines(step.parent(), path), lines(step.commit(), path))))
                .toList();
    }

    /**
     * The commits include later moves of the edit, without which its revert would do nothing.
     *
     * @param applied the stack's last apply; an edit that it has is not found
     */
    Found find(Optional<String> applied) {
        List<String> commits = new ArrayList<>(List.of(steps.getFirst().parent()));
        steps.subList(0, steps.size() - 1).stream()
                .filter(step -> step.touches(paths))
                .forEach(step -> commits.add(step.commit()));
        List<FileLines> versions = commits.stream().map(this::lines).toList();
        return edit.findIn(versions)
                .filter(span -> applied.filter(last -> edit.isMadeBy(versions.get(span.before()), lines(last)))
                        .isEmpty())
                .map(span -> new Found(
                        IntStream.range(span.before() + 1, commits.size())
                                .filter(i -> i <= span.after() || moves.contains(commits.get(i)))
                                .mapToObj(commits::get)
                                .toList()
                                .reversed(),
                        edit.remainsIn(
                                versions.get(span.before()),
                                lines(steps.getLast().commit()))))
                .orElse(Found.NOWHERE);
    }

    private FileLines lines(String commit) {
        return paths.stream()
                .map(path -> lines(commit, path))
                .reduce(FileLines::and)
                .orElseThrow();
    }

    private FileLines lines(String commit, String path) {
        return FileLines.of(git.file(commit, path));
    }
}
