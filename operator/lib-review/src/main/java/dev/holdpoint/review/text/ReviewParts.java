package dev.holdpoint.review.text;

import java.util.stream.IntStream;

/**
 * A {@link Review} split into its parts, so that a comment can share them between stacks or shorten the review. Joined in this
 * order they are the review; a part that it lacks is empty.
 *
 * @param verdict the headline and the plan's summary
 * @param place the line with the stack, the change and the round
 * @param dangers everything between that line and the diff
 * @param changes the diff and the graph
 * @param notes what follows the diff
 * @param claim the requester's text
 * @param approval how to approve
 * @param setup the {@link SetupLine}
 */
record ReviewParts(
        String verdict,
        String place,
        String dangers,
        String changes,
        String notes,
        String claim,
        String approval,
        String setup) {

    static ReviewParts of(String review) {
        int setup = start(review, SetupLine.START, 0, review.length());
        int approval = start(review, HowToApprove.HEADING, 0, setup);
        int claim = start(review, ReviewClosing.CLAIM, 0, approval);
        int place = placeOf(review, claim);
        int dangers = Math.min(claim, start(review, "\n", place + 1, claim) + 1);
        int changes = start(review, ChangesSection.HEADING, dangers, claim);
        int notes = start(review, "\n### ", changes + 1, claim);
        String[] parts = split(review, 0, place, dangers, changes, notes, claim, approval, setup, review.length());
        return new ReviewParts(parts[0], parts[1], parts[2], parts[3], parts[4], parts[5], parts[6], parts[7]);
    }

    /** Everything but how to approve and the closing line. */
    String body() {
        return verdict + place + dangers + changes + notes + claim;
    }

    /** The part of the place that many stacks have in common. */
    String placeWithoutChange() {
        return place.replaceFirst(" Change `\\S+`, round [0-9]+\\.", "");
    }

    String withoutApproval() {
        return body() + setup;
    }

    /** The place follows the headline, and the summary if there is one. */
    private static int placeOf(String review, int end) {
        int second = Math.min(end, start(review, "\n\n", 0, end) + 1);
        return review.startsWith("\n**", second) ? Math.min(end, start(review, "\n\n", second, end) + 1) : second;
    }

    private static int start(String review, String words, int from, int end) {
        int found = review.indexOf(words, from);
        return found < 0 ? end : Math.min(found, end);
    }

    private static String[] split(String text, int... bounds) {
        return IntStream.range(1, bounds.length)
                .mapToObj(i -> text.substring(bounds[i - 1], bounds[i]))
                .toArray(String[]::new);
    }
}
