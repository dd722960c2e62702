package dev.holdpoint.app.reconcile.gate;

/** Which pod is to apply what. */
public record GateSubject(String namespace, String name, String uid, int round, String stack, String podUid) {}
