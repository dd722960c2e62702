package dev.holdpoint.git;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.jgit.diff.DiffFormatter;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.eclipse.jgit.merge.MergeAlgorithm;
import org.eclipse.jgit.merge.MergeChunk;
import org.eclipse.jgit.merge.MergeResult;

/** Merges and compares text files line by line. */
final class TextFiles {
    private TextFiles() {}

    /** Without the fallback, whose time is quadratic, a region of much repeated lines counts as replaced whole. */
    private static HistogramDiff algorithm() {
        HistogramDiff diff = new HistogramDiff();
        diff.setFallbackAlgorithm(null);
        return diff;
    }

    /** Empty if the edits overlap, or if a version is not text. */
    static Optional<byte[]> merge(byte[] ancestor, byte[] ours, byte[] theirs) throws IOException {
        if (Stream.of(ancestor, ours, theirs).anyMatch(TextFiles::isBinary)) {
            return Optional.empty();
        }
        MergeResult<RawText> result = new MergeAlgorithm(algorithm())
                .merge(RawTextComparator.DEFAULT, new RawText(ancestor), new RawText(ours), new RawText(theirs));
        if (result.containsConflicts()) {
            return Optional.empty();
        }
        ByteArrayOutputStream merged = new ByteArrayOutputStream();
        for (MergeChunk chunk : result) {
            RawText text = result.getSequences().get(chunk.getSequenceIndex());
            for (int line = chunk.getBegin(); line < chunk.getEnd(); line++) {
                text.writeLine(merged, line);
                if (line < text.size() - 1 || !text.isMissingNewlineAtEnd()) {
                    merged.write('\n');
                }
            }
        }
        return Optional.of(merged.toByteArray());
    }

    private static boolean isBinary(byte[] content) {
        return IntStream.range(0, content.length).anyMatch(at -> content[at] == 0);
    }

    /** The hunks of a unified diff. Every file counts as text, or one NUL byte would hide a script. */
    static String diff(byte[] before, byte[] after) {
        ByteArrayOutputStream hunks = new ByteArrayOutputStream();
        try (DiffFormatter formatter = new DiffFormatter(hunks)) {
            RawText old = new RawText(before);
            RawText now = new RawText(after);
            formatter.format(algorithm().diff(RawTextComparator.DEFAULT, old, now), old, now);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return hunks.toString(StandardCharsets.UTF_8);
    }
}
