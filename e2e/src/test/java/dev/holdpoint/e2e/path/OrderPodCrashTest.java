package dev.holdpoint.e2e.path;

import java.util.stream.Stream;

/** Kills the apply pod, or one of its processes. */
@AtThePlace
final class OrderPodCrashTest extends Kills {
    static Stream<Kill> kills() {
        return singles().filter(kill -> kill.moment().isOfAnOrder() && kill.isInRunPod());
    }
}
