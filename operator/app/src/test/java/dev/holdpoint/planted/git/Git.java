package dev.holdpoint.planted.git;

/** Planted: an adapter that knows who calls it. */
public final class Git {
    public dev.holdpoint.planted.reconcile.Loop loop;
}
