package dev.holdpoint.planted.reconcile;

/** Planted: a reconciler that names an adapter (and so makes a cycle). */
public final class Loop {
    public dev.holdpoint.planted.git.Git git;
}
