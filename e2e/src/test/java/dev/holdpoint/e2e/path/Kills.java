package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.core.testing.Seeds;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A crash at any instant neither applies twice, nor loses state, nor leaves a lock that nobody can explain. Every victim at
 * every step, in {@link CrashTest}, {@link OrderCrashTest} and {@link ManyDeathsTest}, with {@code -Dholdpoint.full=true}; otherwise an evicted apply pod and one
 * other, drawn by a seed that is printed ({@code -Dholdpoint.seed=N} draws the same again, {@code -Dholdpoint.kills=REGEX} runs those whose name it finds).
 */
abstract class Kills {
    private static final boolean FULL = Boolean.getBoolean("holdpoint.full");
    private static final long SEED = Seeds.ofCommit();
    private static final int SAMPLE = 1;

    /** Draining a node is routine, and an apply has the most to lose from it. */
    private static final List<Kill> ALWAYS = List.of(new Kill(Moment.ENGINE_AT_WORK, Victim.EVICTED_POD));

    private static final Optional<Pattern> WANTED =
            Optional.ofNullable(System.getProperty("holdpoint.kills")).map(Pattern::compile);

    /** The number of resources in an apply that is interrupted in the middle. */
    static final int MANY = 100;

    private static final Duration PATIENCE = Duration.ofMinutes(15);
    static final CrashReport REPORT = new CrashReport(SEED, (int) all().count());

    record Kill(Moment moment, Victim victim) {
        @Override
        public String toString() {
            return (victim + " at " + moment).toLowerCase(Locale.ROOT).replace('_', ' ');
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

    private static Set<Kill> chosen() {
        if (WANTED.isPresent()) {
            return all().filter(kill -> WANTED.get().matcher(kill.toString()).find())
                    .collect(Collectors.toSet());
        }
        return FULL ? all().filter(kill -> !ManyDeathsTest.plays(kill)).collect(Collectors.toSet()) : sample(SEED);
    }

    static Set<Kill> sample(long seed) {
        List<Kill> others = new ArrayList<>(all().toList());
        others.removeAll(ALWAYS);
        Collections.shuffle(others, new Random(seed));
        Set<Kill> sample = new HashSet<>(ALWAYS);
        sample.addAll(others.subList(0, SAMPLE));
        return sample;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("kills")
    void a_kill_at_any_step_applies_at_most_once_and_loses_nothing(Kill kill, TestInstallation place) {
        assumeTrue(
                chosen().contains(kill),
                FULL && ManyDeathsTest.plays(kill)
                        ? kill + " is played on the way of one change, with others"
                        : kill + " was not drawn by seed " + SEED + "; -Dholdpoint.full=true runs all");
        System.err.println("crash: " + kill + ", seed " + SEED);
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
        assumeTrue(hit > 0, kill + " came too late: nobody was left to be hit");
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
