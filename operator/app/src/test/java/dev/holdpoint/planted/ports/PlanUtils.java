package dev.holdpoint.planted.ports;

/** Planted: a name that says nothing. */
public final class PlanUtils {
    private PlanUtils() {}
}
