package dev.holdpoint.app.main;

import dev.holdpoint.ports.GitLogin;
import dev.holdpoint.ports.RunApi;
import dev.holdpoint.ports.RunKind;
import java.util.Optional;

/**
 * Adds the read-only Git credential, for reading approvals and settings, to the assignments of apply runs, so that no
 * run mounts a Secret with it. Other runs get no Git credential. It is added in this outermost layer so that code that
 * writes status, ledger or logs never has it.
 */
record ReaderRunApi(RunApi desk, GitLogin reader) implements RunApi {
    @Override
    public Optional<Assignment> assignment(RunPod pod) {
        Optional<Assignment> given = desk.assignment(pod);
        return pod.kind() == RunKind.APPLY ? given.map(it -> it.readBy(reader)) : given;
    }

    @Override
    public Receipt deliver(RunPod pod, Delivery delivery) {
        return desk.deliver(pod, delivery);
    }
}
