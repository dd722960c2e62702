package dev.holdpoint.core.flow.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.pullrequest.IntakeStep;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep;
import dev.holdpoint.core.flow.pullrequest.PullState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the roles in a random order among faults. Then the faults end, and at last people do all that they are asked to. */
final class Simulation {
    private static final int STEPS_WITH_FAULTS = 1000;
    private static final int QUIET_ROUNDS = 80;
    private static final int MAX_ROUNDS = 1000;

    private final World world;
    private final People people;

    private Simulation(World world) {
        this.world = world;
        this.people = new People(world);
        world.meanwhile = people::disturb;
    }

    /** Returns the final state. A broken promise is reported with the seed and its events. */
    static World run(long seed, Flows flows) {
        try {
            return new Simulation(new World(seed, flows, false)).play();
        } catch (AssertionError broken) {
            World told = new World(seed, flows, true);
            assertThatThrownBy(new Simulation(told)::play)
                    .as("the same seed again")
                    .hasMessage(broken.getMessage());
            throw new AssertionError(broken.getMessage() + "\nseed " + seed + ", " + told.story(), broken);
        }
    }

    private World play() {
        for (int step = 0; step < STEPS_WITH_FAULTS; step++) {
            List<Runnable> work = work(world.random.nextInt(3) == 0);
            try {
                (work.isEmpty() || world.random.nextInt(200) == 0 ? (Runnable) people::disturb : world.pick(work))
                        .run();
            } catch (World.Interruption e) {
                world.tell("step " + step, "interrupted");
            }
            world.now = world.now.plusMillis(200);
        }
        world.faults = false;
        for (int round = 0; round < QUIET_ROUNDS; round++) {
            round(false);
        }
        world.changes.forEach(change -> World.require(
                change.isOver() || namesPerson(change), "waits and names nobody", List.of(change, change.status)));
        for (int round = 0;
                !world.changes.stream().allMatch(it -> it.isOver()) || !world.forge.activity.isEmpty();
                round++) {
            World.require(
                    round < MAX_ROUNDS,
                    "never ends",
                    world.changes.stream()
                            .filter(it -> !it.isOver())
                            .map(it -> List.of(it, it.status))
                            .toList());
            round(true);
        }
        world.changes.forEach(this::checkEnd);
        world.forge.pulls.stream().filter(pull -> pull.isOpen() && !pull.own).forEach(this::checkStatus);
        return world;
    }

    private void round(boolean withPeople) {
        work(withPeople).forEach(Runnable::run);
        world.now = world.now.plusSeconds(2);
    }

    private List<Runnable> work(boolean withPeople) {
        List<Runnable> work = new ArrayList<>();
        for (Change change : world.changes) {
            if (!change.isOver()) {
                work.add(new ControllerModel(world, change)::reconcile);
                work.add(new AttestorModel(world, change)::reconcile);
                work.add(new AttestorModel(world, change)::runPods);
                work.add(new PullRequestModel(world, change)::reconcile);
                if (change.extra != null) {
                    work.add(() -> people.runForge(change.extra));
                }
                if (withPeople && change.phase == FlowPhase.APPLIED) {
                    work.add(() -> people.followAdvice(change));
                }
            }
        }
        for (MemoryForge.Pull pull : world.forge.pulls) {
            if (world.forge.activity.contains(pull.number)) {
                work.add(() -> new IntakeModel(world, pull).examine());
            }
            if (pull.state == PullState.OPEN) {
                work.add(() -> people.runForge(pull));
                if (withPeople) {
                    work.add(() -> people.review(pull));
                }
            }
        }
        return work;
    }

    /** A change behind another one names that change. */
    private boolean namesPerson(Change change) {
        return (change.status.next() != Actor.HOLDPOINT && change.status.next() != Actor.NOBODY)
                || world.inFront(change).filter(this::namesPerson).isPresent();
    }

    private void checkEnd(Change change) {
        World.require(
                change.phase != FlowPhase.APPLIED || change.partial || world.isMerged(change),
                "applied and never merged",
                change);
        World.require(
                !change.mergedByOperator || change.release.equals(Optional.of(PullRequestStep.Release.AS_MERGED)),
                "reported a merged pull request as not merged",
                change);
    }

    private void checkStatus(MemoryForge.Pull pull) {
        boolean editsStack = world.forge.pending(pull.head).stream()
                .anyMatch(edit -> !edit.stack().isEmpty());
        IntakeStep.Status status = world.forge.statuses.get(pull.head);
        World.require(
                editsStack || status == IntakeStep.Status.SUCCESS,
                "blocks a pull request that edits no stack",
                pull.number);
        World.require(status != null, "left a pull request without a status", pull.number);
    }
}
