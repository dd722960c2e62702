package dev.holdpoint.e2e.path;

import java.util.stream.Stream;

/** Kills the operator, the attestor or the API server after the last approval. */
@AtThePlace
final class OrderCrashTest extends Kills {
    static Stream<Kill> kills() {
        return singles().filter(kill -> kill.moment().isOfAnOrder() && !kill.isInRunPod());
    }
}
