package dev.holdpoint.controller;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.ImportStatus;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.LinePlace;
import dev.holdpoint.core.flow.QueuePosition;
import dev.holdpoint.core.flow.ReplanTurn;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.context.StackLine;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.review.derive.Calendars;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.review.text.ImportCommandLine;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the other changes on the same stack that a change must wait for. */
final class StackQueue {
    /** How long the attestor may take from the number to the mark; seconds are usual. */
    private static final Duration TO_MARK = Duration.ofMinutes(3);

    /** An approval that was given just before a change was proposed is counted within this time. */
    private static final Duration TO_COUNT = Duration.ofSeconds(45);

    private final ChangeLookup changes;

    private final Clock clock;

    private final int starts;

    /** @param starts how many apply pods of one pull request may be starting, or waiting for room */
    StackQueue(ChangeLookup changes, Clock clock, int starts) {
        this.starts = starts;
        this.changes = changes;

        this.clock = clock;
    }

    /** Whether an apply of the stack keeps a plan from starting. */
    static QueuePosition forPlan(ChangeContext context) {
        return atWork(context).orElseGet(QueuePosition.Clear::new);
    }

    /** Orders are applied in the order of their numbers; one that waits for humans has no number and blocks nobody. */
    QueuePosition forApply(ChangeContext context) {
        StateView state = new StateView(context.state());
        Optional<QueuePosition> busy = atWork(context)
                .or(() -> inFront(context))
                .or(() -> context.pause().map(pause -> new QueuePosition.Busy(pause.because(), pause.cause())))
                .or(() -> afterWindow(context))
                .or(() -> behindGroup(context));
        if (busy.isPresent()) {
            return busy.get();
        }
        // One that stood in front when the state was read may have claimed before the others were looked at.
        return context.lookups()
                .stateStore()
                .find(context.stack())
                .filter(now -> new StateView(now).lastOrder() == state.lastOrder())
                .<QueuePosition>map(now -> new QueuePosition.Clear())
                .orElseGet(() -> new QueuePosition.Busy(
                        "another change's apply started first", WaitReason.OTHER_CHANGE.cause()));
    }

    /** The pod of an order that was queued beyond its apply window would refuse it. */
    Optional<QueuePosition> afterWindow(ChangeContext context) {
        List<PolicySpec> policies = context.settings().policySpecs();
        return Calendars.closed(policies, ChangeOperation.of(context.change()), clock.instant())
                .filter(any -> Calendars.closed(policies, clock.instant().minus(TO_MARK))
                        .isPresent())
                .map(closed -> new QueuePosition.Busy(
                        "approved, and not applied yet: " + Calendars.words(closed), WaitReason.WINDOW.cause()));
    }

    /** The cluster serves waiting pods in turn, so those of a wide pull request must not all queue before everybody else's. */
    private Optional<QueuePosition> behindGroup(ChangeContext context) {
        boolean behind = ChangeGroup.stacksOf(context.change()).size() > starts
                && ChangeGroup.of(context.change(), context.lookups().changes(changes)).toStart().stream()
                                .map(ChangeGroup::stack)
                                .takeWhile(stack -> !stack.equals(context.stack()))
                                .count()
                        >= starts;
        return behind
                ? Optional.of(new QueuePosition.Busy(
                        "approved, and queued: other stacks of the pull request start first",
                        WaitReason.CAPACITY.cause()))
                : Optional.empty();
    }

    ReplanTurn replanTurn(ChangeContext context) {
        InfrastructureChange change = context.change();
        ChangeStatus status = change.getStatus();
        LinePlace place = StackLine.placeOf(change);
        boolean inLine = place.blocks(clock.instant());
        return new ReplanTurn(
                inLine,
                new LazyFact<>(() -> new StackLine(context.lookups().changes(changes), clock)
                        .ahead(change, place.since().filter(any -> inLine))),
                Optional.ofNullable(status.outdatedSince).map(Instant::parse),
                status.pullRequest != null && status.round.equals(status.pullRequest.replanRound));
    }

