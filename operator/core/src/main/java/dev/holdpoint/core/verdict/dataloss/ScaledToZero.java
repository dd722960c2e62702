package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.attributes.EffectiveSettings;
import dev.holdpoint.core.verdict.attributes.EffectiveSettings.Setting;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds counts that drop to zero: the resource remains, but no instance of it runs. */
public final class ScaledToZero {
    /** How many of it run: with none it is there, and does nothing. */
    private static final Set<String> COUNTS = Set.of(
            "desired_count",
            "desired_capacity",
            "desired_size",
            "max_size",
            "max_capacity",
            "reserved_concurrent_executions",
            "target_size",
            "node_count",
            "instances",
            "max_instance_count",
            "max_replicas",
            "capacity_scaler",
            "replicas",
            "replicaCount");

    private ScaledToZero() {}

    /**
     * Places of settings that let none of something run from now on, whatever the default was.
     *
     * @param settings attributes that stand over defaults
     */
    public static List<String> bySettings(Catalog catalog, List<String> settings, Value before, Value after) {
        if (settings.isEmpty() || before.isEmpty()) {
            return List.of();
        }
        Map<String, Setting> was = EffectiveSettings.of(catalog, settings, before.bare());
        return EffectiveSettings.of(catalog, settings, after.bare()).entrySet().stream()
                .filter(one -> isCount(one.getKey())
                        && nones(one.getValue().values())
                                > (was.containsKey(one.getKey())
                                        ? nones(was.get(one.getKey()).values())
                                        : 0))
                .map(Map.Entry::getValue)
                .map(one -> Marks.hides(after.at(one.attribute()).getFirst())
                        ? one.attribute()
                        : FindingPhrases.place(one.path()))
                .toList();
    }

    static boolean isCount(String path) {
        return COUNTS.contains(path.substring(path.lastIndexOf('.') + 1));
    }

    private static long nones(List<Value> counts) {
        return counts.stream().filter(ScaledToZero::isNone).count();
    }

    static boolean isNone(Value count) {
        return count.plain()
                .flatMap(Quantity::of)
                .filter(number -> number.signum() == 0)
                .isPresent();
    }
}
