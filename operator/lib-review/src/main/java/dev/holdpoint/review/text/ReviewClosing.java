package dev.holdpoint.review.text;

import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.Verdict;

/** The end of a {@link Review}: the requester's text, how to approve, and the notes on the setup. Each is bounded. */
final class ReviewClosing {
    private static final String CLAIM_TITLE = "What the requester says";
    static final String CLAIM = LimitedPage.detailsStart(CLAIM_TITLE);

    private static final int LONGEST_CLAIM = 6_000;
    private static final int LONGEST_FENCE = 8_000;

    private static final String COVERED =
            "\nApproval is needed only if the auto-approval rule expires or is used up before the apply."
                    + " A rejection still stops the change.\n";

    private ReviewClosing() {}

    static String of(ReviewModel model) {
        StringBuilder out = new StringBuilder();
        model.subject().ifPresent(subject -> {
            String claim = model.redactor()
                    .string(
                            subject.title().equals(subject.reasoning())
                                    ? subject.title()
                                    : subject.title() + "\n\n" + subject.reasoning());
            out.append(description(subject.requester(), claim));
            if (canBeApproved(model)) {
                out.append(new HowToApprove(
                                subject,
                                model.quorum(),
                                model.forgeReviews(),
                                !DataLoss.toConfirm(model).isEmpty())
                        .markdown(model.standing().isPresent() ? COVERED : ""));
            }
        });
        return out + SetupLine.of(model.remarks(), model.verdict().findings());
    }

    /** Whether the review has a "How to approve" section. */
    static boolean canBeApproved(ReviewModel model) {
        return model.subject().isPresent()
                && !model.advice()
                && !model.draft()
                && !(model.verdict() instanceof Verdict.Refused)
                && (model.quorum().required() > 0 || model.standing().isPresent());
    }

    /** @param claim the requester's title and reasoning, redacted */
    static String description(String requester, String claim) {
        String shown = claim.length() <= LONGEST_CLAIM
                ? claim
                : Excerpt.marked(claim, LONGEST_CLAIM) + "\n(" + LONGEST_CLAIM + " of " + claim.length()
                        + " characters shown)";
        String fenced = MarkdownText.fenced(shown);
        return LimitedPage.details(
                CLAIM_TITLE,
                "\nWritten by " + MarkdownText.code(requester) + " and not verified.\n\n"
                        + (fenced.length() <= LONGEST_FENCE
                                ? fenced
                                : MarkdownText.fenced("(" + claim.length()
                                        + " characters that cannot be shown here; read them in the change itself)")));
    }
}
