package dev.holdpoint.reconcile;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.ports.Notice;
import dev.holdpoint.ports.Telemetry;
import dev.holdpoint.review.text.ChangeProgress;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Records a Kubernetes Event when a change enters a new phase. Events are written in the background, so no reconcile
 * waits for them.
 */
public final class EventRecorder {
    private static final String FORGED = "plan-forged";

    private final Events events;
    private final Executor beside;

    /** @param beside see {@link RoleDependencies} */
    public EventRecorder(KubernetesClient client, Clock clock, Executor beside) {
        this.events = new Events(client, clock);
        this.beside = beside;
    }

    /** Announces a new phase, and raises an alarm on a forged plan file. */
    public void announce(InfrastructureChange before, ChangeStatus after) {
        Phase was = before.getStatus() == null ? null : before.getStatus().phase;
        if (after.phase == null || after.phase == was) {
            return;
        }
        Event event = events.event(before, new Notice(warns(after.phase), after.phase.name(), note(after)));
        beside.execute(() -> events.write(event));
        forgery(after).ifPresent(what -> {
            Event alarm = events.event(before, Alarms.notice(what));
            Telemetry.get().alarmRaised();
            beside.execute(() -> events.write(alarm));
        });
    }

    /** Any other refusal is the requester's business. No honest run makes this one. */
    private static Optional<String> forgery(ChangeStatus status) {
        return Stream.ofNullable(status.phase == Phase.Refused ? status.findings : null)
                .flatMap(List::stream)
                .filter(finding ->
                        FORGED.equals(finding.rule) && Severity.REFUSE.word().equals(finding.severity))
                .findFirst()
                .map(finding ->
                        "the plan file is forged; find out what ran in the plan pod of this change, and what that"
                                + " pod could read. " + finding.saw);
    }

    private static boolean warns(Phase phase) {
        return switch (phase) {
            case Refused, Rejected, Failed -> true;
            case Pending,
                    Open,
                    Planning,
                    AwaitingApproval,
                    Approved,
                    Applying,
                    Applied,
                    Withdrawn,
                    Superseded,
                    Expired,
                    Reviewed,
                    Drafted,
                    Merged -> false;
        };
    }

    private static String note(ChangeStatus status) {
        StringBuilder note = new StringBuilder(ChangeProgress.of(status).message());
        if (status.phase == Phase.Refused && status.findings != null) {
            for (FindingStatus finding : status.findings) {
                note.append("; ").append(finding.rule);
                if (finding.address != null) {
                    note.append(' ').append(finding.address);
                }
            }
        }
        return note.toString();
    }
}
