package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.DeclaredResource;
import dev.holdpoint.core.verdict.catalog.Traits;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells the unknown values that a provider computes from those that the configuration sets. It uses the configuration files if
 * they are available, and otherwise the plan's expressions.
 */
record ComputedValues(CheckInput seen, ClassifiedChange one) {

    /** The top-level arguments that are written, but have no value. */
    Set<String> unset() {
        return seen.written(one.action())
                .map(DeclaredResource::unset)
                .orElseGet(() -> expressions() instanceof Value.Fields(var set)
                        ? seen
                                .plan()
                                .configured()
                                .getOrDefault(Address.configured(one.action().address()), Map.of())
                                .keySet()
                                .stream()
                                .filter(name -> !set.containsKey(name))
                                .collect(Collectors.toSet())
                        : Set.of());
    }

    /** The resource without the nested attributes that rules watch, that had no value, and that only the provider can give one. */
    Value withoutNested(Value resource) {
        Traits traits = one.facts().traits();
        Value rest = resource;
        for (Set<String> paths : List.of(
                traits.filled(),
                traits.acts().keySet(),
                traits.exposures().keySet(),
                traits.privileges().keySet())) {
            for (String path : paths) {
                if (path.indexOf('.') >= 0 && isComputed(path) && wasEmpty(path)) {
                    rest = Canonical.without(rest, List.of(path.split("\\.", -1)));
                }
            }
        }
        return rest;
    }

    /** Whether the path is, or is below, a computed attribute of a nested block. */
    boolean isInNested(String path) {
        int dot = path.lastIndexOf('.');
        return dot >= 0 && (isComputed(path) || isInNested(path.substring(0, dot)));
    }

    /** A new block may show only through its computed attributes, as {@code access_config {}} does, so those count unless the catalog lists them. */
    private boolean isComputed(String path) {
        String block = path.substring(0, path.lastIndexOf('.'));
        Value before = one.action().before().bare();
        Value after = one.action().after().bare();
        if (!after.at(path).contains(Value.unknown()) || !isUnset(block, path)) {
            return false;
        }
        Set<Value> old = new HashSet<>(before.at(path));
        return after.at(block).stream().noneMatch(Value.Unknown.class::isInstance)
                && after.at(path).stream()
                        .allMatch(it -> it instanceof Value.Unknown || it.isEmpty() || old.contains(it))
                && (one.facts().traits().filled().contains(path)
                        || (one.action().effect() == Effect.UPDATE && count(before, block) == count(after, block)))
                && (wasEmpty(path)
                        || seen.traced()
                                .declaredBefore(one.action())
                                .filter(it -> it.omits(path))
                                .isPresent());
    }

    private boolean wasEmpty(String path) {
        return one.action().before().bare().at(path).stream().allMatch(Value::isEmpty);
    }

    /** A plan omits dynamic blocks, so its expressions must account for every block. */
    private boolean isUnset(String block, String path) {
        return seen.written(one.action()).map(it -> it.omits(path)).orElseGet(() -> {
            int written = count(expressions(), block);
            return written > 0
                    && written == count(one.action().after().bare(), block)
                    && expressions().at(path).stream().allMatch(Value.Null.class::isInstance);
        });
    }

    private Value expressions() {
        return seen.plan()
                .surroundings()
                .expressions()
                .getOrDefault(Address.configured(one.action().address()), Value.nothing());
    }

    private static int count(Value resource, String block) {
        return resource.at(block).stream()
                .mapToInt(it -> it instanceof Value.Many(var blocks) ? blocks.size() : 0)
                .sum();
    }
}
