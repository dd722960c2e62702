package dev.holdpoint.core.approval;

import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One version of a file, as the digests of its lines. Spaces and lines of only punctuation are ignored, so that formatting hides no edit.
 *
 * @param counts how often each digest occurs
 * @param content digest of all its bytes; empty if there is no such file
 */
public record FileLines(Map<String, Integer> counts, Optional<String> content) {
    /** The ledger is never purged, so a line's digest must be too short to confirm a guessed password. */
    private static final int LINE_LENGTH = 3;

    private static final int CONTENT_LENGTH = 6;
    private static final Pattern SPACE = Pattern.compile("\\s+");
    private static final Pattern PUNCTUATION = Pattern.compile("\\p{Punct}*");

    public FileLines {
        counts = Map.copyOf(counts);
    }

    /** @param file empty if it does not exist */
    public static FileLines of(Optional<byte[]> file) {
        return new FileLines(
                file.stream()
                        .flatMap(bytes -> new String(bytes, StandardCharsets.UTF_8).lines())
                        .map(line -> SPACE.matcher(line).replaceAll(""))
                        .filter(line -> !PUNCTUATION.matcher(line).matches())
                        .map(line ->
                                Sha256.of(line.getBytes(StandardCharsets.UTF_8)).shortName(LINE_LENGTH))
                        .collect(Collectors.toMap(digest -> digest, any -> 1, Integer::sum)),
                file.map(bytes -> Sha256.of(bytes).shortName(CONTENT_LENGTH)));
    }

    /** The lines of two files, as if they were one. */
    public FileLines and(FileLines other) {
        Map<String, Integer> both = new HashMap<>(counts);
        other.counts.forEach((digest, count) -> both.merge(digest, count, Integer::sum));
        return new FileLines(both, content.or(other::content));
    }

    /** Whether this version has a line more often than the other, or has that content while the other has not. */
    boolean hasMore(String digest, FileLines other) {
        return count(digest) > other.count(digest);
    }

    private int count(String digest) {
        return content.equals(Optional.of(digest)) ? 1 : counts.getOrDefault(digest, 0);
    }
}
