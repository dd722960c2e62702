package dev.holdpoint.review.text;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A published diff, split before each resource, so that it can be shortened or searched without the plan. */
public record DiffBlocks(List<String> blocks) {
    /** See {@link ResourceHeader}. The lines inside a resource are indented further. */
    private static final Pattern START = Pattern.compile("(?md)^(?= {2}# [^(])");

    private static final String SHORTENED = "  # Shortened: ";

    /** Kept free for the line that says what is left out. */
    private static final int NOTE = 100;

    public static DiffBlocks of(String diff) {
        return new DiffBlocks(
                START.splitAsStream(diff).filter(block -> !block.isBlank()).toList());
    }

    /** The complete diff if the review links to one, and otherwise the review's own. */
    public static DiffBlocks ofReview(byte[] review, Map<String, byte[]> attachments) {
        return of(
                attachments.containsKey(CompleteDiff.FILE)
                        ? new String(attachments.get(CompleteDiff.FILE), StandardCharsets.UTF_8)
                        : Review.diffIn(new String(review, StandardCharsets.UTF_8)));
    }

    /** The blocks of a resource, of its instances, or of a module's resources. */
    public DiffBlocks at(String address) {
        Pattern header = Pattern.compile(" {2}# (.* has moved to )?" + Pattern.quote(address) + "[ .\\[\\n]");
        Pattern folded = Pattern.compile("(?md)^" + Pattern.quote(ResourceDiff.SAME + address) + "[,.\\[)]");
        return new DiffBlocks(blocks.stream()
                .filter(block -> header.matcher(block).lookingAt()
                        || folded.matcher(block).find())
                .toList());
    }

    /** Whether {@link #within} has left something out. */
    public boolean isShortened() {
        return blocks.stream().anyMatch(block -> block.startsWith(SHORTENED));
    }

    /** At most so many characters. The first blocks keep their attributes, and the later ones only their first line. */
    public String within(int limit) {
        if (blocks.stream().mapToLong(String::length).sum() <= limit) {
            return String.join("", blocks);
        }
        long headers =
                blocks.stream().mapToLong(block -> header(block).length()).sum();
        int forAttributes = limit - NOTE - (int) Math.min(headers, limit / 2);
        int forOne = forAttributes / Math.min(blocks.size(), 4);
        StringBuilder text = new StringBuilder();
        for (String block : blocks) {
            String shown = block.length() <= forOne
                    ? block
                    : block.substring(0, block.lastIndexOf('\n', forOne - NOTE) + 1)
                            + "      # (more lines omitted)\n\n";
            shown = shown.length() <= forAttributes ? shown : header(block);
            forAttributes -= shown.length() - header(block).length();
            if (text.length() + shown.length() > limit - NOTE || block.startsWith(SHORTENED)) {
                break;
            }
            text.append(shown);
        }
        return text + SHORTENED + "attributes or resources are left out. The review has all of them.\n";
    }

    private static String header(String block) {
        return block.substring(0, block.indexOf('\n') + 1);
    }
}
