package dev.holdpoint.controller;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.housekeeping.Throttle;
import dev.holdpoint.review.text.ChangeProgress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;

/**
 * Decides when to refill a stack's warm pool. It refills soon after a refusal, because the agent will return with a
 * better version. It refills later when approvers act next, because they are waiting for other runs: first the
 * attestor's render run, then the apply. It never refills while the plan queue is full.
 */
final class WarmPoolRefill {
    private static final Duration SOON = Duration.ofSeconds(3);

    private static final Duration AFTER_RENDER = Duration.ofSeconds(8);
    private static final Duration LATER = Duration.ofSeconds(20);

    /** Nobody waits for an end. */
    private static final Duration STAND_DOWN_EVERY = Duration.ofMinutes(1);

    private final Runs runs;
    private final Clock clock;
    private final Throttle standDown;
    private final BooleanSupplier spareTurn;
    /** By stack, the most recently reviewed one last. */
    private final SequencedMap<String, Wish> wishes = new LinkedHashMap<>();

    private boolean outdated;

    WarmPoolRefill(Runs runs, Clock clock, BooleanSupplier spareTurn) {
        this.spareTurn = spareTurn;
        this.runs = runs;
        this.clock = clock;
        this.standDown = new Throttle(clock, STAND_DOWN_EVERY);
    }

    private record Wish(List<RunRequest> orders, Instant due) {}

    /**
     * Notes that a stack's next orders will be like these.
     *
     * @param refused whether the agent is the one who goes on
     */
    synchronized void like(List<RunRequest> orders, boolean refused) {
        wishes.putLast(
                orders.getFirst().stack(), new Wish(orders, clock.instant().plus(refused ? SOON : AFTER_RENDER)));
        if (wishes.size() > runs.warmStacks()) {
            wishes.pollFirstEntry();
        }
    }

    /** An apply of this stack starts: nobody else's pods do beside it. */
    synchronized void giveWay(String stack) {
        wishes.computeIfPresent(
                stack, (name, wish) -> new Wish(wish.orders(), clock.instant().plus(LATER)));
    }

    /** Empties the pool if the change's render pod has no node. The pod may be the attestor's, which cannot end the operator's runs. */
    void makeRoomFor(InfrastructureChange change) {
        if (needsRoom(change)) {
            synchronized (this) {
                wishes.clear();
            }
            runs.dismiss();
        }
    }

    static boolean needsRoom(InfrastructureChange change) {
        return ChangeProgress.of(change).reason() == WaitReason.RENDER_POD;
    }

    /** Settings are other ones now: what stands by for those before holds accounts that may have been withdrawn. */
    synchronized void settingsMoved() {
        wishes.clear();
        outdated = true;
    }

    private synchronized boolean isOutdated() {
        boolean was = outdated;
        outdated = false;
        return was;
    }

    /** To be called every few seconds. */
    void tend() {
        if (isOutdated()) {
            runs.dismiss();
        }
        if (standDown.isDue()) {
            runs.standDown();
        }
        if (spareTurn.getAsBoolean()) {
            due().forEach(wish -> wish.orders().forEach(runs::standBy));
        }
    }

    /** A wish that cannot be granted now is dropped: the next round starts its pods itself, and wishes anew. */
    private synchronized List<Wish> due() {
        Instant now = clock.instant();
        List<Wish> due = wishes.values().stream()
                .filter(wish -> !now.isBefore(wish.due()))
                .toList();
        wishes.values().removeAll(due);
        return due;
    }
}
