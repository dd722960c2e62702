package dev.holdpoint.review.derive;

import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.holdpoint.api.LiftEffectName;
import dev.holdpoint.api.LiftStatus;
import dev.holdpoint.core.verdict.check.LiftRequests;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** The lifts that a refused plan lacks, for the change's status and for signers who have only Git. */
public final class NeededLifts {
    /** Beside the review, if the settings are in the repository. */
    public static final String FILE = "lifts.json";

    private static final int MAX_ADDRESS = 500;
    private static final int MAX_LIFTS = 64;
    private static final int MAX_GUARDS = 16;

    private NeededLifts() {}

    /** The content of the file. */
    public record Published(String stack, String planAgain, List<LiftStatus> lifts) {
        byte[] json() {
            return JsonMapper.builder()
                    .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                    .build()
                    .valueToTree(this)
                    .toString()
                    .getBytes(StandardCharsets.UTF_8);
        }
    }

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
        lift.needsBackup = request.needsBackup();
        lift.waits = request.waits();
        return lift;
    }
}
