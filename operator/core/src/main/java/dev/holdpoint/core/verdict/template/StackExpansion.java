package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Expands the action on a CloudFormation stack into the stack's own change and the predicted changes of its resources. */
public final class StackExpansion {
    /** Type → the attributes that choose what it deploys. These deployments are never expanded. */
    private static final Map<String, Set<String>> OPAQUE = Map.of(
            "aws_cloudformation_stack_set", Set.of(TemplateSources.BODY, TemplateSources.URL, "parameters"),
            "aws_cloudformation_stack_set_instance", Set.of("parameter_overrides"),
            "aws_cloudformation_stack_instances",
                    Set.of("parameter_overrides", "accounts", "regions", "deployment_targets"),
            "aws_serverlessapplicationrepository_cloudformation_stack",
                    Set.of("application_id", "semantic_version", "parameters"),
            "aws_servicecatalog_provisioned_product",
                    Set.of(
                            "product_id",
                            "product_name",
                            "provisioning_artifact_id",
                            "provisioning_artifact_name",
                            "provisioning_parameters"));

    private final Catalog catalog;
    private final TemplateSources sources;
    private final PlannedAction action;
    private final Set<String> hidden;

    /** An action as the verdict judges it. */
    public record Part(PlannedAction action, TypeFacts facts, TemplateRole role) {}

    public StackExpansion(Catalog catalog, TemplateSources sources, PlannedAction planned) {
        this.catalog = catalog;
        this.sources = sources;
        hidden = StackParameters.hidden(sources.documents(planned), planned.before());
        action = planned.of(
                StackParameters.marked(planned.before(), hidden), StackParameters.marked(planned.after(), hidden));
    }

    public static boolean isStack(PlannedAction action) {
        return action.managed() && (action.type().equals(Address.TEMPLATE_STACK) || OPAQUE.containsKey(action.type()));
    }

    /** Whether an expanded stack's own attributes differ only in ways that matter through its resources alone. */
    public static boolean isCosmetic(PlannedAction stack) {
        UnaryOperator<Value> rest =
                side -> Canonical.of(Nodes.without(side, "capabilities", "parameters", "timeouts", "disable_rollback"));
        return Nodes.same(rest.apply(stack.before()), rest.apply(stack.after()));
    }

    /** The stack first, then its resources. */
    public List<Part> parts() {
        if (OPAQUE.containsKey(action.type())) {
            return unexpanded(OPAQUE.get(action.type()), "the template is deployed through a stack set or a catalog");
        }
        if (Set.of(Effect.IMPORT, Effect.MOVE, Effect.FORGET, Effect.UNKNOWN).contains(action.effect())) {
            return List.of(stack(
                    action,
                    new TemplateRole.Stack(action, written(), hasUnlisted(), false, 0, Optional.empty(), List.of())));
        }
        Value deployed = sources.deployed(action.before());
        Value planned = sources.planned(action);
        String which = "the deployed template ";
        try {
            Map<String, TemplateResource> before = resources(
                    action.before(),
                    deployed,
                    action.importing() ? StackParameters.Side.IMPORTED : StackParameters.Side.DEPLOYED);
            which = "the new template ";
            Map<String, TemplateResource> after = resources(action.after(), planned, StackParameters.Side.PLANNED);
            TemplateDiff diff = new TemplateDiff(catalog, action, before, after);
            List<String> cautions = Stream.concat(
                            diff.cautions().stream(), unrecordedParameters(deployed, planned, diff).stream())
                    .toList();
            Part own = stack(
                    action.of(own(action.before(), deployed), own(action.after(), planned)),
                    new TemplateRole.Stack(
                            action,
                            facts(before.values()),
                            hasUnlisted(),
                            true,
                            diff.parts().size(),
                            diff.unpredictable(),
                            cautions));
            return Stream.concat(Stream.of(own), diff.parts().stream()).toList();
        } catch (UnreadableTemplate e) {
            return Stream.concat(
                            unexpanded(OPAQUE.get("aws_cloudformation_stack_set"), which + e.getMessage()).stream(),
                            removedAsWritten(deployed, planned).stream())
                    .toList();
        }
    }

    /** A macro usually keeps the written resources, so one that stores data and is no longer written counts as removed. */
    private List<Part> removedAsWritten(Value deployed, Value planned) {
        Optional<Value> next = sources.parse(planned);
        if (next.isEmpty() || action.effect() != Effect.UPDATE) {
            return List.of();
        }
        Set<String> kept = facts(TemplateResource.writtenIn(next.get(), catalog.cloudFormation()))
                .keySet();
        Map<String, TemplateResource> removed = new TreeMap<>();
        sources.parse(deployed).stream()
                .flatMap(it -> TemplateResource.writtenIn(it, catalog.cloudFormation()).stream())
                .filter(it -> !kept.contains(it.address(action.stateAddress()))
                        && MemberFacts.of(catalog, it, action.stateAddress())
                                .holds()
                                .stateful())
                .forEach(it -> removed.put(it.id(), it));
        return new TemplateDiff(catalog, action, removed, Map.of()).parts();
    }

