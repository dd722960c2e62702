package dev.holdpoint.core.verdict.dataloss;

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

    public CloudIndex(List<CloudResource> all) {
        this.all = List.copyOf(all);
        all.forEach(resource -> resource.names()
                .forEach(name ->
                        byName.computeIfAbsent(name, any -> new ArrayList<>()).add(resource)));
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
