package dev.holdpoint.controller;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.QueueStatus;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.PlanQueue;
import dev.holdpoint.core.flow.QueueEntry;
import dev.holdpoint.core.flow.QueueNeed;
import dev.holdpoint.core.flow.QueuePosition;
import dev.holdpoint.core.flow.QueueTurn;
import dev.holdpoint.core.flow.Step;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.review.text.ChangeProgress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Keeps the entries of the {@link PlanQueue}, and wakes a change when its turn comes. Only the leader reconciles, so this
 * object is the one authority. Each entry is copied to its change's {@code status.queue}, from which a new leader restores it.
 */
final class PlanTurns {
    private final int limit;
    private final Changes changes;
    private final BiConsumer<String, String> wake;
    private final Clock clock;
    private final Map<String, Slot> slots = new LinkedHashMap<>();
    private final Map<String, Instant> lastTurns = new HashMap<>();
    private boolean restored;

    /** An entry with its change's name, and the position that the change reports while it is in line. */
    private static final class Slot {
        final String namespace;
        final String name;
        QueueEntry entry;
        Optional<QueueTurn.Waiting> shown = Optional.empty();

        Slot(InfrastructureChange change, Instant since, boolean approvedBefore, QueueEntry.State state) {
            this.namespace = change.getMetadata().getNamespace();
            this.name = change.getMetadata().getName();
            this.entry = new QueueEntry(
                    uid(change),
                    change.getSpec().askedBy(),
                    request(change),
                    change.getSpec().stacks.getFirst(),
                    since,
                    approvedBefore,
                    state);
        }

        void move(QueueEntry.State state) {
            entry = entry.in(state);
            shown = Optional.empty();
        }

        QueueTurn turn() {
            return shown.<QueueTurn>map(waiting -> waiting).orElseGet(QueueTurn.Granted::new);
        }
    }

    /** @param wake reconciles the change with this namespace and name soon */
    PlanTurns(int limit, Changes changes, BiConsumer<String, String> wake, Clock clock) {
        this.limit = limit;
        this.changes = changes;
        this.wake = wake;
        this.clock = clock;
    }

    /** Present while the change is in line. Nothing expensive should be read for it then. */
    synchronized Optional<QueueTurn.Waiting> waiting(InfrastructureChange change) {
        restore();
        schedule(uid(change));
        return find(change).flatMap(slot -> slot.shown);
    }

    /** Whether a change could start its plan now, because no apply of its stack is in the way. */
    static boolean isStackFree(FlowPhase stage, QueuePosition stackQueue) {
        return (stage == FlowPhase.PENDING || stage == FlowPhase.PLANNING) && stackQueue instanceof QueuePosition.Clear;
    }

    /** The change's place in the queue. Reading it moves no entry. */
    synchronized QueueTurn turn(InfrastructureChange change, boolean stackFree) {
        restore();
        return find(change)
                .filter(own ->
                        returning(own, stackFree).isEmpty() && !(stackFree && queue().mustYield(own.entry, now())))
                .map(Slot::turn)
                .orElseGet(QueueTurn.Outside::new);
    }

    /** The changes that waited for an apply return together, so that their order does not depend on which reconcile runs first. */
    private List<Slot> returning(Slot own, boolean stackFree) {
        return slots.values().stream()
                .filter(slot -> slot == own || (stackFree && slot.entry.stack().equals(own.entry.stack())))
                .filter(slot -> slot.entry.state() instanceof QueueEntry.AfterApply)
                .toList();
    }

    private void enter(InfrastructureChange change, boolean stackFree) {
        Slot own = slots.computeIfAbsent(uid(change), any -> new Slot(change, now(), false, new QueueEntry.InLine()));
        returning(own, stackFree).forEach(slot -> slot.move(new QueueEntry.InLine()));
        schedule(uid(change));
        if (stackFree && queue().mustYield(own.entry, now())) {
            own.move(new QueueEntry.InLine());
        }
    }

