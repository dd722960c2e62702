package dev.holdpoint.planted.runner.gate;

/** Planted: the other half of a cycle within one part. */
public final class Reader {
    public dev.holdpoint.planted.reconcile.context.KnowsItsReader seen;
}
