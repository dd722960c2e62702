package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.HclReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A configuration file as lines and top-level blocks, for {@link AddedBlocks}.
 *
 * @param lines without the byte order mark, and each with its line break
 * @param unterminated whether the last line break is missing in the file
 */
record BlockFile(boolean marked, List<String> lines, boolean unterminated, SequencedMap<Address, Range> blocks) {
    private static final String MARK = "\uFEFF";
    private static final Set<String> ADDABLE = Set.of("resource", "data", "module", "variable", "output");

    /**
     * @param words the block's type and labels
     * @param repetition how many earlier blocks have the same words, as {@code locals} may
     */
    record Address(List<String> words, int repetition) {
        boolean isAddable() {
            return ADDABLE.contains(words.getFirst());
        }
    }

    /** Lines, counted from 0, without the line {@code to}. */
    record Range(int from, int to) {}

    /** The place between two blocks. An empty side is the start or the end of the file. */
    record Place(Optional<Address> after, Optional<Address> before) {}

    /** The lines at a place, and the added blocks among them. */
    record Gap(Range range, List<Address> added) {}

    /** Empty unless the content is UTF-8, can be parsed, and declares no address twice. */
    static Optional<BlockFile> read(byte[] content) {
        String whole = new String(content, StandardCharsets.UTF_8);
        if (!Arrays.equals(whole.getBytes(StandardCharsets.UTF_8), content)) {
            return Optional.empty();
        }
        boolean marked = whole.startsWith(MARK);
        String text = marked ? whole.substring(1) : whole;
        boolean unterminated = !text.isEmpty() && !text.endsWith("\n");
        String terminated = unterminated ? text + lineBreak(text) : text;
        List<String> lines = text.isEmpty() ? List.of() : List.of(terminated.split("(?<=\n)", 0));
        return HclReader.outline(terminated)
                .map(BlockFile::byAddress)
                .filter(blocks -> blocks.keySet().stream().noneMatch(it -> it.isAddable() && it.repetition() > 0))
                .map(blocks -> new BlockFile(marked, lines, unterminated, blocks));
    }

    static String lineBreak(String text) {
        return text.contains("\r\n") ? "\r\n" : "\n";
    }

    private static SequencedMap<Address, Range> byAddress(List<HclReader.Extent> outline) {
        SequencedMap<Address, Range> blocks = new LinkedHashMap<>();
        Map<List<String>, Integer> counts = new HashMap<>();
        for (HclReader.Extent extent : outline) {
            List<String> words = Stream.concat(Stream.of(extent.block().type()), extent.block().labels().stream())
                    .toList();
            blocks.put(
                    new Address(words, counts.merge(words, 1, Integer::sum) - 1),
                    new Range(extent.block().line() - 1, extent.lastLine()));
        }
        return blocks;
    }

    /** The gaps between the blocks that are not additions to this ancestor, in the order of the file. */
    SequencedMap<Place, Gap> gaps(BlockFile ancestor) {
        SequencedMap<Place, Gap> gaps = new LinkedHashMap<>();
        Optional<Address> previous = Optional.empty();
        List<Address> added = new ArrayList<>();
        int from = 0;
        for (Map.Entry<Address, Range> block : blocks.entrySet()) {
            if (block.getKey().isAddable() && !ancestor.blocks.containsKey(block.getKey())) {
                added.add(block.getKey());
            } else {
                Optional<Address> next = Optional.of(block.getKey());
                gaps.put(
                        new Place(previous, next),
                        new Gap(new Range(from, block.getValue().from()), added));
                previous = next;
                added = new ArrayList<>();
                from = block.getValue().to();
            }
        }
        gaps.put(new Place(previous, Optional.empty()), new Gap(new Range(from, lines.size()), added));
        return gaps;
    }

    List<String> lines(Range range) {
        return lines.subList(range.from(), range.to());
    }

    /** The lines of a block; none if the file has no such block. */
    List<String> block(Address address) {
        return blocks.containsKey(address) ? lines(blocks.get(address)) : List.of();
    }

    /** Empty outside the file. */
    String line(int index) {
        return index >= 0 && index < lines.size() ? lines.get(index) : "";
    }

    /** The lines with other text in some of the gaps. */
    byte[] with(SequencedMap<Place, Gap> gaps, Map<Place, String> texts) {
        StringBuilder result = new StringBuilder();
        int at = 0;
        for (Map.Entry<Place, Gap> gap : gaps.entrySet()) {
            if (texts.containsKey(gap.getKey())) {
                lines.subList(at, gap.getValue().range().from()).forEach(result::append);
                result.append(texts.get(gap.getKey()));
                at = gap.getValue().range().to();
            }
        }
        lines.subList(at, lines.size()).forEach(result::append);
        return result.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** The lines, with a byte order mark and a last line break only if the other file has them. */
    byte[] savedLike(BlockFile other) {
        String text = String.join("", lines);
        return ((other.marked ? MARK : "") + (other.unterminated ? text.replaceFirst("\r?\n\\z", "") : text))
                .getBytes(StandardCharsets.UTF_8);
    }
}
