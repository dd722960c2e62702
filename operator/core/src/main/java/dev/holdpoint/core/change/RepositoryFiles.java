package dev.holdpoint.core.change;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads one commit or checkout of a repository on demand, and resolves symbolic links without leaving it. */
public final class RepositoryFiles {
    /** The same limit as Linux has. */
    private static final int MAX_LINKS = 40;

    /** Listings also contain files that do not become inputs, so they may be larger than a tree. */
    private static final long MAX_BYTES = Tree.MAX_BYTES + Tree.MAX_BYTES / 2;

    private static final int MAX_ENTRIES = 5 * Tree.MAX_FILES;

    private final Function<String, List<TreeEntry>> source;
    private final Map<String, List<TreeEntry>> listings = new HashMap<>();
    private long bytes;
    private int entries;
    private boolean truncated;

    /**
     * @param source lists a path: all entries below a folder, or the one file or link that is at the path or at one of its parents.
     *     It may stop after {@link Tree#MAX_FILES} + 1 entries.
     */
    public RepositoryFiles(Function<String, List<TreeEntry>> source) {
        this.source = source;
    }

    /**
     * Where a path leads.
     *
     * @param real the path without links; empty if a link is absolute, leaves the repository or loops
     * @param links the links on the way
     */
    public record Resolved(Optional<String> real, List<String> links) {}

    /** Follows all links in a path. The result need not exist. */
    public Resolved resolve(String path) {
        List<String> links = new ArrayList<>();
        Optional<String> at = Optional.of(path);
        while (at.isPresent() && links.size() <= MAX_LINKS) {
            String now = at.get();
            Optional<TreeEntry> link = listing(now).stream()
                    .filter(entry -> entry.isLink() && RepoPath.isWithin(now, entry.rawPath()))
                    .findFirst();
            if (link.isEmpty()) {
                return new Resolved(at, links);
            }
            String rest = now.substring(link.get().rawPath().length());
            links.add(link.get().rawPath());
            at = target(link.get()).map(target -> target.isEmpty() ? rest.replaceFirst("^/", "") : target + rest);
        }
        return new Resolved(Optional.empty(), links);
    }

    /** A ".." after a name is not followed: that name may be a link itself. */
    private static Optional<String> target(TreeEntry link) {
        String text = new String(link.content(), StandardCharsets.UTF_8);
        if (text.isEmpty() || text.startsWith("/")) {
            return Optional.empty();
        }
        Deque<String> at = new ArrayDeque<>(List.of(link.rawPath().split("/")));
        at.pollLast();
        boolean named = false;
        for (String segment : text.split("/", -1)) {
            if (segment.equals("..")) {
                if (named || at.pollLast() == null) {
                    return Optional.empty();
                }
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                named = true;
                at.addLast(segment);
            }
        }
        return Optional.of(String.join("/", at))
                .filter(path -> path.isEmpty() || RepoPath.problem(path).isEmpty());
    }

    /** The file at a path without links, or all entries below it. */
    public List<TreeEntry> at(String real) {
        return listing(real).stream()
                .filter(entry -> RepoPath.isWithin(entry.rawPath(), real) && !RepoPath.isSettings(entry.rawPath()))
                .toList();
    }

    /** Whether a limit was reached, so that some answers were incomplete. */
    public boolean isTruncated() {
        return truncated;
    }

    /** The listing of the path, or of a parent that was read before. */
    private List<TreeEntry> listing(String path) {
        for (int end = path.length(); end >= 0; end = end == 0 ? -1 : Math.max(path.lastIndexOf('/', end - 1), 0)) {
            List<TreeEntry> known = listings.get(path.substring(0, end));
            if (known != null) {
                return known;
            }
        }
        truncated |= bytes > MAX_BYTES || entries > MAX_ENTRIES;
        if (truncated) {
            return List.of();
        }
        List<TreeEntry> read = source.apply(path);
        // Files over the limit share one placeholder, which takes no memory.
        bytes += read.stream()
                .mapToLong(entry -> entry.content().length)
                .filter(length -> length <= Tree.MAX_FILE)
                .sum();
        entries += read.size() + 1;
        truncated = read.size() > Tree.MAX_FILES;
        listings.put(path, read);
        return read;
    }
}