    /** Finds the import that a change on a stack with {@code existingState} waits for. */
    ImportStatus stateImport(ChangeContext context) {
        StackSpec stack = context.settings().stack().getSpec();
        if (stack.existingState == null
                || stack.observes()
                || ChangeOperation.of(context.change()).storesState()
                || new StateView(context.state()).current().isPresent()) {
            return new ImportStatus.NotNeeded();
        }
        boolean justProposed = Instant.parse(context.change().getMetadata().getCreationTimestamp())
                .plus(TO_COUNT)
                .isAfter(clock.instant());
        List<ImportStatus> imports = new ArrayList<>();
        context.lookups()
                .changes(changes)
                .eachOpen(
                        context.stack(), other -> asImport(other, justProposed).ifPresent(imports::add));
        return imports.stream()
                .max(Comparator.comparing(ImportStatus.Running.class::isInstance))
                .orElseGet(() -> new ImportStatus.Missing(
                        context.stack(), stack.existingState, ImportCommandLine.of(context.stack(), stack)));
    }

    private static Optional<ImportStatus> asImport(InfrastructureChange change, boolean justProposed) {
        ChangeStatus status = Objects.requireNonNullElseGet(change.getStatus(), ChangeStatus::new);
        if (!ChangeOperation.of(change).storesState()
                || status.phase == Phase.Refused
                || status.phase == Phase.Rejected) {
            return Optional.empty();
        }
        String id = ChangeIds.of(change).toString();
        ChangeProgress progress = ChangeProgress.of(status);
        boolean running = progress.isWithHoldpoint() || (justProposed && progress.waitsFor(Actor.APPROVERS));
        return Optional.of(running ? new ImportStatus.Running(id) : new ImportStatus.Waiting(id));
    }

    /** The order that is being applied, or is applied and not in Git yet: until it is, state and files do not fit together. */
    static Optional<QueuePosition> atWork(ChangeContext context) {
        StateView state = new StateView(context.state());
        return state.lock()
                .<QueuePosition>map(lock -> new QueuePosition.Busy(
                        "order " + lock.order + " of " + lock.change + " holds the lock",
                        WaitReason.LOCK.cause().behind(Optional.ofNullable(lock.change))))
                .or(() -> state.unmerged().map(order -> unmerged(context, order)));
    }

    /** Where it waits for a person, its own status says what for. */
    private static QueuePosition unmerged(ChangeContext context, long order) {
        Optional<String> blocker = context.history()
                .approval(new PlanApproved.Place(context.stack(), order))
                .map(approved -> approved.template().subject())
                .map(change -> change.id().toString());
        return new QueuePosition.Busy(
                "order " + order + blocker.map(it -> " of " + it).orElse("") + " is applied and not merged yet",
                WaitReason.OTHER_CHANGE.cause().behind(blocker));
    }

    private Optional<QueuePosition> inFront(ChangeContext context) {
        long mine = context.change().getStatus().approval.order;
        NavigableMap<Long, String> earlier = new TreeMap<>();
        context.lookups().changes(changes).eachOpen(context.stack(), other -> {
            if (other.getStatus() != null) {
                order(context, other)
                        .filter(order -> order < mine)
                        .ifPresent(
                                order -> earlier.put(order, ChangeIds.of(other).toString()));
            }
        });
        return Optional.ofNullable(earlier.firstEntry())
                .map(front -> new QueuePosition.Busy(
                        "order " + front.getKey() + " of " + front.getValue() + " is in front",
                        WaitReason.OTHER_CHANGE.cause().behind(front.getValue())));
    }

    /** Of one that may be applied, or will be as soon as the attestor has marked it: the ledger numbers it before. */
    private Optional<Long> order(ChangeContext context, InfrastructureChange other) {
        ChangeStatus status = other.getStatus();
        if (status.phase == Phase.Approved) {
            return Optional.ofNullable(status.approval).map(approval -> approval.order);
        }
        if (status.phase != Phase.AwaitingApproval || status.plan == null || status.round == null) {
            return Optional.empty();
        }
        return Optional.ofNullable(status.plan.digest)
                .flatMap(Sha256::tryParse)
                .flatMap(plan -> context.history().order(other.getMetadata().getUid(), status.round, plan))
                .filter(order -> isFresh(context, order));
    }

    /** What keeps the attestor for longer may need people, and whoever waits for people blocks nobody. */
    private boolean isFresh(ChangeContext context, long order) {
        PlanApproved.Place place = new PlanApproved.Place(context.stack(), order);
        Instant since = clock.instant().minus(TO_MARK);
        return context.history().proven().stream()
                .filter(entry -> entry.entry().time().isAfter(since))
                .anyMatch(entry -> entry.fact() instanceof PlanApproved approved
                        && approved.place().equals(place));
    }
}
