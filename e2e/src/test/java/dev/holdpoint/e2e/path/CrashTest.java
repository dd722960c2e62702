package dev.holdpoint.e2e.path;

import java.util.stream.Stream;

/** Kills while a change is planned and people read it. */
@AtThePlace
final class CrashTest extends Kills {
    static Stream<Kill> kills() {
        return singles().filter(kill -> !kill.moment().isOfAnOrder());
    }
}