    /** Admits the next change before a step that needs no more pods, because a push can take seconds. */
    synchronized void observed(InfrastructureChange change, ControllerSnapshot seen) {
        if (QueueNeed.runsAreOver(seen)) {
            find(change).ifPresent(slot -> count(slot, Duration.ZERO));
            schedule(uid(change));
        }
    }

    /** Whether this step would take the change's place or turn away. No later step gives that back, so cached facts must not decide it. */
    synchronized boolean costsPlace(InfrastructureChange change, ControllerSnapshot seen, Step step) {
        restore();
        return find(change)
                .map(slot -> slot.entry.state())
                .filter(state -> switch (QueueNeed.of(seen, step)) {
                    case JOIN, ENTER -> true;
                    case KEEP -> false;
                    case AFTER_APPLY -> !(state instanceof QueueEntry.AfterApply);
                    case LEAVE -> !(state instanceof QueueEntry.Applying);
                })
                .isPresent();
    }

    /** Updates the change's entry after a step. */
    synchronized void stepped(InfrastructureChange change, ControllerSnapshot seen, Step step, Outcome outcome) {
        restore();
        Optional<Slot> own = find(change);
        FlowPhase phase = seen.change().phase();
        switch (QueueNeed.of(seen, step)) {
            case JOIN -> {
                boolean approved = hasApproval(change.getStatus())
                        || own.filter(slot -> slot.entry.approvedBefore()).isPresent();
                slots.put(uid(change), new Slot(change, now(), approved, new QueueEntry.InLine()));
            }
            case ENTER ->
                enter(change, seen instanceof ControllerSnapshot.Unplanned it && isStackFree(phase, it.stackQueue()));
            case KEEP ->
                own.ifPresent(slot -> count(
                        slot,
                        outcome.trouble().isPresent() || QueueNeed.runsAreOver(seen)
                                ? Duration.ZERO
                                : PlanQueue.LONGEST_TURN));
            case AFTER_APPLY -> own.ifPresent(slot -> slot.move(new QueueEntry.AfterApply()));
            case LEAVE -> {
                boolean applying = phase == FlowPhase.APPROVED || phase == FlowPhase.APPLYING;
                if (step instanceof Step.StartApply && outcome.trouble().isEmpty()) {
                    slots.put(
                            uid(change),
                            new Slot(change, now(), false, new QueueEntry.Applying(now().plus(PlanQueue.APPLY_TURN))));
                } else if (!applying
                        || own.filter(slot -> slot.entry.state() instanceof QueueEntry.Applying)
                                .isEmpty()) {
                    slots.remove(uid(change));
                }
            }
        }
        schedule(uid(change));
    }

    private static boolean hasApproval(ChangeStatus status) {
        return status.line != null
                || status.phase == Phase.Approved
                || (status.phase == Phase.AwaitingApproval
                        && status.approvals != null
                        && !status.approvals.startsWith("0/"));
    }

    /** Sets for how long after its start a turn counts. A change in trouble keeps its turn, so that retries do not rewrite its status. */
    private static void count(Slot slot, Duration length) {
        if (slot.entry.state() instanceof QueueEntry.Planning turn) {
            slot.move(new QueueEntry.Planning(turn.startedAt(), turn.startedAt().plus(length)));
        }
    }

    /** Shortens the turn of a change whose reconcile failed. Its next step restores the full length. */
    synchronized void failed(InfrastructureChange change) {
        Instant end = now().plus(PlanQueue.OUTAGE_TURN);
        find(change).ifPresent(slot -> {
            if (slot.entry.state() instanceof QueueEntry.Planning turn && end.isBefore(turn.countsUntil())) {
                slot.move(new QueueEntry.Planning(turn.startedAt(), end));
            }
        });
    }

    /** Passes on the turns of deleted changes and those that have lapsed. No reconcile reports either. */
    synchronized void tend() {
        if (!slots.isEmpty()) {
            Set<String> existing = new HashSet<>();
            changes.eachOutline(change -> existing.add(uid(change)));
            slots.keySet().retainAll(existing);
            schedule("");
        }
    }

