package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackStateStatus;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A crash at any instant neither applies twice, nor loses state, nor leaves a lock that nobody can explain. Every victim at
 * every step, in the subclasses and {@link ManyDeathsTest}. {@code -Dholdpoint.kills=REGEX} selects kills by name.
 */
abstract class Kills {
    private static final Optional<Pattern> WANTED =
            Optional.ofNullable(System.getProperty("holdpoint.kills")).map(Pattern::compile);

    /** The number of resources in an apply that is interrupted in the middle. */
    static final int MANY = 100;

    private static final Duration PATIENCE = Duration.ofMinutes(15);
    static final CrashReport REPORT = new CrashReport((int) all().count());

    record Kill(Moment moment, Victim victim) {
        @Override
        public String toString() {
            return (victim + " at " + moment).toLowerCase(Locale.ROOT).replace('_', ' ');
        }

        boolean isInRunPod() {
            return switch (victim) {
                case OPERATOR, ATTESTOR, BOTH_ROLES, API_SERVER -> false;
                case POD, EVICTED_POD, COMPANION, ENGINE, WRAPPER -> true;
            };
        }

        private String change() {
            return (victim + "-at-" + moment).toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The last steps first: there is most to lose. */
    static Stream<Kill> all() {
        return Stream.of(Moment.values())
                .sorted(Comparator.reverseOrder())
                .flatMap(moment -> Stream.of(Victim.values())
                        .filter(victim -> victim.fits(moment))
                        .map(victim -> new Kill(moment, victim)));
    }

    /** The kills that each get a change of their own. */
    static Stream<Kill> singles() {
        return all().filter(kill -> WANTED.map(
                        wanted -> wanted.matcher(kill.toString()).find())
                .orElseGet(() -> !ManyDeathsTest.plays(kill)));
    }

    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("kills")
    void a_kill_at_any_step_applies_at_most_once_and_loses_nothing(Kill kill, TestInstallation place) {
        System.err.println("crash: " + kill);
        place.first();
        Instant began = Instant.now();
        StackStateStatus before = place.state();
        String name = kill.change();
        int hit = 0;
        String at = "";
        String ended = "not at all";
        try {
            int resources = kill.moment() == Moment.ENGINE_AT_WORK ? MANY : 1;
            place.ask(resources == 1 ? Asks.resource(name) : Asks.resourcesWithBarrier(name, resources));
            Optional<RunPod> pod = kill.moment().lead(place, name);
            at = String.valueOf(place.status(name).phase);
            hit = kill.victim().kill(place, pod);
            if (kill.moment() == Moment.ENGINE_AT_WORK) {
                pod.orElseThrow().letTheEngineGoOn();
            }
            ChangeStatus status = end(place, name);
            ended = status.phase + (status.outcome == null ? "" : ", " + status.outcome.result);
            place.awaitCleanEnd(name);
            check(place, kill, before, resources);
            ended += ", all held";
        } catch (AssertionError | RuntimeException e) {
            ended += ", " + e;
            throw e;
        } finally {
            REPORT.add(new CrashReport.Row(
                    kill.moment(),
                    kill.victim(),
                    at,
                    hit,
                    ended,
                    said(place, name),
                    Duration.between(began, Instant.now())));
        }
        if (place.status(name).phase == Phase.Failed) {
            goesOn(place, name);
        }
        assumeTrue(hit > 0, "not applicable: the target of " + kill + " had already ended");
    }

    static String said(TestInstallation place, String name) {
        try {
            ChangeStatus status = place.status(name);
            return status.outcome == null ? String.valueOf(status.message) : String.valueOf(status.outcome.message);
        } catch (KubernetesClientException e) {
            // Asked on the way out of a failure, which must not be hidden by this one.
            return "cannot be asked: " + e.getMessage();
        }
    }

    /** People sign every round that is put before them, until the change has ended. */
    static ChangeStatus end(TestInstallation place, String name) {
        long until = System.nanoTime() + PATIENCE.toNanos();
        int signed = 0;
        while (System.nanoTime() < until) {
            ChangeStatus status = place.await(
                    name, Phase.AwaitingApproval, Phase.Approved, Phase.Applying, Phase.Applied, Phase.Failed);
            if (status.phase == Phase.Applied || status.phase == Phase.Failed) {
                return status;
            }
            if (status.phase == Phase.AwaitingApproval && status.round > signed) {
                place.approve(name);
                signed = status.round;
            }
            TestInstallation.becomes(Duration.ofSeconds(1), () -> place.status(name).phase != status.phase);
        }
        throw new AssertionError(name + " does not end: " + place.told(name));
    }

    private static void check(TestInstallation place, Kill kill, StackStateStatus before, int resources) {
        String name = kill.change();
        ChangeStatus status = place.status(name);
        if (!kill.victim().mayEndTheOrder(kill.moment())) {
            assertThat(status.phase).as(place.told(name)).isEqualTo(Phase.Applied);
        }
        if (status.phase == Phase.Applied) {
            Invariants.appliedOnce(place, name, before);
            assertThat(States.instances(place, name)).isEqualTo(resources);
            return;
        }
        Invariants.appliedAtMostOnce(place, before);
        assertThat(States.instances(place, name)).isLessThanOrEqualTo(resources);
        assertThat(status.outcome).isNotNull();
        assertThat(status.message).as("the last word, and what its run said").startsWith(status.outcome.message);
        assertThat(status.nextActor).isEqualTo("requester");
        if (status.outcome.result == OutcomeResult.NothingDone) {
            assertThat(place.state().current.serial).isEqualTo(before.current.serial);
        }
    }

    /** The same file again with one thing more, whatever the killed run left behind. */
    private static void goesOn(TestInstallation place, String name) {
        String next = name + "-again";
        StackStateStatus before = place.state();
        InfrastructureChange again = Asks.resource(next);
        boolean many = name.endsWith(
                new Kill(Moment.ENGINE_AT_WORK, Victim.POD).change().substring("pod".length()));
        InfrastructureChange same = many ? Asks.resources(name, MANY) : Asks.resource(name);
        again.getSpec().source.files = List.of(
                again.getSpec().source.files.getFirst(),
                same.getSpec().source.files.getFirst());
        again.getSpec().intent.effects.getFirst().atMost = MANY + 1;
        place.ask(again);
        place.await(next, Phase.AwaitingApproval);
        place.approve(next);
        place.await(next, Phase.Applied);
        place.awaitCleanEnd(next);
        Invariants.appliedOnce(place, next, before);
    }
}
