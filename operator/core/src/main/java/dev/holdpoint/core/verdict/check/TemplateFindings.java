package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingDraft;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.template.TemplateRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@code acts-later} findings on CloudFormation templates, and the remedies for their resources. */
final class TemplateFindings {
    static final String KEEP_ID = "If it was only renamed, keep its old logical id (in CDK, with `overrideLogicalId`).";

    private TemplateFindings() {}

    static List<Finding> in(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        for (ClassifiedChange one : seen.classified()) {
            one.stack()
                    .filter(TemplateRole.Stack::expanded)
                    .ifPresent(stack -> found.addAll(ofStack(seen, one, stack)));
            one.member()
                    .filter(member -> !member.routine())
                    .flatMap(member -> ofMember(seen, one, member))
                    .ifPresent(found::add);
        }
        return found;
    }

    private static List<Finding> ofStack(CheckInput seen, ClassifiedChange one, TemplateRole.Stack stack) {
        List<Finding> found = new ArrayList<>();
        Stream.concat(
                        stack.unpredictable().map(what -> "The plan would " + what + ".").stream(),
                        stack.cautions().stream())
                .forEach(saw -> found.add(ask(one, saw).approvers("Check what this does to existing resources.")));
        if (stack.hasNewTemplate() && !seen.terms().maintenance()) {
            found.add(ask(
                            one,
                            "Deploys a new template. Without the policy option `maintenance`, every template change is tier high.")
                    .approvers("Read the predicted changes."));
        }
        return found;
    }

    private static Optional<Finding> ofMember(CheckInput seen, ClassifiedChange one, TemplateRole.Member member) {
        boolean removed = one.action().after().isEmpty();
        // Other rules already judge these losses.
        if ((one.lost()
                        && one.facts().holds().stateful()
                        && seen.disposable(one).isEmpty())
                || (removed && seen.terms().production())
                || member.stack().after().isEmpty()) {
            return Optional.empty();
        }
        String what = removed || member.unchecked().isEmpty()
                ? FindingPhrases.fate(one.action())
                : (one.action().effect() == Effect.CREATE ? "Sets " : "Changes ")
                        + FindingPhrases.quotedList(member.unchecked()) + ".";
        Holds holds = one.facts().holds();
        String subject = holds == Holds.IDENTITY
                ? "permissions"
                : holds == Holds.NETWORK || holds == Holds.ROUTING ? "network access" : "such changes";
        return Optional.of(ask(one, what + " Holdpoint does not analyse " + subject + " in a template.")
                .approvers("Check in the diff who gets access, and what runs or expires."));
    }

    private static FindingDraft ask(ClassifiedChange one, String saw) {
        return ActsLater.RULE
                .ask(Tier.HIGH)
                .at(one.action())
                .saw(saw)
                .because("CloudFormation makes this change, and Holdpoint can only predict its effects.");
    }

    /** The first remedy for the loss of a template's resource. */
    static String revert(PlannedAction action) {
        if (!action.replacePaths().isEmpty()) {
            return "Revert the edit that forces the replacement (" + FindingPhrases.quotedList(action.replacePaths())
                    + ").";
        }
        return switch (action.reason()) {
            case PlannedAction.NOT_IN_TEMPLATE -> "Put it back into the template. " + KEEP_ID;
            case PlannedAction.WITH_STACK -> "Revert the edit that destroys or replaces its CloudFormation stack.";
            default -> "Revert the edit to its condition, or to the parameters that decide it.";
        };
    }
}
