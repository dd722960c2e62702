package dev.holdpoint.reconcile.branch;

import com.github.benmanes.caffeine.cache.Cache;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.InputVersions;
import dev.holdpoint.core.ledger.InputVersion;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.core.scan.InputPaths;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Caches;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.settings.RecordedStack;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The files that a stack's configuration uses at a commit, by their paths in Git. Two stacks that link to one file therefore
 * share it. The lock file is left out, because providers are compared by version.
 */
record UsedFiles(InputVersions files, InputPaths paths) {

    private static final String FILE = "file ";
    private static final int MAX_CACHED = 128;

    /** A commit and a signed version never change. */
    private static final Cache<List<Object>, UsedFiles> READ =
            Caches.ofSize(MAX_CACHED).softValues().build();

    static UsedFiles at(Repository repository, RecordedStack stack, String commit) {
        List<Object> key = List.of(
                stack.name(), stack.version(), Objects.requireNonNullElse(stack.spec().signatures, List.of()), commit);
        UsedFiles used = READ.getIfPresent(key);
        if (used == null) {
            used = read(repository, stack.spec(), commit);
            READ.put(key, used);
        }
        return used;
    }

    private static UsedFiles read(Repository repository, StackSpec stack, String commit) {
        Map<String, TreeEntry> listed = new HashMap<>();
        InputPaths paths = StaticScan.inputs(
                        folder -> {
                            List<TreeEntry> entries = repository.tree(commit, folder);
                            entries.forEach(entry -> listed.put(entry.rawPath(), entry));
                            return entries;
                        },
                        stack)
                .used();
        return new UsedFiles(
                new InputVersions(listed.values().stream()
                        .filter(entry -> paths.contains(entry.rawPath()))
                        .filter(entry -> !("/" + entry.rawPath()).endsWith("/" + CommittedLock.NAME))
                        .map(entry -> new InputVersion(
                                FILE + entry.rawPath(),
                                Integer.toOctalString(entry.mode()) + " "
                                        + Sha256.of(entry.content()).hex(),
                                EditRules.printable(entry.rawPath())))
                        .toList()),
                paths);
    }

    static boolean isFile(InputVersion input) {
        return input.name().startsWith(FILE);
    }

    /** Whether the stack uses this file, or would if it existed. */
    boolean covers(InputVersion input) {
        return isFile(input) && paths.contains(input.name().substring(FILE.length()));
    }
}
