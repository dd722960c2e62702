package dev.holdpoint.review.text;

import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.text.CommandText;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The "How to approve" section of a review.
 *
 * @param forgeReviews whether the pull request's review buttons count
 * @param remarks all remarks of the review; those about the roster are shown here
 * @param confirm the addresses that an approver must type
 */
record HowToApprove(Subject subject, Quorum quorum, boolean forgeReviews, List<String> remarks, List<String> confirm) {
    /** For a change that destroys no data. */
    HowToApprove(Subject subject, Quorum quorum, boolean forgeReviews, List<String> remarks) {
        this(subject, quorum, forgeReviews, remarks, List.of());
    }

    /** Remarks about the roster and the installation are the same in every review, so they do not go at the top. */
    static boolean shows(String remark) {
        return remark.equals(Roster.HUMANS_UNPROVEN)
                || remark.equals(Remarks.HARDENING_IN_AUDIT)
                || remark.startsWith("profile `evaluation`");
    }

    /** @param preface a paragraph for the top of the section, or nothing */
    String markdown(String preface) {
        int tags = Math.max(quorum.signedTags(), quorum.hardwareTouch() ? 1 : 0);
        return "\n### How to approve\n\n" + preface
                + confirmation(forgeReviews && tags < quorum.required())
                + (forgeReviews ? buttons(tags) : "")
                + command(!forgeReviews || tags > 0)
                + remarks.stream()
                        .filter(HowToApprove::shows)
                        .map(LimitedPage::note)
                        .collect(Collectors.joining());
    }

    private String confirmation(boolean byReview) {
        if (confirm.isEmpty()) {
            return "";
        }
        return DataLoss.request(confirm) + "\n`holdpoint approve` asks for each address."
                + (byReview
                        ? " With the **Approve** button, type each into the review's text (on GitLab, into a comment)."
                        : "")
                + "\n\n";
    }

    private String buttons(int tags) {
        if (tags > 0 && tags == quorum.required()) {
            return "This plan needs signed tags: the pull request's **Approve** button is not enough."
                    + " **Request changes** rejects the plan.\n\n";
        }
        return "Use the pull request's **Approve** button. **Request changes** rejects the plan. "
                + (tags == 0
                        ? ""
                        : "At least " + tags + " of the " + quorum.required() + " approvals must be "
                                + (tags == 1 ? "a signed tag" : "signed tags") + ".\n\n");
    }

    private String command(boolean needed) {
        String id = subject.namespace() + "/" + subject.name();
        return (needed ? "To approve with a signed tag, run this in a clone:" : "You can also approve from a clone:")
                + "\n\n"
                + MarkdownText.command(subject.plan()
                        .map(plan -> CommandText.approve(id, plan.hex()))
                        .orElse("holdpoint approve " + id))
                + "\nTo reject, replace `approve` with `reject`. A new plan discards all approvals.\n";
    }
}
