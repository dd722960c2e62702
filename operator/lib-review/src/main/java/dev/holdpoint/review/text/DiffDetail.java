package dev.holdpoint.review.text;

/** How much a diff shows. A review uses the first level if nothing is then cut, and otherwise the second. */
enum DiffDetail {
    /** The changed lines of a text have unchanged ones around them. */
    WITH_CONTEXT,
    /** No unchanged lines of a text, and only the start of a long run of removed ones. */
    COMPACT,
    /** For {@link CompleteDiff}: nothing is collapsed, and only the size of the file limits it. */
    COMPLETE;

    /** Characters of one value, and of one resource, in the complete diff. */
    private static final int MOST = 1 << 20;

    int contextLines() {
        return this == COMPACT ? 0 : 2;
    }

    int removedLines() {
        return this == COMPACT ? 20 : MOST;
    }

    /** A limit of the review, or what the complete diff has in its place. */
    int limit(int inReview) {
        return this == COMPLETE ? MOST : inReview;
    }
}
