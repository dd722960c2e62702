package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The paths of a repository at which an edit changes a stack's inputs. This includes paths where no file exists yet. */
public final class InputPaths {
    /**
     * A file, link or folder that was read.
     *
     * @param selects which paths at or below it count
     */
    record Read(String path, Predicate<String> selects) {}

    private final List<Read> reads;

    InputPaths(List<Read> reads) {
        this.reads = List.copyOf(reads);
    }

    /** Whether a file at this path is an input, or would be one. A link that replaces a parent folder of an input counts too. */
    public boolean contains(String path) {
        return !RepoPath.isSettings(path)
                && reads.stream()
                        .anyMatch(read -> RepoPath.isWithin(read.path(), path)
                                || (RepoPath.isWithin(path, read.path())
                                        && read.selects().test(path)));
    }

    /** Whether a path is at, above or below anything that was read, even if no file there would be selected. */
    public boolean isNear(String path) {
        return reads.stream()
                .anyMatch(read -> RepoPath.isWithin(read.path(), path) || RepoPath.isWithin(path, read.path()));
    }

    /** The paths of both. */
    InputPaths and(InputPaths other) {
        return new InputPaths(
                Stream.concat(reads.stream(), other.reads.stream()).toList());
    }
}
