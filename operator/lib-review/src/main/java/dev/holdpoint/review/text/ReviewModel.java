package dev.holdpoint.review.text;

import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.SignedAutoApprovalRule;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.review.redaction.Redactor;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The complete input for rendering a review and a redacted plan.
 *
 * @param seen the input of the verdict; its plan is unredacted and is shown only through the redactor
 * @param verdict with redacted findings
 * @param quorum who must approve
 * @param standing the auto-approval rule that covers the plan, if any
 * @param redactor made for this plan
 * @param subject the change; empty for a local check
 * @param place the stack and its stage, for display
 * @param remarks notes for the top of the review, such as who may approve
 * @param forgeReviews whether the pull request's review buttons count
 * @param advice whether the stack only observes, so that nobody is asked to approve
 * @param draft whether the change is a draft, which nobody can approve
 */
public record ReviewModel(
        CheckInput seen,
        Verdict verdict,
        Quorum quorum,
        Optional<SignedAutoApprovalRule> standing,
        Redactor redactor,
        Optional<Subject> subject,
        String place,
        List<String> remarks,
        boolean forgeReviews,
        boolean advice,
        boolean draft) {
    public ReviewModel {
        remarks = List.copyOf(remarks);
    }

    /** For a stack on which only signed tags count. */
    public ReviewModel(
            CheckInput seen,
            Verdict verdict,
            Quorum quorum,
            Optional<SignedAutoApprovalRule> standing,
            Redactor redactor,
            Optional<Subject> subject,
            String place,
            List<String> remarks) {
        this(seen, verdict, quorum, standing, redactor, subject, place, remarks, false, false, false);
    }

    /** The same, with the stack's choice of how people approve. */
    public ReviewModel on(StackSpec stack) {
        boolean count = stack.forgeReviews == ForgeReviews.Count;
        return new ReviewModel(
                seen, verdict, quorum, standing, redactor, subject, place, remarks, count, stack.observes(), draft);
    }

    /** The same for a draft. */
    public ReviewModel asDraft() {
        return new ReviewModel(
                seen, verdict, quorum, standing, redactor, subject, place, remarks, forgeReviews, advice, true);
    }

    /** The remarks, and notes on predicted effects and on guard entries that match nothing. */
    public List<String> notes() {
        return Stream.of(TemplateText.notes(seen), unmatchedGuards(), remarks)
                .flatMap(List::stream)
                .toList();
    }

    /** One note for each guard with entries that match no resource. */
    public List<String> unmatchedGuards() {
        return UnmatchedGuards.notes(seen, redactor);
    }

    Plan plan() {
        return seen.plan();
    }
}