    synchronized boolean hasSpareTurn() {
        return queue().hasSpareTurn(now());
    }

    /** The value of {@code status.queue}. */
    synchronized Optional<QueueStatus> status(InfrastructureChange change) {
        return find(change)
                .filter(slot -> !(slot.entry.state() instanceof QueueEntry.Applying))
                .map(slot -> {
                    QueueStatus status = new QueueStatus();
                    status.since = slot.entry.since().toString();
                    status.approvedBefore = slot.entry.approvedBefore() ? true : null;
                    status.position =
                            slot.shown.map(QueueTurn.Waiting::position).orElse(null);
                    if (slot.entry.state() instanceof QueueEntry.Planning turn) {
                        status.startedAt = turn.startedAt().toString();
                    }
                    return status;
                });
    }

    /** @param reconciling the UID of a change that needs no waking */
    private void schedule(String reconciling) {
        Instant now = now();
        PlanQueue.Schedule schedule = queue().schedule(now);
        for (QueueEntry entry : schedule.admitted()) {
            slots.get(entry.uid()).move(new QueueEntry.Planning(now, now.plus(PlanQueue.LONGEST_TURN)));
            lastTurns.put(entry.requester(), now);
            lastTurns.put(entry.request(), now);
            wake(entry, reconciling);
        }
        Set<String> owners = new HashSet<>();
        int position = 0;
        for (QueueEntry entry : schedule.waiting()) {
            int actual = ++position;
            Slot slot = slots.get(entry.uid());
            if (slot.shown.map(shown -> shown.isOutdatedBy(actual)).orElse(true)) {
                slot.shown = Optional.of(new QueueTurn.Waiting(actual));
                wake(entry, reconciling);
            }
            owners.add(entry.requester());
            owners.add(entry.request());
        }
        lastTurns.keySet().retainAll(owners);
    }

    private void wake(QueueEntry entry, String reconciling) {
        if (!entry.uid().equals(reconciling)) {
            Slot slot = slots.get(entry.uid());
            wake.accept(slot.namespace, slot.name);
        }
    }

    private PlanQueue queue() {
        return new PlanQueue(
                limit, slots.values().stream().map(slot -> slot.entry).toList(), lastTurns);
    }

    /** The informer has listed all changes before the first reconcile. */
    private void restore() {
        if (!restored) {
            changes.eachOutline(this::restore);
            restored = true;
        }
    }

    private void restore(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        if (status == null
                || status.queue == null
                || !List.of(Phase.Pending, Phase.Open, Phase.Planning).contains(status.phase)) {
            return;
        }
        QueueStatus stored = status.queue;
        Duration length = ChangeProgress.of(status).waitsFor(Actor.HOLDPOINT) ? PlanQueue.LONGEST_TURN : Duration.ZERO;
        QueueEntry.State state = time(stored.startedAt)
                .<QueueEntry.State>map(start -> new QueueEntry.Planning(start, start.plus(length)))
                .orElseGet(() -> stored.position == null ? new QueueEntry.AfterApply() : new QueueEntry.InLine());
        Slot slot =
                new Slot(change, time(stored.since).orElse(now()), Boolean.TRUE.equals(stored.approvedBefore), state);
        if (state instanceof QueueEntry.InLine) {
            slot.shown = Optional.of(new QueueTurn.Waiting(stored.position));
        }
        slots.put(uid(change), slot);
    }

    /** One unreadable status must not stop the queue: that change joins again. */
    private static Optional<Instant> time(String text) {
        try {
            return Optional.ofNullable(text).map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private Optional<Slot> find(InfrastructureChange change) {
        return Optional.ofNullable(slots.get(uid(change)));
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    private static String uid(InfrastructureChange change) {
        return change.getMetadata().getUid();
    }

    private static String request(InfrastructureChange change) {
        return ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest pull
                ? change.getSpec().askedBy() + "#" + pull.number()
                : uid(change);
    }
}
