package dev.holdpoint.planted.controller;

/** Planted: one role knows another one. */
public final class KnowsTheGate {
    public dev.holdpoint.planted.runner.gate.Reader gate;
}
