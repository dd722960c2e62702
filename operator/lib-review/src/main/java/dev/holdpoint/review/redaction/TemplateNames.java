package dev.holdpoint.review.redaction;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.template.TemplateRole;
import dev.holdpoint.review.NestedJson;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names in CloudFormation templates, which redaction treats apart from other values. */
public final class TemplateNames {
    /** The name of a CDK asset or of an uploaded template. An approval binds it, so reviewers must see it. */
    private static final Pattern ASSET =
            Pattern.compile("(?:[\\w.-]{1,128}/){0,4}[0-9a-f]{64}\\.(?:zip|jar|json|ya?ml)");

    private TemplateNames() {}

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
    public static Set<String> deployed(CheckInput seen) {
        return seen.classified().stream()
                .flatMap(one -> one.stack().stream())
                .filter(TemplateRole.Stack::expanded)
                .flatMap(stack -> stack.deployed().keySet().stream())
                .collect(Collectors.toSet());
    }

    /** Rewrites the logical id in an address. Unlike Terraform's names, it can be computed from a secret. */
    public static String withLogicalId(String address, UnaryOperator<String> rewrite) {
        int start = address.lastIndexOf('.') + 1;
        return Address.stack(address).isEmpty()
                ? address
                : address.substring(0, start) + rewrite.apply(address.substring(start));
    }
}
