package dev.holdpoint.review.text;

import dev.holdpoint.core.digest.Sha256;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The review's {@code diff} block, and the collapsed attributes below it. Resources with the same diff share one.
 *
 * @param complete the {@link CompleteDiff}, if the section links to it
 */
record ChangesSection(String markdown, Optional<byte[]> complete) {
    static final String HEADING = "\n### Changes\n";

    private static final String SHORTENED = "\n**This diff is shortened.** ";
    private static final String LINK = SHORTENED + "Read [the complete diff](";
    /** Kept free for the heading, the link, the fences and the counts of what is not shown. */
    private static final int FRAME = 800;

    /** @param rest what follows the first block */
    private record Draft(List<String> shown, String rest, boolean cut) {}

    /** @param room characters that the section may take */
    static ChangesSection of(ReviewModel model, int room) {
        DiffEntries entries = new DiffEntries(model);
        Draft draft = draft(entries, DiffDetail.WITH_CONTEXT, room);
        if (draft.cut()) {
            draft = draft(entries, DiffDetail.COMPACT, room);
        }
        String body = fence(draft.shown()) + draft.rest();
        if (!draft.cut()) {
            return new ChangesSection(body.isEmpty() ? "" : HEADING + body, Optional.empty());
        }
        if (model.subject().flatMap(Subject::plan).isEmpty()) {
            return new ChangesSection(
                    HEADING + SHORTENED + "`holdpoint review -o diff` prints all of it.\n" + body, Optional.empty());
        }
        // Signatures cover the review, and a click covers its diff blocks. The digest extends both to the file.
        byte[] complete = CompleteDiff.of(model);
        List<String> shown = new ArrayList<>(draft.shown());
        shown.add("  # SHA-256 of " + CompleteDiff.FILE + ": "
                + Sha256.of(complete).hex() + "\n");
        return new ChangesSection(
                HEADING + LINK + CompleteDiff.FILE + ").\n" + fence(shown) + draft.rest(), Optional.of(complete));
    }

    /** A review for a comment, where a relative link would lead nowhere. */
    static String withAbsoluteLink(String review, String reviewUrl) {
        return review.replace(
                LINK + CompleteDiff.FILE,
                LINK + reviewUrl.substring(0, reviewUrl.lastIndexOf('/') + 1) + CompleteDiff.FILE);
    }

    private static Draft draft(DiffEntries entries, DiffDetail detail, int room) {
        List<String> allOutputs = entries.outputs();
        List<String> outputs = fitting(allOutputs, room / 10);
        int left = room - FRAME - String.join("", outputs).length();
        boolean cut = false;
        List<StringBuilder> blocks = new ArrayList<>();
        Map<List<Object>, StringBuilder> byLikeness = new HashMap<>();
        List<String> collapsed = new ArrayList<>();
        int resources = 0;
        while (resources < entries.resourceCount()) {
            ResourceDiff diff = entries.resource(resources, detail);
            Optional<StringBuilder> same = diff.likeness().map(it -> byLikeness.get(it.key()));
            String text = same.isPresent() ? diff.likeness().orElseThrow().line() : diff.shown();
            if (text.length() >= left) {
                break;
            }
            left -= text.length() + 1;
            cut |= diff.cut();
            resources++;
            if (same.isPresent()) {
                same.get().append(text);
                continue;
            }
            blocks.add(new StringBuilder(text));
            diff.likeness().ifPresent(it -> byLikeness.put(it.key(), blocks.getLast()));
            if (!diff.collapsed().isEmpty()) {
                collapsed.add(diff.collapsed());
            }
        }
        List<String> shown =
                new ArrayList<>(blocks.stream().map(StringBuilder::toString).toList());
        String more = shownOf(resources, entries.resourceCount(), "resources")
                + shownOf(outputs.size(), allOutputs.size(), "outputs");
        if (!outputs.isEmpty()) {
            shown.add(DiffEntries.OUTPUTS + String.join("", outputs));
        }
        List<String> others = fitting(collapsed, left);
        String details = collapsed.isEmpty()
                ? ""
                : LimitedPage.details(
                        "Other attributes", fence(others) + shownOf(others.size(), collapsed.size(), "resources"));
        return new Draft(shown, more + details, cut || !more.isEmpty() || others.size() < collapsed.size());
    }

    private static List<String> fitting(List<String> parts, int room) {
        int count = 0;
        int left = room;
        while (count < parts.size() && parts.get(count).length() < left) {
            left -= parts.get(count++).length() + 1;
        }
        return parts.subList(0, count);
    }

    private static String shownOf(int shown, int all, String what) {
        return shown < all ? "\n**" + shown + " of " + all + " " + what + " shown**.\n" : "";
    }

    /** Whether the section of a review omits anything. */
    static boolean isShortened(String section) {
        // The second form is that of preview format 13, which the comments of ended changes still have.
        return section.contains(SHORTENED) || LimitedPage.isCut(section);
    }

    private static String fence(List<String> parts) {
        return parts.isEmpty() ? "" : "\n```diff\n" + String.join("\n", parts) + "```\n";
    }
}
