package dev.holdpoint.review.engine;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.OutputChange;
import dev.holdpoint.core.plan.PlannedAction;
import java.util.List;
import java.util.Set;

/**
 * Reads an update that only marks values as sensitive as no change. The engine stores the marks in the state and does not
 * ask the provider to apply anything. An update that removes a mark stays an update.
 */
final class MarkOnlyUpdates {
    private MarkOnlyUpdates() {}

    /**
     * Edits both lists, and returns whether they had such an update.
     *
     * @param sensitive the outputs that the configuration marks; an output's change has the same mark on both sides
     */
    static boolean remove(List<PlannedAction> actions, List<OutputChange> outputs, Set<String> sensitive) {
        actions.replaceAll(MarkOnlyUpdates::read);
        boolean removed = outputs.removeIf(output -> output.effect() == Effect.UPDATE
                && sensitive.contains(output.name())
                && Marks.onlyAdded(output.before(), output.after()));
        return removed || actions.stream().anyMatch(action -> action.effect() != action.plannedEffect());
    }

    private static PlannedAction read(PlannedAction action) {
        if (action.effect() != Effect.UPDATE || !Marks.onlyAdded(action.before(), action.after())) {
            return action;
        }
        return new PlannedAction(
                action.address(),
                action.previousAddress(),
                action.mode(),
                action.type(),
                action.provider(),
                new Verbs("no-op", action.importing()).effect(action.mode(), action.moves()),
                action.importing(),
                PlannedAction.MARKS_ONLY,
                action.after(),
                action.after(),
                List.of(),
                action.importId());
    }
}
