package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Turns two evaluated templates into one action per resource that changes. */
final class TemplateDiff {
    private final Catalog catalog;
    private final PlannedAction stack;
    private final List<StackExpansion.Part> parts = new ArrayList<>();
    private final List<String> unpredictable = new ArrayList<>();
    private final List<String> cautions = new ArrayList<>();

    TemplateDiff(
            Catalog catalog,
            PlannedAction stack,
            Map<String, TemplateResource> before,
            Map<String, TemplateResource> written) {
        this.catalog = catalog;
        this.stack = stack;
        Map<String, TemplateResource> after = References.resolve(before, GrownMappings.asDeployed(before, written));
        before.values().stream()
                .filter(TemplateResource::mayExist)
                .forEach(old -> compare(old, Optional.ofNullable(after.get(old.id()))));
        after.values().stream()
                .filter(TemplateResource::mayExist)
                .filter(now -> {
                    TemplateResource old = before.get(now.id());
                    return old == null || !old.mayExist() || !old.type().equals(now.type());
                })
                .forEach(now -> {
                    create(now);
                    SideEffects.pruning(now, address(now), before, after).ifPresent(unpredictable::add);
                });
    }

    List<StackExpansion.Part> parts() {
        return parts;
    }

    Optional<String> unpredictable() {
        return unpredictable.isEmpty() ? Optional.empty() : Optional.of(FindingPhrases.first(unpredictable));
    }

    List<String> cautions() {
        return cautions;
    }

    /** The addresses of the lost resources that may store data. */
    List<String> dataLosses() {
        return parts.stream()
                .filter(it -> it.action().effect().isLoss() && it.facts().mayStoreData())
                .map(it -> it.action().address())
                .toList();
    }

    private void compare(TemplateResource old, Optional<TemplateResource> next) {
        // A policy that this change adds is not deployed yet, and one that it removes may no longer apply.
        Predicate<String> retained = policy ->
                old.retains(policy) && next.map(it -> it.retains(policy)).orElse(true);
        Effect removal = retained.test(TemplateResource.ON_DELETE) ? Effect.FORGET : Effect.DELETE;
        if (next.isEmpty() || !next.get().type().equals(old.type())) {
            add(
                    old,
                    Value.nothing(),
                    removal,
                    stack.effect().isLoss() ? PlannedAction.WITH_STACK : PlannedAction.NOT_IN_TEMPLATE,
                    List.of());
            return;
        }
        TemplateResource now = next.get();
        boolean sameCondition = Nodes.same(old.condition(), now.condition());
        if (!sameCondition && !now.condition().equals(Nodes.TRUE)) {
            add(
                    old,
                    Value.nothing(),
                    removal,
                    now.mayExist() ? PlannedAction.UNDECIDED : PlannedAction.CONDITION_FALSE,
                    List.of());
            if (now.mayExist()) {
                update(old, now, retained.test(TemplateResource.ON_REPLACE), false);
            }
        } else if (stack.effect().isReplace()) {
            replace(old, now, removal == Effect.FORGET ? removal : stack.effect(), PlannedAction.WITH_STACK, List.of());
        } else {
            update(old, now, retained.test(TemplateResource.ON_REPLACE), !sameCondition);
        }
    }

