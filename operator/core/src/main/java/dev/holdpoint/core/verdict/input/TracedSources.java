package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.DeclaredResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Facts from the configurations before and after a change.
 *
 * @param base the resources that were declared before, by address without instance keys; empty without those files
 * @param masked by address, the actions in which the values that derive from secrets are marked too
 * @param byName marks the values that a review masks because of their names, and opens the documents in strings
 */
public record TracedSources(
        Optional<Supplier<Map<String, DeclaredResource>>> base,
        Map<String, List<PlannedAction>> masked,
        UnaryOperator<Value> byName) {
    static final TracedSources NONE = new TracedSources(Optional.empty(), Map.of(), UnaryOperator.identity());

    /** False if the configuration before the change is known not to set this attribute. */
    public boolean mayHaveSet(PlannedAction action, String attribute) {
        return declaredBefore(action).map(it -> it.set().contains(attribute)).orElse(true);
    }

    Optional<DeclaredResource> declaredBefore(PlannedAction action) {
        return base.map(
                it -> it.get().getOrDefault(Address.configured(action.stateAddress()), DeclaredResource.NOWHERE));
    }

    /** The action as the review shows it, and any deposed objects at its address. */
    public Stream<PlannedAction> shown(PlannedAction action) {
        return masked.getOrDefault(action.address(), List.of(action)).stream();
    }

    /** Whether the review masks the new value at this path. */
    public boolean hides(PlannedAction action, String path) {
        return shown(action).flatMap(it -> it.after().at(path).stream()).anyMatch(Value.Secret.class::isInstance);
    }
}
