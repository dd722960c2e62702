package dev.holdpoint.attestor;

import dev.holdpoint.api.RecoveryPointState;
import dev.holdpoint.api.RecoveryPointStatus;
import dev.holdpoint.core.ledger.RecoveryEvidence;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import java.util.Optional;

/**
 * The result of a lookup for one resource.
 *
 * @param evidence present exactly if the state is {@code Available}
 * @param message otherwise why not, and what happens next
 * @param needsPerson whether waiting does not help
 */
record RecoveryResult(
        DataResource resource,
        RecoveryPointState state,
        Optional<RecoveryEvidence> evidence,
        String message,
        boolean needsPerson) {
    private static final int MAX_ADDRESS = 512;
    private static final int MAX_MESSAGE = 1024;

    static RecoveryResult available(DataResource resource, RecoveryEvidence evidence) {
        return new RecoveryResult(resource, RecoveryPointState.Available, Optional.of(evidence), "", false);
    }

    static RecoveryResult waiting(DataResource resource, RecoveryPointState state, String message) {
        return new RecoveryResult(resource, state, Optional.empty(), message, false);
    }

    static RecoveryResult blocked(DataResource resource, RecoveryPointState state, String message) {
        return new RecoveryResult(resource, state, Optional.empty(), message, true);
    }

    RecoveryPointStatus status(int round) {
        return evidence.map(it -> status(round, it)).orElseGet(() -> {
            RecoveryPointStatus status = status(round, resource.address(), state);
            status.message = Excerpt.marked(message, MAX_MESSAGE);
            return status;
        });
    }

    static RecoveryPointStatus status(int round, RecoveryEvidence evidence) {
        RecoveryPointStatus status = status(round, evidence.address(), RecoveryPointState.Available);
        status.arn = evidence.point();
        status.taken = evidence.taken().toString();
        return status;
    }

    private static RecoveryPointStatus status(int round, String address, RecoveryPointState state) {
        RecoveryPointStatus status = new RecoveryPointStatus();
        status.round = round;
        status.address = Excerpt.marked(address, MAX_ADDRESS);
        status.state = state;
        return status;
    }
}
