package dev.holdpoint.reconcile.edits;

import com.github.benmanes.caffeine.cache.Cache;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.InputPaths;
import dev.holdpoint.core.scan.StackInputs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Caches;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.settings.RecordedStack;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the paths that a stack uses at a commit. A merge gives every stack a new commit, so a stack's configuration is parsed
 * again only if the commits differ at or below a path that it read.
 */
public final class StackPaths {
    /** More than an installation has stacks. An entry is a short list of paths, which its commits share. */
    private static final int MAX_STACKS = 5000;

    private static final int MAX_COMPARISONS = 16;

    /** Comparing more paths with every stack would cost as much as parsing. */
    private static final int MAX_TOUCHED = 2000;

    private final Cache<String, InputPaths> used = Caches.ofSize(2 * MAX_STACKS).build();
    private final Cache<String, Reading> last = Caches.ofSize(MAX_STACKS).build();
    private final Cache<List<String>, Optional<Set<String>>> differences =
            Caches.ofSize(MAX_COMPARISONS).build();

    private record Reading(String commit, InputPaths read, InputPaths used) {}

    public InputPaths used(Repository repository, RecordedStack stack, String commit) {
        String key = stack.spec().repository + " " + stack.name() + " " + stack.version();
        InputPaths paths = Optional.ofNullable(used.getIfPresent(key + " " + commit))
                .or(() -> carried(repository, key, commit))
                .orElseGet(() -> parsed(repository, stack, key, commit));
        used.put(key + " " + commit, paths);
        return paths;
    }

    private Optional<InputPaths> carried(Repository repository, String key, String commit) {
        Optional<Reading> valid = Optional.ofNullable(last.getIfPresent(key))
                .filter(before -> touched(repository, before.commit(), commit)
                        .filter(paths -> paths.stream().noneMatch(before.read()::isNear))
                        .isPresent());
        valid.ifPresent(before -> last.put(key, new Reading(commit, before.read(), before.used())));
        return valid.map(Reading::used);
    }

    private Optional<Set<String>> touched(Repository repository, String from, String to) {
        return differences.get(
                List.of(from, to),
                any -> repository.contains(from, from)
                        ? Optional.of(repository.touched(from, to).keySet())
                                .filter(paths -> paths.size() <= MAX_TOUCHED)
                        : Optional.empty());
    }

    /** The paths of a refused tree may be incomplete, so they are not carried to another commit. */
    private InputPaths parsed(Repository repository, RecordedStack stack, String key, String commit) {
        StackInputs inputs = StaticScan.inputs(path -> repository.tree(commit, path), stack.spec());
        if (inputs.tree() instanceof Tree.Reading.Sound) {
            last.put(key, new Reading(commit, inputs.paths(), inputs.used()));
        }
        return inputs.used();
    }
}
