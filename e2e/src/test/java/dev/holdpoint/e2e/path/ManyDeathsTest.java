package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.e2e.path.CrashReport.Row;
import dev.holdpoint.e2e.path.Kills.Kill;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * One change on whose way a role, or the API server, dies at each step that its order outlives: every step begins with what the
 * death before left behind. A change for each of them would take an hour longer.
 */
@AtThePlace
class ManyDeathsTest {
    /** Whether a kill is played here. Who dies as the engine begins leaves nobody to stop it in the middle. */
    static boolean plays(Kill kill) {
        return !kill.isInRunPod()
                && kill.moment() != Moment.APPLYING
                && !kill.victim().mayEndTheOrder(kill.moment());
    }

    @ParameterizedTest
    @EnumSource(names = {"OPERATOR", "ATTESTOR", "BOTH_ROLES", "API_SERVER"})
    void a_change_outlives_all_deaths_on_its_way(Victim victim, TestInstallation place) {
        place.first();
        StackStateStatus before = place.state();
        String name = victim.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-all-the-way";
        List<Row> deaths = new ArrayList<>();
        String ended = "not at all";
        try {
            place.ask(Asks.resourcesWithBarrier(name, Kills.MANY));
            for (Moment moment : Moment.values()) {
                if (victim == Victim.API_SERVER && moment == Moment.ALL_VOTES) {
                    // Each restart doubles the pause before the controllers reconnect, up to the stack's startSeconds.
                    Troubles.awaitPodsStarting(place);
                }
                moment.vote(place, name);
                if (plays(new Kill(moment, victim))) {
                    deaths.add(death(place, name, moment, victim));
                }
            }
            assertThat(Kills.end(place, name).phase).as(place.told(name)).isEqualTo(Phase.Applied);
            place.awaitCleanEnd(name);
            Invariants.appliedOnce(place, name, before);
            assertThat(States.instances(place, name)).isEqualTo(Kills.MANY);
            assertThat(deaths).allMatch(death -> death.hit() > 0);
            ended = "Applied, all held, after all of its way";
        } catch (AssertionError | RuntimeException e) {
            ended = "did not hold: "
                    + String.valueOf(e.getMessage()).strip().lines().findFirst().orElse("");
            throw e;
        } finally {
            String said = Kills.said(place, name);
            for (Row death : deaths) {
                Kills.REPORT.add(
                        new Row(death.moment(), death.victim(), death.phase(), death.hit(), ended, said, death.took()));
            }
        }
    }

    private static Row death(TestInstallation place, String name, Moment moment, Victim victim) {
        System.err.println("crash: " + victim + " at " + moment + ", on the way of " + name);
        Instant began = Instant.now();
        Optional<RunPod> pod = moment.arrive(place, name);
        TestInstallation.until(() -> victim + " is back", () -> victim.isThere(place));
        String at = String.valueOf(place.status(name).phase);
        // Who was there a moment ago may have been the one before, on its way out.
        AtomicInteger hit = new AtomicInteger();
        TestInstallation.until(() -> victim + " is hit", () -> hit.addAndGet(victim.kill(place, pod)) > 0);
        if (moment == Moment.ENGINE_AT_WORK) {
            pod.orElseThrow().letTheEngineGoOn();
        }
        return new Row(moment, victim, at, hit.get(), "", "", Duration.between(began, Instant.now()));
    }
}
