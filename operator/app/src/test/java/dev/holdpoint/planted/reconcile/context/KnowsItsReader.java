package dev.holdpoint.planted.reconcile.context;

/** Planted: what every role reads knows one of them (and so makes a cycle within one part). */
public final class KnowsItsReader {
    public dev.holdpoint.planted.runner.gate.Reader reader;
}
