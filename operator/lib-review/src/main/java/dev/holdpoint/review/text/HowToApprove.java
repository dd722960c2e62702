package dev.holdpoint.review.text;

import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.text.CommandText;

/**
 * The "How to approve" section of a review.
 *
 * @param forgeReviews whether the pull request's review buttons count
 * @param confirm whether an approver must type addresses
 */
record HowToApprove(Subject subject, Quorum quorum, boolean forgeReviews, boolean confirm) {
    static final String HEADING = "\n### How to approve\n";
    static final String REJECT = "\nTo reject, replace `approve` with `reject`.\n";

    static final String OPTIONAL = "Approve from a clone instead";
    static final String NEEDED = "\nTo approve with a signed tag, run this in a clone:\n";

    /** @param preface a paragraph for the top of the section, or nothing */
    String markdown(String preface) {
        int tags = Math.max(quorum.signedTags(), quorum.hardwareTouch() ? 1 : 0);
        String id = subject.id().toString();
        String command = "\n"
                + MarkdownText.command(subject.plan()
                        .map(plan -> CommandText.approve(id, plan.hex()))
                        .orElse("holdpoint approve " + id))
                + REJECT;
        return HEADING
                + preface
                + (forgeReviews ? buttons(tags) : "")
                + confirmation(forgeReviews && tags < quorum.required())
                + (forgeReviews && tags == 0 ? LimitedPage.details(OPTIONAL, command) : NEEDED + command);
    }

    /** The paragraphs of such a section that precede its command, which stacks can share. */
    static String rulesIn(String section) {
        int command = Math.max(section.indexOf(NEEDED), section.indexOf(LimitedPage.detailsStart(OPTIONAL)));
        return command < 0 ? "" : section.substring(HEADING.length(), command);
    }

    /** Whether such a section asks for a signed tag. */
    static boolean needsTag(String section) {
        return section.contains(NEEDED);
    }

    private String confirmation(boolean byReview) {
        if (!confirm) {
            return "";
        }
        return "\n`holdpoint approve` asks for each address."
                + (byReview
                        ? " With the **Approve** button, type each into the review's text (on GitLab, into a comment)."
                        : "")
                + "\n";
    }

    private String buttons(int tags) {
        if (tags > 0 && tags == quorum.required()) {
            return "\nThis plan needs signed tags: the pull request's **Approve** button is not enough."
                    + " **Request changes** rejects the plan.\n";
        }
        return "\nUse the pull request's **Approve** button. **Request changes** rejects the plan."
                + (tags == 0
                        ? ""
                        : " At least " + tags + " of the " + quorum.required() + " approvals must be "
                                + (tags == 1 ? "a signed tag" : "signed tags") + ".")
                + "\n";
    }
}
