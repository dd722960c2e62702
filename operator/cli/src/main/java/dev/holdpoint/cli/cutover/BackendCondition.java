package dev.holdpoint.cli.cutover;

import dev.holdpoint.core.backend.BackendStatus;
import dev.holdpoint.core.backend.BackendStatus.Reason;
import dev.holdpoint.ports.CopyHealth;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Optional;
import java.util.stream.Stream;

/** The attestor's last report on a stack's backend. */
record BackendCondition(ClusterStack cluster) {
    boolean is(Reason... reasons) {
        Optional<String> word = read().map(Condition::getReason);
        return Stream.of(reasons).anyMatch(it -> word.equals(Optional.of(it.word())));
    }

    /** Waits until the attestor has reported something else than these reasons. False at the time limit. */
    boolean awaitOtherThan(Reason... passing) {
        return cluster.await(() -> read().isPresent() && !is(passing));
    }

    String message() {
        return cluster.name() + ": "
                + read().map(Condition::getMessage)
                        .orElse("The attestor has not reported on the backend. Check it with `holdpoint doctor`.");
    }

    private Optional<Condition> read() {
        return CopyHealth.condition(cluster.stack(), BackendStatus.CONDITION);
    }
}
