package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.BlockFile.Address;
import dev.holdpoint.core.scan.BlockFile.Gap;
import dev.holdpoint.core.scan.BlockFile.Place;
import dev.holdpoint.core.scan.BlockFile.Range;
import dev.holdpoint.core.text.Frozen;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Merges two versions of a configuration file that both add whole blocks at the same place, which Git reports as a conflict. Each such
 * place gets the base's blocks and then the source's, with their comments. All other edits are merged line by line.
 *
 * <p>Every role rebuilds a change's commit, so a different result for the same files would raise alarms during an upgrade.
 */
public final class AddedBlocks {
    /** Git's merge of a text file. */
    public interface LineMerge {
        /** Empty if the edits conflict. */
        Optional<byte[]> merge(byte[] ancestor, byte[] base, byte[] source);
    }

    private AddedBlocks() {}

    /** Whether a file of this name is in Terraform's native syntax. */
    public static boolean appliesTo(String path) {
        return path.endsWith(".tf") || path.endsWith(".tofu");
    }

    /**
     * A block that both sides add at one place with the same text is kept once, so a merged source adds nothing a second time.
     *
     * @return empty if the versions conflict in any other way, or if one cannot be parsed
     */
    public static Optional<byte[]> merge(byte[] ancestor, byte[] base, byte[] source, LineMerge byLines) {
        return BlockFile.read(ancestor)
                .flatMap(old -> BlockFile.read(base)
                        .flatMap(ours -> BlockFile.read(source).flatMap(theirs -> merge(old, ours, theirs, byLines))));
    }

    private static Optional<byte[]> merge(BlockFile ancestor, BlockFile base, BlockFile source, LineMerge byLines) {
        SequencedMap<Place, Gap> before = ancestor.gaps(ancestor);
        SequencedMap<Place, Gap> onBase = base.gaps(ancestor);
        SequencedMap<Place, Gap> onSource = source.gaps(ancestor);
        Map<Place, String> joined = new HashMap<>();
        before.forEach((place, gap) -> Insertion.of(ancestor, gap, base, onBase.get(place))
                .flatMap(first ->
                        Insertion.of(ancestor, gap, source, onSource.get(place)).flatMap(first::followedBy))
                .ifPresent(text -> joined.put(place, text)));
        if (joined.isEmpty()) {
            return Optional.empty();
        }
        // With the same text at these places in all three versions, only the other edits are left to merge.
        return byLines.merge(ancestor.with(before, joined), base.with(onBase, joined), source.with(onSource, joined))
                .flatMap(BlockFile::read)
                .filter(merged -> hasAdded(merged, base, onBase) && hasAdded(merged, source, onSource))
                .map(merged -> merged.savedLike(base));
    }

    /** No added block may be changed, or end up inside a comment or another block. */
    private static boolean hasAdded(BlockFile merged, BlockFile side, Map<Place, Gap> gaps) {
        return gaps.values().stream()
                .flatMap(gap -> gap.added().stream())
                .allMatch(address -> merged.block(address).equals(side.block(address)));
    }

    /**
     * One side's blocks and comments in a gap that is otherwise unchanged, except for blank lines.
     *
     * @param written the gap's lines that are not blank
     * @param old how many of them the ancestor has
     * @param earliest the fewest of those that can be taken to precede the insertion; repeated comments leave a choice
     * @param latest the most
     */
    private record Insertion(BlockFile file, Gap gap, List<Integer> written, int old, int earliest, int latest) {
        /** @param gap null if this side has removed or moved a block next to the place */
        static Optional<Insertion> of(BlockFile ancestor, Gap before, BlockFile file, Gap gap) {
            if (gap == null || gap.added().isEmpty() || !hasSameNeighbours(ancestor, before, file, gap)) {
                return Optional.empty();
            }
            List<String> old = written(ancestor, before.range()).stream()
                    .map(ancestor::line)
                    .toList();
            Range range = gap.range();
            int first = file.blocks().get(gap.added().getFirst()).from();
            int last = file.blocks().get(gap.added().getLast()).to();
            int above = common(old, file, written(file, new Range(range.from(), first)));
            int below = common(
                    old.reversed(),
                    file,
                    written(file, new Range(last, range.to())).reversed());
            return Optional.of(new Insertion(file, gap, written(file, range), old.size(), old.size() - below, above));
        }

        private static boolean hasSameNeighbours(BlockFile ancestor, Gap before, BlockFile file, Gap gap) {
            return isSame(
                            ancestor,
                            before.range().from() - 1,
                            file.line(gap.range().from() - 1))
                    && isSame(
                            ancestor, before.range().to(), file.line(gap.range().to()));
        }

        /** A last line without a line break may get either kind. */
        private static boolean isSame(BlockFile ancestor, int index, String line) {
            return (ancestor.unterminated() && index == ancestor.lines().size() - 1)
                    ? ancestor.line(index).stripTrailing().equals(line.stripTrailing())
                    : ancestor.line(index).equals(line);
        }

        private static List<Integer> written(BlockFile file, Range range) {
            return IntStream.range(range.from(), range.to())
                    .filter(index -> !file.line(index).isBlank())
                    .boxed()
                    .toList();
        }

        private static int common(List<String> old, BlockFile file, List<Integer> indexes) {
            return (int) IntStream.range(0, Math.min(old.size(), indexes.size()))
                    .takeWhile(at -> old.get(at)
                            .strip()
                            .equals(file.line(indexes.get(at)).strip()))
                    .count();
        }

        /** The inserted lines with the blank ones above them, if this many old lines precede them. */
        private Range range(int preceding) {
            return new Range(
                    preceding == 0 ? gap.range().from() : written.get(preceding - 1) + 1,
                    written.get(written.size() - 1 - (old - preceding)) + 1);
        }

        /** The gap's text with both insertions. Empty unless they are at the same place between its comments. */
        Optional<String> followedBy(Insertion next) {
            int preceding = Math.min(latest, next.latest);
            if (preceding < Math.max(earliest, next.earliest)) {
                return Optional.empty();
            }
            Range own = range(preceding);
            List<String> text = new ArrayList<>(file.lines(new Range(gap.range().from(), own.to())));
            text.addAll(next.without(this, own, next.range(preceding)));
            text.addAll(file.lines(new Range(own.to(), gap.range().to())));
            return Optional.of(String.join("", text));
        }

        /** The inserted lines without the blocks that the other insertion has too, with their comments. */
        private List<String> without(Insertion other, Range theirs, Range own) {
            Set<Address> present = Frozen.set(other.gap.added());
            Set<String> presentLines = Frozen.set(other.file.lines(theirs));
            List<String> kept = new ArrayList<>();
            int from = own.from();
            for (Address address : gap.added()) {
                int to = address.equals(gap.added().getLast())
                        ? own.to()
                        : file.blocks().get(address).to();
                List<String> lines = file.lines(new Range(from, to));
                if (!present.contains(address)
                        || !lines.stream().allMatch(line -> line.isBlank() || presentLines.contains(line))) {
                    kept.addAll(lines);
                }
                from = to;
            }
            // At the top of a file, the blank line that sets a block apart is below it.
            String below = file.line(own.to());
            if (!kept.isEmpty()
                    && !kept.getFirst().isBlank()
                    && (own.from() == 0 || (!below.isEmpty() && below.isBlank()))) {
                kept.addFirst(BlockFile.lineBreak(kept.getFirst()));
            }
            return kept;
        }
    }
}
