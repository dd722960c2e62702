package dev.holdpoint.review.text;

import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.template.TemplateRole;
import dev.holdpoint.review.redaction.Redactor;
import java.util.List;

/** The review's words on CloudFormation templates. */
final class TemplateText {
    private TemplateText() {}

    /** Notes for the top of the review, without a final period. */
    static List<String> notes(CheckInput seen) {
        return seen.classified().stream().anyMatch(one -> one.member().isPresent())
                ? List.of(
                        "the effects inside CloudFormation stacks are predicted from their templates; CloudFormation decides them during the apply")
                : List.of();
    }

    /** A remark below the resource's line in the diff; empty for an ordinary resource. */
    static String remark(ClassifiedChange one, Redactor redactor) {
        return switch (one.role()) {
            case TemplateRole.None none -> "";
            case TemplateRole.Upload upload -> "the template of a CloudFormation stack";
            case TemplateRole.Member member ->
                Excerpt.marked(
                                (member.path().isEmpty() ? "" : redactor.string(member.path()) + ", ")
                                        + redactor.string(member.type()),
                                ResourceHeader.LONGEST_ADDRESS)
                        + ", predicted";
            case TemplateRole.Stack stack
            when stack.expanded() ->
                stack.changes() == 0
                        ? "no resource in its template changes"
                        : "its template has " + FindingPhrases.count(stack.changes(), "change", "changes")
                                + ", listed separately";
            case TemplateRole.Stack stack ->
                stack.unpredictable().map(what -> "the plan would " + what).orElse("");
        };
    }
}
