package dev.holdpoint.cli.stateimport;

import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.review.text.Sentences;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds states that share a resource. The cluster compares an import only with stored states, so it misses those approved together. */
public final class StateOverlaps {
    private StateOverlaps() {}

    /** Why each such stack cannot be imported. Both stacks are named, because either state may be the wrong one. */
    public static Map<String, String> among(Map<String, StateFile> states) {
        Map<List<String>, String> owners = new HashMap<>();
        Map<String, String> problems = new TreeMap<>();
        states.forEach((stack, file) -> file.state().resources().values().forEach(resource -> {
            // Two accounts can use the same short id, so that counts only within a lineage.
            String other = owners.putIfAbsent(
                    resource.widely().isEmpty()
                            ? List.of(
                                    resource.type(), resource.id(), file.state().lineage())
                            : List.of(resource.type(), resource.widely()),
                    stack);
            if (other != null && !other.equals(stack)) {
                problems.putIfAbsent(stack, problem(other, resource));
                problems.putIfAbsent(other, problem(stack, resource));
            }
        }));
        return problems;
    }

    private static String problem(String other, ResourceIdentity resource) {
        return "its state and that of " + other + " contain the same " + Sentences.visible(resource.type())
                + ". Check that each state is the stack's own, or remove the resource from one.";
    }
}