    private void update(TemplateResource old, TemplateResource now, boolean retained, boolean mayBeNew) {
        ResourceEdit edit = ResourceEdit.between(old, now);
        // An instance keeps its disks when it is stopped for a new size or new user data.
        boolean stateful = MemberFacts.hasDataDisk(old)
                ? edit.undecided().contains(MemberFacts.DISKS)
                : facts(old).mayStoreData() || old.isCustom();
        cautions.addAll(SideEffects.ofUpdate(old, edit, address(old)));
        if (!edit.replacing().isEmpty() || (stateful && !edit.undecided().isEmpty())) {
            Effect effect = old.schema().deletesFirst() ? Effect.REPLACE_DESTROY_FIRST : Effect.REPLACE_CREATE_FIRST;
            replace(
                    old,
                    now,
                    retained ? Effect.FORGET : effect,
                    isCertain(edit, old, now) ? "" : PlannedAction.UNDECIDED,
                    edit.causes());
            return;
        }
        if (!edit.changed().isEmpty()) {
            add(
                    old,
                    now.values(),
                    Effect.UPDATE,
                    edit.undecided().isEmpty() ? "" : PlannedAction.MAY_REPLACE,
                    List.of());
        }
        if (mayBeNew) {
            create(now);
        }
        if (old.isNested() && !TemplateResource.BOOKKEEPING.containsAll(edit.changed())) {
            unpredictable.add("change the nested stack " + address(old) + ", whose template cannot be read");
        } else if (old.isNested()) {
            cautions.add("The update reads the template of " + address(old) + " again, and no plan shows it.");
        } else if ((stateful || facts(old).all().contains(Holds.COMPUTE)) && dependsOnSsm(now, stateful)) {
            cautions.add(
                    "The update destroys or replaces " + address(old) + " if a value in Parameter Store has changed.");
        }
    }

    /** Two different calls may have the same result. */
    private static boolean isCertain(ResourceEdit edit, TemplateResource old, TemplateResource now) {
        return edit.replacing().stream()
                .anyMatch(path -> Stream.of(old, now)
                        .flatMap(side -> Nodes.all(Nodes.part(side.properties(), path)).stream())
                        .noneMatch(node -> node instanceof Value.Unknown
                                || Nodes.function(node).isPresent()));
    }

    private static boolean dependsOnSsm(TemplateResource resource, boolean stateful) {
        return Stream.concat(
                        Stream.of(resource.condition()),
                        Stream.concat(
                                        resource.schema().replaces().stream(),
                                        resource.schema().mayReplace().stream().filter(any -> stateful))
                                .map(path -> Nodes.part(resource.properties(), path)))
                .flatMap(value -> Nodes.all(value).stream())
                .anyMatch(node -> node.plain().orElse("").contains(StackParameters.FROM_SSM));
    }

    private void replace(
            TemplateResource old, TemplateResource now, Effect effect, String reason, List<String> causes) {
        add(old, effect == Effect.FORGET ? Value.nothing() : now.values(), effect, reason, causes);
        if (effect == Effect.FORGET) {
            create(now);
        }
    }

    private void create(TemplateResource now) {
        add(now, now.values(), Effect.CREATE, "", List.of());
    }

    private void add(TemplateResource resource, Value after, Effect effect, String reason, List<String> causes) {
        Value before = effect == Effect.CREATE ? Value.nothing() : resource.values();
        if (resource.isCustom() && effect.isLoss() && effect != Effect.FORGET) {
            unpredictable.add(
                    effect.word() + " the custom resource " + address(resource) + ", whose code may then delete data");
        }
        List<String> routine = resource.schema().routine();
        List<String> unchecked = ResourceEdit.changed(before, after).stream()
                .filter(name ->
                        (!routine.contains(name) || Nodes.get(after, name).isEmpty())
                                && !TemplateResource.BOOKKEEPING.contains(name))
                .toList();
        parts.add(new StackExpansion.Part(
                new PlannedAction(
                        address(resource),
                        Optional.empty(),
                        PlannedAction.Mode.MANAGED,
                        resource.catalogType(),
                        stack.provider(),
                        effect,
                        false,
                        reason,
                        before,
                        after,
                        causes),
                facts(resource),
                new TemplateRole.Member(
                        stack,
                        resource.type(),
                        resource.path(),
                        unchecked,
                        !routine.isEmpty() && unchecked.isEmpty())));
    }

    /** If the stack moves, guards and lifts still name its old address. */
    private String address(TemplateResource resource) {
        return resource.address(stack.stateAddress());
    }

    private TypeFacts facts(TemplateResource resource) {
        return MemberFacts.of(catalog, resource, stack.stateAddress());
    }
}
