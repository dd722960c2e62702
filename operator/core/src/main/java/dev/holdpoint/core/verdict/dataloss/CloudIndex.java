package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.StateValues;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.template.StackExpansion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The resources of one state, by their names. */
public final class CloudIndex {
    private final List<CloudResource> all;
    private final Map<String, List<CloudResource>> byName = new HashMap<>();

    CloudIndex(List<CloudResource> all) {
        this.all = List.copyOf(all);
        all.forEach(resource -> resource.names()
                .forEach(name ->
                        byName.computeIfAbsent(name, any -> new ArrayList<>()).add(resource)));
    }

    public static CloudIndex of(Catalog catalog, StateValues state) {
        // Most resources of a type have equal facts, and the index may be kept for long.
        Map<TypeFacts, TypeFacts> shared = new HashMap<>();
        List<CloudResource> all = new ArrayList<>();
        state.instances().stream().filter(PlannedAction::managed).forEach(it -> {
            all.add(CloudResource.of(
                    catalog,
                    new ClassifiedChange(it, shared.computeIfAbsent(catalog.facts(it, it.address()), facts -> facts))));
            if (StackExpansion.isStack(it)) {
                TemplateMembers.deployedBy(catalog, it).forEach(all::add);
            }
        });
        return new CloudIndex(all);
    }

    /** The resources that are the target, or may be, in the order of their addresses. */
    public Stream<CloudResource> find(CloudTarget target) {
        Map<String, CloudResource> found = new TreeMap<>();
        target.names()
                .map(names -> names.stream().flatMap(name -> byName.getOrDefault(name, List.of()).stream()))
                .orElseGet(all::stream)
                .filter(it -> target.match(it) != CloudTarget.Match.NO)
                .forEach(it -> found.put(it.address(), it));
        return found.values().stream();
    }
}
