package dev.holdpoint.reconcile.context;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LineStatus;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.LinePlace;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeObservation;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.review.text.ChangeProgress;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the line of a stack from the statuses of its changes. See {@link LinePlace}. */
public record StackLine(ChangeLookup changes, Clock clock) {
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

    /** Once its end is recorded a change has released its stack, even if its pull request still needs a person. */
    public static boolean stalls(InfrastructureChange change) {
        return placeOf(change).stallsStack() && !ChangeObservation.of(change).recorded();
    }

    /** The stacks whose lines stand still until a person acts. */
    public static Set<String> stalledStacks(ChangeLookup changes) {
        Set<String> stacks = new HashSet<>();
        changes.eachOutline(change -> {
            if (stalls(change)) {
                stacks.add(ChangeGroup.stack(change));
            }
        });
        return stacks;
    }

    /** The outlines of the changes in this change's line, and of the other stacks of their pull requests. */
    public List<InfrastructureChange> groupsBehind(InfrastructureChange change) {
        Set<Long> pulls = others(change, StackLine::hasLine).stream()
                .flatMap(other -> ChangeGroup.pullRequest(other).stream())
                .collect(Collectors.toSet());
        List<InfrastructureChange> found = new ArrayList<>();
        changes.eachOutline(other -> {
            if (hasLine(other)
                    && ChangeGroup.pullRequest(other).filter(pulls::contains).isPresent()) {
                found.add(other);
            }
        });
        return found;
    }

    private static boolean hasLine(InfrastructureChange change) {
        ChangeProgress progress = ChangeProgress.of(change);
        return progress.status().line != null && !progress.hasEnded();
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
