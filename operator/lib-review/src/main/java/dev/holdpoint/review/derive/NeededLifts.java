package dev.holdpoint.review.derive;

import dev.holdpoint.api.LiftEffectName;
import dev.holdpoint.api.LiftStatus;
import dev.holdpoint.core.verdict.check.LiftRequests;
import java.util.List;
import java.util.stream.Stream;

/** The lifts that a refused plan lacks, as the API has them. */
public final class NeededLifts {

    private static final int MAX_ADDRESS = 500;
    private static final int MAX_LIFTS = 64;
    private static final int MAX_GUARDS = 16;

    private NeededLifts() {}

    public static List<LiftStatus> of(Derived derived) {
        return derived.lifts().stream()
                .filter(it -> it.address().length() <= MAX_ADDRESS)
                .limit(MAX_LIFTS)
                .map(NeededLifts::lift)
                .toList();
    }

    private static LiftStatus lift(LiftRequests.Request request) {
        LiftStatus lift = new LiftStatus();
        lift.address = request.address();
        lift.guards = request.guards().stream().limit(MAX_GUARDS).toList();
        lift.effects = Stream.of(LiftEffectName.values())
                .filter(name -> request.scope().effects().contains(Lift.kind(name)))
                .toList();
        lift.resource = request.scope().resource();
        lift.attributes = request.scope().attributes().isEmpty()
                ? null
                : request.scope().attributes().stream().sorted().toList();
        lift.masked = request.masked() ? true : null;
        lift.needsBackup = request.needsBackup();
        lift.waits = request.waits();
        return lift;
    }
}
