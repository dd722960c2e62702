package dev.holdpoint.planted.ports;

/** Planted: a name that says how it is made and not what it is. */
public final class AbstractPlan {
    private AbstractPlan() {}
}
