package dev.holdpoint.core.approval;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognises an edit of one file in any commit, also after a rebase or a squash, by the digests of the lines that it adds and removes.
 *
 * @param added sorted
 * @param removed sorted
 */
public record FileEditDigest(String path, List<String> added, List<String> removed) {
    private static final int MAX_LINES = 200;

    public FileEditDigest {
        added = List.copyOf(added);
        removed = List.copyOf(removed);
    }

    /** Empty if the versions are equal. An edit that only moves lines is recognised by the whole file's content. */
    public static Optional<FileEditDigest> between(String path, FileLines before, FileLines after) {
        if (before.equals(after)) {
            return Optional.empty();
        }
        return Optional.of(
                before.counts().equals(after.counts())
                        ? new FileEditDigest(
                                path,
                                after.content().stream().toList(),
                                before.content().stream().toList())
                        : new FileEditDigest(path, gained(before, after), gained(after, before)));
    }

    private static List<String> gained(FileLines before, FileLines after) {
        return after.counts().keySet().stream()
                .filter(line -> after.hasMore(line, before))
                .sorted()
                .limit(MAX_LINES)
                .toList();
    }

    /** Whether the whole edit is among the differences of two versions. */
    public boolean isMadeBy(FileLines before, FileLines after) {
        return changes(before, after).allMatch(Boolean::booleanValue);
    }

    /** Whether any line of the edit is still not as it was before. */
    public boolean remainsIn(FileLines before, FileLines later) {
        return changes(before, later).anyMatch(Boolean::booleanValue);
    }

    /** Those of the added lines that a commit takes out of the file again, as an edit of their own; empty if it takes none. */
    public Optional<FileEditDigest> lostBetween(FileLines before, FileLines after) {
        List<String> lost =
                added.stream().filter(line -> before.hasMore(line, after)).toList();
        return lost.isEmpty() ? Optional.empty() : Optional.of(new FileEditDigest(path, lost, List.of()));
    }

    /** Whether more than half of the edit is among the differences of two versions. Git detects a rename by the same share. */
    public boolean isMostlyMadeBy(FileLines before, FileLines after) {
        return 2 * changes(before, after).filter(Boolean::booleanValue).count() > added.size() + removed.size();
    }

    private Stream<Boolean> changes(FileLines before, FileLines after) {
        return Stream.concat(
                added.stream().map(line -> after.hasMore(line, before)),
                removed.stream().map(line -> before.hasMore(line, after)));
    }

    /**
     * The versions between which the edit was made.
     *
     * @param before position of the last version without it
     * @param after position of the first version with all of it
     */
    public record Span(int before, int after) {}

    /**
     * Empty if the edit was never made, or was reverted since.
     *
     * @param versions of the file, oldest first
     */
    public Optional<Span> findIn(List<FileLines> versions) {
        Optional<Span> found = Optional.empty();
        int reverted = 0;
        for (int after = 1; after < versions.size(); after++) {
            FileLines version = versions.get(after);
            if (found.isPresent() && !remainsIn(versions.get(found.get().before()), version)) {
                found = Optional.empty();
                reverted = after;
            }
            for (int before = after - 1; found.isEmpty() && before >= reverted; before--) {
                if (isMadeBy(versions.get(before), version)) {
                    found = Optional.of(new Span(before, after));
                }
            }
        }
        return found;
    }
}
