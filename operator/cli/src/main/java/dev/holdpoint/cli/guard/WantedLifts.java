package dev.holdpoint.cli.guard;

import dev.holdpoint.api.LiftEffectName;
import dev.holdpoint.api.LiftStatus;
import dev.holdpoint.cli.route.SettingsRoute;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lifts that one guard is to get. A lift without a resource is bound to its address alone. */
record WantedLifts(AppliedGuard guard, List<LiftStatus> lifts) {
    /** The lifts that a change's refusal names. An address that no guard covers joins a guard that is edited anyway, if there is one. */
    static List<WantedLifts> of(SettingsRoute route, String stack, List<LiftStatus> all) {
        TreeMap<String, List<LiftStatus>> byGuard = new TreeMap<>();
        all.forEach(lift -> lift.guards.forEach(
                name -> byGuard.computeIfAbsent(name, any -> new ArrayList<>()).add(lift)));
        if (byGuard.isEmpty()) {
            return List.of(new WantedLifts(
                    AppliedGuard.any(
                            route, stack, all.stream().map(lift -> lift.address).toList()),
                    all));
        }
        all.stream()
                .filter(lift -> lift.guards.isEmpty())
                .forEach(byGuard.firstEntry().getValue()::add);
        return byGuard.entrySet().stream()
                .map(it -> new WantedLifts(AppliedGuard.read(route, it.getKey()), it.getValue()))
                .toList();
    }

    List<String> addresses() {
        return lifts.stream().map(lift -> lift.address).toList();
    }

    /** One line for each lift. */
    Stream<String> lines() {
        return lifts.stream()
                .map(lift -> "  " + lift.address + ": "
                        + lift.effects.stream().map(WantedLifts::words).collect(Collectors.joining(", and "))
                        + (lift.attributes == null ? "" : " (" + String.join("; ", lift.attributes) + ")") + ". It is "
                        + lift.resource);
    }

    private static String words(LiftEffectName effect) {
        return switch (effect) {
            case Destroy -> "DESTROY or replace it";
            case Forget ->
                "remove it from the state, after which this stack's guards and recovery points no longer cover it";
            case Move -> "move it, possibly out of its guard";
            case Import -> "import it";
            case Unprotect -> "weaken its protections";
            case DeleteData -> "DELETE some of its data";
        };
    }
}
