package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.ResourceName;
import dev.holdpoint.core.verdict.template.StackExpansion;
import dev.holdpoint.core.verdict.template.TemplateSources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Identifies the resources of CloudFormation templates. No state has their ids, so only a name in the template can. */
final class TemplateMembers {
    private TemplateMembers() {}

    /** The named resources that a stack in a state has deployed. */
    static Stream<CloudResource> deployedBy(Catalog catalog, PlannedAction stack) {
        return new StackExpansion(
                        catalog,
                        new TemplateSources(Plan.nothing(), catalog.cloudFormation(), Stream::empty),
                        stack.of(stack.before().bare(), Value.nothing()))
                .parts().stream()
                        .map(part -> new ClassifiedChange(part.action(), part.facts(), part.role()))
                        .filter(one -> one.member().isPresent())
                        .flatMap(one -> existing(catalog, one).stream());
    }

    /** The resource as it is before the action, in its stack's account and region. */
    static Optional<CloudResource> existing(Catalog catalog, ClassifiedChange one) {
        return name(one, one.action().before())
                .map(name -> new CloudResource(
                        one.action().address(),
                        one.facts(),
                        Optional.empty(),
                        Set.of(),
                        Set.of(name),
                        identifying(catalog, one, name),
                        place(one.member().orElseThrow().stack().before())));
    }

    /** The resource that already has the name of a new one. */
    static Optional<CloudTarget> namesake(CheckInput seen, ClassifiedChange one) {
        PlannedAction stack = one.member().orElseThrow().stack();
        Map<String, String> scope = ProviderPlaces.scope(seen, stack, stack.after());
        scope.putAll(place(stack.after()));
        return name(one, one.action().after())
                .flatMap(name -> identifying(seen.terms().catalog(), one, name)
                        .map(it -> new CloudTarget.Namesake(name, it, scope)));
    }

    private static Optional<String> name(ClassifiedChange one, Value properties) {
        List<String> names = one.facts().identity();
        return names.size() == 1
                ? properties.bare().at(names.getFirst()).getFirst().plain()
                : Optional.empty();
    }

    /** Equal to that of the same resource in Terraform, whose attribute has another spelling. */
    private static Optional<Value> identifying(Catalog catalog, ClassifiedChange one, String name) {
        TypeFacts facts = catalog.facts(one.action().type(), one.action().address());
        return facts.identity().stream()
                .findFirst()
                .flatMap(attribute -> ResourceName.of(
                        new ClassifiedChange(one.action(), facts),
                        Value.Fields.of(Map.of(attribute, new Value.Text(name)))));
    }

    private static Map<String, String> place(Value stack) {
        return CloudResource.place(CloudResource.texts(stack).getOrDefault("id", ""));
    }
}
