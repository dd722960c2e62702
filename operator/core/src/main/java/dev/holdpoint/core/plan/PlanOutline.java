package dev.holdpoint.core.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The facts that both a plan file and its JSON rendering state: when the plan was made, and its effects on each
 * resource. Two plans with the same outline are the same plan, unless one is forged.
 *
 * @param made the engine's timestamp; empty for engines before 1.5, which write none
 * @param effects all effects at an address, in the order of {@link Effect}; a deposed object shares the address of its
 *     replacement
 */
public record PlanOutline(String made, Map<String, List<Effect>> effects) {
    public PlanOutline {
        Map<String, List<Effect>> sorted = new TreeMap<>();
        effects.forEach(
                (address, all) -> sorted.put(address, all.stream().sorted().toList()));
        effects = sorted;
    }

    /** Of a rendering. The actions that a provider would run besides stand elsewhere in the file, and are left out. */
    public static PlanOutline of(Plan plan) {
        Map<String, List<Effect>> effects = new TreeMap<>();
        for (PlannedAction action : plan.actions()) {
            if (action.effect() != Effect.RUN) {
                effects.computeIfAbsent(action.address(), address -> new ArrayList<>())
                        .add(action.plannedEffect());
            }
        }
        return new PlanOutline(plan.engine().made(), effects);
    }

    /** How a rendering contradicts this outline of its file, the greatest loss first; empty when it does not. */
    public Optional<String> contradictedBy(PlanOutline rendering) {
        Map<String, String> others = new TreeMap<>();
        effects.forEach((address, own) -> {
            List<Effect> shown = rendering.effects.getOrDefault(address, List.of());
            if (!own.equals(shown)) {
                others.put(address, "`" + address + "` it has " + words(own) + " and the rendering " + words(shown));
            }
        });
        rendering.effects.forEach((address, shown) -> {
            if (!effects.containsKey(address)) {
                others.put(address, "`" + address + "` it has nothing and the rendering " + words(shown));
            }
        });
        return others.keySet().stream()
                .min((a, b) -> Boolean.compare(loses(b), loses(a)))
                .map(address -> "for " + others.get(address)
                        + (others.size() == 1 ? "" : "; " + (others.size() - 1) + " more resources differ"))
                .or(() -> made.equals(rendering.made)
                        ? Optional.empty()
                        : Optional.of("it was made at " + made + " and the rendered one at " + rendering.made));
    }

    private boolean loses(String address) {
        return effects.getOrDefault(address, List.of()).stream().anyMatch(Effect::isLoss);
    }

    private static String words(List<Effect> effects) {
        return effects.isEmpty()
                ? "nothing"
                : effects.stream().map(Effect::word).collect(Collectors.joining(" and "));
    }
}
