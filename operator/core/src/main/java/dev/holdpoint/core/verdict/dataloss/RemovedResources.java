package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The resources that a plan removes, indexed by every name that a protecting resource may use to refer to them. */
public final class RemovedResources {
    /** Paths and ARNs, numbers of accounts, and what clouds make of random digits: nothing else is called so. */
    static final Pattern UNIQUE = Pattern.compile("[/:]|^\\d{12}$|-[0-9a-f]{8,}$");

    private final Map<String, ClassifiedChange> addresses = new HashMap<>();
    private final Map<String, List<ClassifiedChange>> places = new HashMap<>();

    /** Name → type → things, in the plan's order: thousands may be called alike, and of few types. */
    private final Map<Value, Map<String, List<ClassifiedChange>>> names = new HashMap<>();

    private final Optional<ClassifiedChange> stateful;

    /** The resources that the plan destroys, replaces or removes from the state. */
    public static RemovedResources of(CheckInput seen) {
        return seen.made()
                .once(
                        RemovedResources.class,
                        () -> new RemovedResources(seen.classified().stream()
                                .filter(ClassifiedChange::lost)
                                .toList()));
    }

    private RemovedResources(List<ClassifiedChange> lost) {
        List<ClassifiedChange> resources =
                lost.stream().filter(one -> one.facts().protects().isEmpty()).toList();
        stateful =
                resources.stream().filter(one -> one.facts().holds().stateful()).findFirst();
        for (ClassifiedChange one : resources) {
            Value before = one.action().before().bare();
            Stream.concat(one.facts().identity().stream(), Stream.of("id", "arn"))
                    .map(name -> before.at(name).getFirst())
                    .distinct()
                    .forEach(name -> names.computeIfAbsent(name, any -> new LinkedHashMap<>())
                            .computeIfAbsent(one.action().type(), any -> new ArrayList<>())
                            .add(one));
        }
        for (ClassifiedChange one : lost) {
            PlannedAction action = one.action();
            addresses.putIfAbsent(action.address(), one);
            Stream.concat(Stream.of(action.address()), action.previousAddress().stream())
                    .map(Address::configured)
                    .distinct()
                    .forEach(place -> places.computeIfAbsent(place, any -> new ArrayList<>())
                            .add(one));
        }
    }

    /** Those that stand at an address in the configuration, or did before they moved. */
    public List<ClassifiedChange> at(String configured) {
        return places.getOrDefault(configured, List.of());
    }

    /** What this protected: the thing itself, or the one that a protection of its own is for. */
    public Optional<ClassifiedChange> without(LoweredProtection lowered) {
        PlannedAction action = lowered.one().action();
        if (lowered.one().facts().protects().isEmpty()) {
            return Optional.ofNullable(addresses.get(action.address()));
        }
        return link(lowered.one()).plain().isEmpty()
                ? stateful
                : named(lowered.one()).findFirst();
    }

    /** What has the name by which a thing that only protects another one knows the other one, and may be that one by its type. */
    public Stream<ClassifiedChange> named(ClassifiedChange protector) {
        Value link = link(protector);
        boolean unique =
                link.plain().filter(name -> UNIQUE.matcher(name).find()).isPresent();
        return link.plain().isPresent()
                ? names.getOrDefault(link, Map.of()).entrySet().stream()
                        .filter(alike -> unique
                                || CloudTarget.mayName(
                                        protector.action().type(),
                                        protector
                                                .facts()
                                                .protects()
                                                .orElseThrow()
                                                .by(),
                                        alike.getKey()))
                        .flatMap(alike -> alike.getValue().stream())
                : Stream.empty();
    }

    private static Value link(ClassifiedChange protector) {
        PlannedAction action = protector.action();
        Value there = action.before().isEmpty() ? action.after() : action.before();
        return there.bare().at(protector.facts().protects().orElseThrow().by()).getFirst();
    }
}
