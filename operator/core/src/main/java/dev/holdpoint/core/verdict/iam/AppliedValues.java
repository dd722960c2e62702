package dev.holdpoint.core.verdict.iam;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.ValueOutline;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The values that attributes of resources and data sources are certain to have after the apply. */
final class AppliedValues {
    private final CheckInput seen;
    private final Map<String, PlannedAction> changes = new HashMap<>();
    private final Map<String, Value> unchanged = new HashMap<>();

    AppliedValues(CheckInput seen) {
        this.seen = seen;
        seen.plan().actions().stream()
                .filter(it -> it.effect() != Effect.NOOP && it.effect() != Effect.DEPOSED_DELETE)
                .forEach(it -> changes.merge(
                        it.address(), it, (first, second) -> second.after().isEmpty() ? first : second));
    }

    /** The instance that a reference means, in an expression of the instance at {@code from}. */
    static String address(ValueOutline.Reference reference, String from) {
        List<String> own = Address.steps(from);
        List<String> module = new ArrayList<>(Address.steps(reference.module()));
        // The module instances that both are in. A reference leads down only into modules without instance keys.
        for (int i = 0;
                i + 1 < Math.min(module.size(), own.size())
                        && own.get(i).equals("module")
                        && Address.configured(own.get(i + 1)).equals(module.get(i + 1));
                i += 2) {
            module.set(i + 1, own.get(i + 1));
        }
        return String.join(".", module)
                + reference.resource()
                + (reference.key().equals(ValueOutline.Reference.OWN_KEY)
                        ? from.substring(Address.block(from).length())
                        : reference.key());
    }

    /** The planned read of a data source that is deferred to the apply. */
    Optional<PlannedAction> read(String address) {
        return Optional.ofNullable(changes.get(address)).filter(it -> it.effect() == Effect.READ);
    }

    /** A string that is not empty, or else unknown. For the next revision of a resource, it is that of the current one. */
    Value of(String address, String attribute) {
        PlannedAction action = changes.get(address);
        Value resource = action == null
                ? unchanged.computeIfAbsent(
                        address,
                        any -> Objects.requireNonNullElse(
                                seen.plan().surroundings().priorValues().get(address), Value.nothing()))
                : action.after().bare().at(attribute).getFirst() instanceof Value.Unknown && isStable(action, attribute)
                        ? action.before()
                        : action.after();
        return resource.bare().at(attribute).getFirst() instanceof Value.Text text && !text.isEmpty()
                ? text
                : Value.unknown();
    }

    private boolean isStable(PlannedAction action, String attribute) {
        List<String> deciding = seen.terms()
                .catalog()
                .facts(action, action.address())
                .traits()
                .effects()
                .stable()
                .getOrDefault(attribute, List.of());
        Value before = action.before().bare();
        Value after = action.after().bare();
        return action.managed()
                && !deciding.isEmpty()
                && deciding.stream().allMatch(name -> !after.at(name).getFirst().isEmpty())
                && Stream.concat(deciding.stream(), Stream.of("region", "project"))
                        .allMatch(name -> before.at(name).equals(after.at(name)));
    }
}
