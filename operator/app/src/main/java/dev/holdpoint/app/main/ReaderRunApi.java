package dev.holdpoint.app.main;

import dev.holdpoint.ports.GitLogin;
import dev.holdpoint.ports.RunApi;
import dev.holdpoint.ports.RunKind;
import java.util.Optional;

/**
 * Gives apply runs what they read votes and settings with, so that it lies in no Secret that a run mounts.
 * Other runs get nothing for Git. It is added here, at the edge: nothing that writes status, ledger or logs ever holds it.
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
