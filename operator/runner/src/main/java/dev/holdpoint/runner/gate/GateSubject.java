package dev.holdpoint.runner.gate;

import dev.holdpoint.core.change.ChangeId;

/** Identifies an apply pod and the change, round and stack that it is to apply. */
public record GateSubject(String namespace, String name, String uid, int round, String stack, String podUid) {
    public ChangeId id() {
        return new ChangeId(namespace, name);
    }
}
