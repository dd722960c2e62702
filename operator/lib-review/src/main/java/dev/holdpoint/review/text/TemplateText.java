package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.template.TemplateRole;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The review's words on CloudFormation templates. */
final class TemplateText {
    /** The name of a CDK asset or of an uploaded template. An approval binds it, so reviewers must see it. */
    private static final Pattern ASSET =
            Pattern.compile("(?:[\\w.-]{1,128}/){0,4}[0-9a-f]{64}\\.(?:zip|jar|json|ya?ml)");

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

    /** Logical ids, construct paths, types and asset names. They look random, but are no credentials. */
    static Set<String> names(CheckInput seen) {
        Set<String> names = new HashSet<>();
        for (ClassifiedChange one : seen.classified()) {
            one.member()
                    .ifPresent(member -> names.addAll(List.of(
                            member.path(),
                            member.type(),
                            Address.steps(one.action().address()).getLast())));
            if (!(one.role() instanceof TemplateRole.None)) {
                Stream.of(one.action().before(), one.action().after())
                        .flatMap(side -> NestedJson.scalars(side).stream())
                        .filter(ASSET.asMatchPredicate())
                        .forEach(names::add);
            }
        }
        deployed(seen).forEach(address -> names.add(Address.steps(address).getLast()));
        return names;
    }

    /** The addresses in the deployed templates that could be read. */
    static Set<String> deployed(CheckInput seen) {
        return seen.classified().stream()
                .flatMap(one -> one.stack().stream())
                .filter(TemplateRole.Stack::expanded)
                .flatMap(stack -> stack.deployed().keySet().stream())
                .collect(Collectors.toSet());
    }

    /** Rewrites the logical id in an address. Unlike Terraform's names, it can be computed from a secret. */
    static String withLogicalId(String address, UnaryOperator<String> rewrite) {
        int start = address.lastIndexOf('.') + 1;
        return Address.stack(address).isEmpty()
                ? address
                : address.substring(0, start) + rewrite.apply(address.substring(start));
    }
}
