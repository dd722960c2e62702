package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LineStatus;
import dev.holdpoint.attestor.AttestorObservation.Counted;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.GroupFlow;
import dev.holdpoint.core.flow.LinePlace;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.context.StackLine;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives approved changes their place in the line of their stack, and writes it to {@code status.line}. */
record LinePlaces(ChangeLookup changes, Clock clock) {
    /** The first in line, if that comes before this change. A pull request whose applies have begun waits in no line. */
    Optional<String> ahead(ChangeContext context) {
        InfrastructureChange change = context.change();
        return new StackLine(context.lookups().changes(changes), clock)
                .ahead(change, StackLine.placeOf(change).since())
                .filter(any -> !ChangeGroup.flowOf(context, changes).hasStarted());
    }

    /** @param next who must act after this step */
    void write(ChangeStatus status, AttestorObservation seen, AttestStep step, Outcome outcome, Actor next) {
        AttestSnapshot snapshot = seen.snapshot();
        if (snapshot.phase() == FlowPhase.APPROVED || snapshot.phase() == FlowPhase.APPLYING) {
            if (status.line != null) {
                delay(status.line, outcome.trouble().isPresent(), Duration.ZERO);
            }
        } else if (seen instanceof Counted counted && counted.snapshot().count().unrecorded() == 0) {
            status.line = BallotObserver.isGiven(counted.snapshot().count().ballot())
                    ? place(status, counted, step, outcome, next)
                    : null;
        }
    }

    private LineStatus place(ChangeStatus status, Counted seen, AttestStep step, Outcome outcome, Actor next) {
        ChangeContext context = seen.context();
        LineStatus line = Objects.requireNonNullElseGet(status.line, LineStatus::new);
        Duration grace = line.since != null && next == Actor.HOLDPOINT ? LinePlace.SHORT_DELAY : Duration.ZERO;
        line.approvedAt = Objects.requireNonNullElse(line.approvedAt, now().toString());
        ChangeGroup group = ChangeGroup.of(context.change(), context.lookups().changes(changes));
        GroupFlow flow = group.flow(context.history(), changes);
        line.since = !flow.takesPlace(context.stack())
                ? null
                : Stream.concat(
                                Stream.of(line),
                                group.changes().stream()
                                        .flatMap(it ->
                                                Optional.ofNullable(it.getStatus()).map(other -> other.line).stream()))
                        .map(it -> Instant.parse(it.approvedAt))
                        .max(Comparator.naturalOrder())
                        .orElseThrow()
                        .toString();
        // The reasons for a delay are checked only for a current plan that is first in line.
        if (seen instanceof Rendered && !(step instanceof AttestStep.AwaitLine)) {
            delay(
                    line,
                    line.since != null
                            && (outcome.trouble().isPresent()
                                    || next != Actor.HOLDPOINT
                                    || flow.followsDelayed(context.stack())),
                    grace);
        }
        return line;
    }

    private void delay(LineStatus line, boolean delayed, Duration grace) {
        line.yieldsAt = delayed
                ? Objects.requireNonNullElse(line.yieldsAt, now().plus(grace).toString())
                : null;
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }
}
