package dev.holdpoint.core.plan;

import java.util.List;
import java.util.Set;

/**
 * The unredacted contents of a state.
 *
 * @param instances of resources and data sources, each as an action that changes nothing and has its attributes as {@code before}
 * @param outputs their names
 * @param secrets the strings that the state marks as sensitive
 */
public record StateValues(List<PlannedAction> instances, List<String> outputs, Set<String> secrets) {}
