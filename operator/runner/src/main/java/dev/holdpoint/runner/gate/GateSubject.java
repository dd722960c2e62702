package dev.holdpoint.runner.gate;

/** Which pod is to apply what. */
public record GateSubject(String namespace, String name, String uid, int round, String stack, String podUid) {}
