package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.StateFacts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The resources that a stack has before its plan, including those that the plan leaves alone. */
public final class ExistingResources {
    private final CheckInput seen;
    private final Map<String, ClassifiedChange> changed = new HashMap<>();
    private final Map<String, ResourceIdentity> registered;
    private final Set<String> addresses;
    private CloudIndex index;
    private Map<String, List<ClassifiedChange>> expirySettings;

    private ExistingResources(CheckInput seen) {
        this.seen = seen;
        registered =
                seen.registered() instanceof StateFacts.At(var state, var established) ? state.resources() : Map.of();
        addresses = new TreeSet<>(seen.plan().prior());
        addresses.addAll(registered.keySet());
        seen.classified().stream()
                .filter(one -> one.member().isEmpty()
                        && one.action().managed()
                        && !one.action().before().isEmpty()
                        && one.action().effect() != Effect.DEPOSED_DELETE)
                .forEach(one -> {
                    addresses.remove(one.action().address());
                    changed.put(one.action().stateAddress(), one);
                });
        addresses.addAll(changed.keySet());
    }

    public static ExistingResources of(CheckInput seen) {
        return seen.made().once(ExistingResources.class, () -> new ExistingResources(seen));
    }

    /** The action on the resource with this address in the state. An unchanged resource has its values as {@code before}. */
    ClassifiedChange at(String address) {
        if (changed.containsKey(address)) {
            return changed.get(address);
        }
        Value values = Optional.ofNullable(
                        seen.plan().surroundings().priorValues().get(address))
                .filter(it -> it.bare() instanceof Value.Fields)
                .or(() -> Optional.ofNullable(registered.get(address)).map(ExistingResources::values))
                .orElse(Value.nothing());
        return unchanged(seen.terms().catalog(), address, values);
    }

    static Value values(ResourceIdentity identity) {
        return Value.Fields.of(Map.of("id", new Value.Text(identity.id()), "arn", new Value.Text(identity.widely())));
    }

    static ClassifiedChange unchanged(Catalog catalog, String address, Value values) {
        PlannedAction action = new PlannedAction(
                address,
                Optional.empty(),
                PlannedAction.Mode.MANAGED,
                Address.type(address),
                "",
                Effect.NOOP,
                false,
                "",
                values,
                Value.nothing(),
                List.of());
        return new ClassifiedChange(action, catalog.facts(action, address));
    }

    public Stream<ClassifiedChange> ofTypes(Predicate<String> type) {
        return addresses.stream()
                .filter(address -> type.test(Address.type(address)))
                .map(this::at);
    }

    synchronized CloudIndex index() {
        if (index == null) {
            index = new CloudIndex(ofTypes(any -> true)
                    .map(one -> CloudResource.of(seen.terms().catalog(), one))
                    .toList());
        }
        return index;
    }

    Stream<ClassifiedChange> named(CloudTarget target) {
        return index().find(target).map(it -> at(it.address()));
    }

    /** The separate resources that have expiry rules for this one. */
    synchronized Stream<ClassifiedChange> expirySettingsOf(ClassifiedChange resource) {
        if (expirySettings == null) {
            expirySettings = new HashMap<>();
            ofTypes(type -> seen.terms()
                            .catalog()
                            .facts(type, type)
                            .traits()
                            .configures()
                            .isPresent())
                    .forEach(setting -> index().find(CloudTarget.linked(
                                    seen,
                                    setting,
                                    setting.facts().link().orElseThrow(),
                                    setting.action().before()))
                            .forEach(target -> expirySettings
                                    .computeIfAbsent(target.address(), any -> new ArrayList<>())
                                    .add(setting)));
        }
        return expirySettings.getOrDefault(resource.action().stateAddress(), List.of()).stream();
    }
}
