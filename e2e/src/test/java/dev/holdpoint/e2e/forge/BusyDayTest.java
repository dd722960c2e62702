package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.DayOracle.APPROVERS;
import static dev.holdpoint.e2e.forge.DayOracle.Decision.APPROVE;
import static dev.holdpoint.e2e.forge.DayOracle.Decision.REJECT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.MergeMode;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.ports.run.RunKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Agents and a person edit shared files while others approve, reject, pause and edit outside Holdpoint, applies fail and the roles
 * restart. The roles, Git and the engine are real. {@code -Dholdpoint.seeds=3,7} repeats those long days.
 */
class BusyDayTest extends OnRandomDay {
    /** Every long day also has pauses and failed applies. */
    private static final List<Set<Event>> EVENTS = List.of(
            Set.of(Event.HAND_FIXES),
            Set.of(Event.EMERGENCIES),
            Set.of(Event.SOAKS),
            Set.of(Event.EMERGENCIES, Event.SOAKS));

    /** An apply takes about ten turns, and an evening can have eight in one stack. */
    private static final int EVENING_TURNS = 120;

    private final Set<DayRevision> probed = new HashSet<>();

    @Test
    void a_short_day_loses_no_edit_and_no_decision() throws Throwable {
        day("the short day", MergeMode.Push, Set.of(), this::scriptedMorning);
    }

    static IntStream seeds() {
        String given = System.getProperty("holdpoint.seeds");
        return given == null
                ? IntStream.rangeClosed(1, 20)
                : Stream.of(given.split(",")).mapToInt(Integer::parseInt);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void a_long_day_loses_no_edit_and_no_decision(int seed) throws Throwable {
        day(
                "seed " + seed,
                seed % 2 == 0 ? MergeMode.Push : MergeMode.PullRequest,
                EVENTS.get(seed / 2 % EVENTS.size()),
                () -> randomMorning(seed));
    }

    private void day(String name, MergeMode merge, Set<Event> today, Executable morning) throws Throwable {
        try {
            begin(merge, today);
            morning.execute();
            evening();
            assertThatMergedPullRequestsAreComplete();
            removeHandFix();
            assertThat(baseBranch()).as("the base branch").isEqualTo(oracle.files());
            assertThatFinalPlansAreEmpty();
            assertThat(verifyLedger()).contains("SOUND");
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(name + ": " + e.getMessage() + "\n" + String.join("\n", story), e);
        }
        System.out.printf("%s, %d turns:%n%s%n", name, turn, String.join("\n", story));
    }

    private void scriptedMorning() throws Exception {
        DayPullRequest first = open(agent(), append("app"));
        DayPullRequest second = open(agent(), append("app"));
        DayPullRequest rebased = open(Optional.empty(), set(file("app"), 0));
        DayPullRequest reverted = open(Optional.empty(), set(file("dns"), 1), addFile("dns"));
        workUntil("the plans", () -> pulls.stream().allMatch(DayPullRequest::isCounted));
        whileApplying = pull -> {
            if (pull == reverted) {
                takeBack(pull);
                stacks.poll();
            }
        };
        sign("ben", rebased, REJECT);
        click("carl", first, APPROVE);
        sign("ada", reverted, APPROVE);
        workUntil("the first merge", () -> !isOpen(first));

        rebase(rebased, rebased.last().edits(), "rebased");
        restart();
        stacks.playing = run -> run.kind() != RunKind.APPLY || !run.stack().equals("app");
        click("carl", second, APPROVE);
        workUntil("the second order", () -> second.has(Phase.Approved));
        click("ada", second, REJECT);
        stacks.playing = run -> true;
        workUntil("the rebased plan", rebased::isCounted);
        click("carl", rebased, APPROVE);
        work();
        click("ada", rebased, APPROVE);
    }

    private void workUntil(String what, BooleanSupplier done) throws Exception {
        for (int start = turn; !done.getAsBoolean(); work()) {
            assertThat(turn - start)
                    .as(() -> "waiting for " + what + "; " + leftOver())
                    .isLessThan(40);
        }
    }

    /** Everything that is open must reach its end. Each revision gets one approval against its rejections before those are taken back. */
    private void evening() throws Exception {
        story.add("evening");
        for (String stack : List.copyOf(paused)) {
            resume(stack);
        }
        for (int start = turn;
                !open().isEmpty() || !unsettled().isEmpty() || !openOnForge().isEmpty();
                work()) {
            assertThat(turn - start)
                    .as(() -> "open: " + openOnForge() + "; " + leftOver())
                    .isLessThan(EVENING_TURNS);
            awaitSoak(changes);
            for (DayPullRequest pull : open()) {
                if (turn >= pull.restsUntil && !recover(pull) && !hurry(pull) && pull.isCounted() && isQuiet(pull)) {
                    finish(pull);
                }
            }
        }
    }

    /** Includes those of earlier revisions and of take-ins. */
    private List<Long> openOnForge() {
        return hosted.pullRequests().stream()
                .filter(it -> hosted.page(it).state() == PullRequestState.Open)
                .toList();
    }

    private void finish(DayPullRequest pull) throws IOException {
        List<String> others = new ArrayList<>(APPROVERS);
        others.removeAll(rejecters(pull));
        boolean rejected = pull.has(Phase.Rejected);
        if (!others.isEmpty() && (rejected || pull.asksForApproval()) && probed.add(pull.last())) {
            decide(any(others), pull, APPROVE);
        } else if (rejected) {
            giveIn(pull, true);
        } else if (pull.asksForApproval()) {
            sign(any(SIGNERS), pull, APPROVE);
        }
    }

    private void assertThatMergedPullRequestsAreComplete() {
        for (DayPullRequest pull : pulls) {
            Map<Long, DayRevision> last = new HashMap<>();
            pull.revisions.stream().filter(pull.numbers::containsKey).forEach(it -> last.put(pull.numbers.get(it), it));
            last.forEach((number, revision) -> {
                if (hosted.page(number).state() == PullRequestState.Merged
                        || (!pull.abandoned && revision.equals(pull.last()))) {
                    assertThat(oracle.unapplied(revision))
                            .as(
                                    "the edits of %s that were not applied, although #%d has ended",
                                    revision.name(), number)
                            .isEmpty();
                }
            });
        }
    }

    private void assertThatFinalPlansAreEmpty() throws Exception {
        List<DayProposal> plans = pulls.stream()
                .flatMap(it -> it.revisions.stream())
                .flatMap(OnDayAuthors::stacksOf)
                .distinct()
                .map(it -> proposal(AGENTS.getFirst(), 0, "", file(it)))
                .toList();
        plans.forEach(plan -> create(plan, spec -> spec.source.reapply = true));
        stacks.workUntil("the final plans", () -> plans.stream().allMatch(it -> status(it).summary != null));
        assertThat(plans).extracting(it -> status(it).summary).containsOnly("+0 ~0 -0");
    }
}
