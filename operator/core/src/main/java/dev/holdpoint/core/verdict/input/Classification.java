package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.kubernetes.Manifests;
import dev.holdpoint.core.verdict.template.StackExpansion;
import dev.holdpoint.core.verdict.template.StackParameters;
import dev.holdpoint.core.verdict.template.TemplateRole;
import dev.holdpoint.core.verdict.template.TemplateSources;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Pairs a plan's effective actions with their catalog facts, and adds the actions predicted from CloudFormation templates. */
final class Classification {
    private Classification() {}

    static List<ClassifiedChange> of(Plan plan, EffectivePolicy terms, Supplier<Stream<String>> applied) {
        Catalog catalog = terms.catalog();
        TemplateSources sources = new TemplateSources(plan, catalog.cloudFormation(), applied);
        List<ClassifiedChange> all = new ArrayList<>();
        for (PlannedAction action : plan.effective()) {
            if (StackExpansion.isStack(action)) {
                new StackExpansion(catalog, sources, StackParameters.withDefaults(plan, action))
                        .parts()
                        .forEach(part -> all.add(new ClassifiedChange(part.action(), part.facts(), part.role())));
            } else {
                all.add(ParsedResource.weigh(catalog, Manifests.read(catalog, action)));
            }
        }
        List<PlannedAction> expanded = all.stream()
                .flatMap(one -> one.stack().stream())
                .filter(TemplateRole.Stack::expanded)
                .map(TemplateRole.Stack::planned)
                .toList();
        for (PlannedAction stack : expanded) {
            all.replaceAll(
                    one -> TemplateSources.uploadsFor(stack, one.action()) ? upload(one, terms.maintenance()) : one);
        }
        return all;
    }

    /** CloudFormation keeps its own copy of a template, so no data is lost with the object. */
    private static ClassifiedChange upload(ClassifiedChange one, boolean maintenance) {
        TypeFacts facts = one.facts();
        return new ClassifiedChange(
                TemplateSources.withoutText(one.action()),
                maintenance
                        ? new TypeFacts(
                                facts.type(),
                                true,
                                Holds.NOTHING,
                                Map.of(),
                                true,
                                Optional.empty(),
                                facts.identity(),
                                facts.traits(),
                                "")
                        : facts,
                new TemplateRole.Upload(one.action()));
    }

    /** The plan with the predicted actions. A template that loses resources adds all of its own to the prior ones. */
    static Plan withPredictions(Plan plan, List<ClassifiedChange> classified) {
        List<ClassifiedChange> members =
                classified.stream().filter(one -> one.member().isPresent()).toList();
        if (members.isEmpty()) {
            return plan;
        }
        Set<String> lost = members.stream()
                .filter(ClassifiedChange::lost)
                .map(one -> one.action().address())
                .collect(Collectors.toSet());
        Set<String> prior = new HashSet<>(plan.prior());
        classified.stream()
                .flatMap(one -> one.stack().stream())
                .map(stack -> stack.deployed().keySet())
                .filter(deployed -> !Collections.disjoint(deployed, lost))
                .forEach(prior::addAll);
        return new Plan(
                plan.engine(),
                plan.health(),
                Stream.concat(plan.actions().stream(), members.stream().map(ClassifiedChange::action))
                        .toList(),
                plan.drift(),
                plan.outputs(),
                prior,
                plan.programs(),
                plan.failed(),
                plan.configured(),
                plan.variables(),
                plan.words(),
                plan.surroundings());
    }
}
