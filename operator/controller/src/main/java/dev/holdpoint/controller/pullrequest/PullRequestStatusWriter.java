package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.core.flow.pullrequest.WithdrawalReason;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.Telemetry;
import dev.holdpoint.ports.change.ChangeStep;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Phases;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes {@code status.pullRequest} and the time of the comment. The other writers update the status at the same time, so a conflict is
 * retried on the newer version: these fields state what is on the forge, whatever the phase has become.
 */
final class PullRequestStatusWriter {
    private static final int ATTEMPTS = 5;

    private final KubernetesSerialization json;
    private final Changes changes;

    PullRequestStatusWriter(KubernetesSerialization json, Changes changes) {
        this.json = json;
        this.changes = changes;
    }

    /** Returns false if it is too late. An earlier reason is kept. */
    boolean withdraw(InfrastructureChange change, WithdrawalReason reason) {
        if (change.getStatus() == null || change.getStatus().phase == null) {
            throw new Lagging("the change has no status yet");
        }
        Phase phase = change.getStatus().phase;
        if (phase == Phase.Applying || Phases.stage(phase).isEnd()) {
            return false;
        }
        recordWithdrawal(change, reason);
        return true;
    }

    /** The same in any phase. The apply pod checks for a withdrawal once more under the lock. */
    void recordWithdrawal(InfrastructureChange change, WithdrawalReason reason) {
        write(change, it -> it.withdrawal = Objects.requireNonNullElse(it.withdrawal, reason.text()));
    }

    /** Like {@link #write}, and clears the problem of an earlier attempt. */
    void resolved(InfrastructureChange seen, Consumer<PullRequestStatus> edit) {
        resolved(seen, edit, status -> {});
    }

    /** Like {@link #resolved}, after the comment was written at that time. Records when it first had the round's review. */
    void commented(InfrastructureChange seen, Instant when, Consumer<PullRequestStatus> edit) {
        resolved(seen, edit, status -> {
            if (PullRequestDisplay.plan(seen.getStatus()).isPresent()
                    && seen.getStatus().round.equals(status.round)
                    && status.timings != null) {
                ChangeStep.COMMENT.ended(status, when);
            }
        });
    }

    private void resolved(InfrastructureChange seen, Consumer<PullRequestStatus> edit, Consumer<ChangeStatus> timings) {
        write(
                seen,
                it -> {
                    it.problem = null;
                    it.nextActor = null;
                    edit.accept(it);
                },
                timings);
    }

    /** Writes nothing if the edit changes nothing, or if the change is gone. */
    void write(InfrastructureChange seen, Consumer<PullRequestStatus> edit) {
        write(seen, edit, status -> {});
    }

    private void write(InfrastructureChange seen, Consumer<PullRequestStatus> edit, Consumer<ChangeStatus> timings) {
        Optional<InfrastructureChange> current = Optional.of(seen);
        for (int attempt = 1; current.isPresent(); attempt++) {
            try {
                writeOnce(current.get(), edit, timings);
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == ATTEMPTS) {
                    throw e;
                }
            }
            current = changes.find(
                            seen.getMetadata().getNamespace(),
                            seen.getMetadata().getName())
                    .filter(change -> change.getMetadata()
                            .getUid()
                            .equals(seen.getMetadata().getUid()));
        }
    }

    private void writeOnce(
            InfrastructureChange change, Consumer<PullRequestStatus> edit, Consumer<ChangeStatus> timings) {

        PullRequestStatus before =
                Objects.requireNonNullElseGet(change.getStatus().pullRequest, PullRequestStatus::new);
        PullRequestStatus after = json.clone(before);
        edit.accept(after);
        InfrastructureChange copy = json.clone(change);
        timings.accept(copy.getStatus());
        if (json.asJson(after).equals(json.asJson(before))
                && json.asJson(copy.getStatus().timings).equals(json.asJson(change.getStatus().timings))) {
            return;
        }
        copy.getStatus().pullRequest = after;
        if (after.url != null) {
            copy.getStatus().reviewAt = after.url;
        }
        changes.updateStatus(copy);
        Telemetry.get().statusWritten(change, copy.getStatus(), Instant.now());
    }
}