    /** An update resets a parameter that was set outside this configuration, and no refresh shows that value. */
    private Optional<String> unrecordedParameters(Value deployed, Value planned, TemplateDiff diff) {
        // Two templates alone have no stack, whose parameters may have any value on both sides.
        boolean local = action.before().at("id").getFirst().isEmpty();
        Map<String, TemplateResource> after = resources(
                action.after(), planned, local ? StackParameters.Side.IMPORTED : StackParameters.Side.PLANNED);
        Set<String> atRisk = new TreeSet<>(new TemplateDiff(
                        catalog, action, resources(action.before(), deployed, StackParameters.Side.IMPORTED), after)
                .dataLosses());
        diff.dataLosses().forEach(atRisk::remove);
        if (local && !atRisk.isEmpty()) {
            return Optional.of(
                    "This comparison assumes the parameters' defaults. With other values, the update may destroy or replace "
                            + FindingPhrases.list(atRisk) + ".");
        }
        return atRisk.isEmpty()
                ? Optional.empty()
                : Optional.of("A parameter that the state lacks decides whether the update keeps "
                        + FindingPhrases.list(atRisk)
                        + ". Check that the deployed stack has its default, and set it in `parameters`.");
    }

    private List<Part> unexpanded(Set<String> inputs, String why) {
        // Every update sends the URL again, and the text behind it may be new.
        boolean redeploys = action.effect() == Effect.UPDATE
                && (!Collections.disjoint(
                                inputs,
                                ResourceEdit.changed(Canonical.of(action.before()), Canonical.of(action.after())))
                        || (!Nodes.get(action.after().bare(), TemplateSources.URL)
                                        .isEmpty()
                                && sources.planned(action).isEmpty()));
        return List.of(stack(
                action,
                new TemplateRole.Stack(
                        action,
                        written(),
                        hasUnlisted(),
                        false,
                        0,
                        Optional.of("update it with unknown effects, because " + why)
                                .filter(any -> redeploys),
                        List.of())));
    }

    private Part stack(PlannedAction shown, TemplateRole.Stack role) {
        return new Part(shown, catalog.facts(action, action.address()), role);
    }

    private boolean hasUnlisted() {
        return OPAQUE.containsKey(action.type())
                || sources.parse(sources.deployed(action.before()))
                        .map(it -> TemplateResource.usesMacro(it)
                                || TemplateResource.writtenIn(it, catalog.cloudFormation()).stream()
                                        .anyMatch(TemplateResource::isNested))
                        .orElse(true);
    }

    private Map<String, TypeFacts> written() {
        return facts(sources.parse(sources.deployed(action.before()))
                .map(it -> TemplateResource.writtenIn(it, catalog.cloudFormation()))
                .orElse(List.of()));
    }

    private Map<String, TypeFacts> facts(Collection<TemplateResource> resources) {
        Map<String, TypeFacts> facts = new TreeMap<>();
        resources.stream()
                .filter(TemplateResource::mayExist)
                .forEach(it -> facts.put(
                        it.address(action.stateAddress()), MemberFacts.of(catalog, it, action.stateAddress())));
        return facts;
    }

    private Map<String, TemplateResource> resources(Value stack, Value text, StackParameters.Side side) {
        if (stack.isEmpty()) {
            return Map.of();
        }
        UnreadableTemplate.unless(!(text.bare() instanceof Value.Unknown), "is known only after apply");
        UnreadableTemplate.unless(
                !(text instanceof Value.Secret), "is sensitive (pass secrets as NoEcho parameters instead)");
        UnreadableTemplate.unless(
                !text.isEmpty(),
                Nodes.get(stack, TemplateSources.URL).isEmpty()
                        ? "is not in the plan"
                        : "is at a URL that does not refer to this stack's own upload under a key with its SHA-256");
        Value template = sources.parse(text)
                .orElseThrow(() ->
                        new UnreadableTemplate("is not valid JSON or YAML, or has duplicate keys or YAML aliases"));
        return TemplateResource.allOf(
                template,
                StackParameters.of(StackParameters.markedDefaults(template, hidden), stack, side),
                catalog.cloudFormation());
    }

    /** The stack's attributes, with the template reduced to the sections that neither are resources nor come with every CDK app. */
    private Value own(Value stack, Value text) {
        Value rest = Nodes.without(
                StackParameters.markedDefaults(sources.parse(text).orElse(Value.nothing()), hidden), "Resources");
        for (Map.Entry<String, String> entry : Map.of(
                        "Parameters",
                        "BootstrapVersion",
                        "Rules",
                        "CheckBootstrapVersion",
                        "Conditions",
                        "CDKMetadataAvailable")
                .entrySet()) {
            rest = Nodes.with(rest, entry.getKey(), Nodes.without(Nodes.get(rest, entry.getKey()), entry.getValue()));
        }
        return Nodes.with(Nodes.without(stack, TemplateSources.URL, "outputs"), TemplateSources.BODY, rest);
    }
}
