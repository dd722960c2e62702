package dev.holdpoint.reconcile.context;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LineStatus;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.LinePlace;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.review.text.ChangeProgress;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the line of a stack from the statuses of its changes. See {@link LinePlace}. */
public record StackLine(Changes changes, Clock clock) {
    /** Needs only the change's outline. */
    public static LinePlace placeOf(InfrastructureChange change) {
        Optional<ChangeStatus> status = Optional.ofNullable(change.getStatus());
        Optional<LineStatus> line = status.map(it -> it.line);
        return new LinePlace(
                ChangeIds.of(change).toString(),
                Phases.stage(ChangeGroup.phase(change)),
                ChangeProgress.of(change).actor().orElse(Actor.HOLDPOINT),
                line.map(it -> it.since).map(Instant::parse),
                line.map(it -> it.yieldsAt).map(Instant::parse));
    }

    /** The first in line, if that comes before a change at this place. */
    public Optional<String> ahead(InfrastructureChange change, Optional<Instant> since) {
        LinePlace own = placeOf(change).at(since);
        Predicate<InfrastructureChange> isAhead =
                other -> placeOf(other).blocks(clock.instant()) && LinePlace.ORDER.compare(placeOf(other), own) < 0;
        return others(change, isAhead).stream()
                .sorted(Comparator.comparing(StackLine::placeOf, LinePlace.ORDER))
                // The informer may not show yet that it has left, and no further wake would follow.
                .filter(other -> changes.find(
                                other.getMetadata().getNamespace(),
                                other.getMetadata().getName())
                        .filter(isAhead)
                        .isPresent())
                .map(ChangeIds::of)
                .map(ChangeId::toString)
                .findFirst();
    }

    /** The outlines of other changes of the same stack. */
    public List<InfrastructureChange> others(InfrastructureChange change, Predicate<InfrastructureChange> wanted) {
        List<InfrastructureChange> found = new ArrayList<>();
        changes.eachOutline(other -> {
            if (other.getStatus() != null
                    && other.getSpec().stacks.equals(change.getSpec().stacks)
                    && !other.getMetadata().getUid().equals(change.getMetadata().getUid())
                    && wanted.test(other)) {
                found.add(other);
            }
        });
        return found;
    }
}
