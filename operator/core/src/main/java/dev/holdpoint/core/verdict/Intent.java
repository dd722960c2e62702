package dev.holdpoint.core.verdict;

import dev.holdpoint.core.plan.PlannedAction;
import java.util.List;

/**
 * What the requester declared beforehand.
 *
 * @param decommission the end of a stack was declared
 * @param allowances kinds and counts; empty: everything but delete, replace and forget
 * @param replace addresses whose replacement is requested, and thereby declared
 */
public record Intent(boolean decommission, List<Allowance> allowances, List<String> replace) {
    public Intent {
        allowances = List.copyOf(allowances);
        replace = List.copyOf(replace);
    }

    /** An intent that requests no replacement. */
    public Intent(boolean decommission, List<Allowance> allowances) {
        this(decommission, allowances, List.of());
    }

    public Intent replacing(List<String> addresses) {
        return new Intent(decommission, allowances, addresses);
    }

    /** Whether this action is a replacement that was requested by address. */
    public boolean requests(PlannedAction action) {
        return action.effect().isReplace() && replace.contains(action.address());
    }

    /** Nothing was declared. */
    public static Intent nothing() {
        return new Intent(false, List.of());
    }

    /** What can be declared. */
    public enum Kind {
        CREATE,
        UPDATE,
        REPLACE,
        DELETE,
        FORGET,
        IMPORT,
        MOVE
    }

    /**
     * The most of one kind.
     *
     * @param type resource type; empty for any
     */
    public record Allowance(Kind kind, String type, int atMost) {}
}
