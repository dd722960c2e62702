package dev.holdpoint.reconcile.runs;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.RequeueState;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.ApplyRun.Gone.Claim;
import dev.holdpoint.core.flow.ApplyRun.Requeuing.Stage;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLookup;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Observes the run that applies a change. A pod counts as gone only when an uncached read does not find it and its
 * credentials have expired since. A restart of the role restarts that wait, which can only lengthen it.
 */
public final class ApplyRuns {
    /** A deleted pod's token still worked for its grace period and 8 s more (measured). */
    private static final Duration TOKEN_LIFE = Duration.ofSeconds(40);

    /** What a pod may take from its start to the lock: it asks, renders, derives, and waits for its intent. */
    private static final Duration CLAIMED_WITHIN = Duration.ofMinutes(5);

    private final Clock clock;
    private final Clock steady;
    private final Map<String, Instant> absentSince = new ConcurrentHashMap<>();

    /** By pod. Once the pod is deleted, its Job no longer says how it ended. */
    private final BoundedCache<String> endings = new BoundedCache<>();

    /**
     * @param clock is compared with what the cluster wrote
     * @param steady says how long a pod is gone: a lock that was freed too early could be held twice
     */
    public ApplyRuns(Clock clock, Clock steady) {

        this.clock = clock;
        this.steady = steady;
    }

    /** How the apply of this round stands. */
    public ApplyRun of(ChangeContext context, FlowPhase stage, int round) {
        return of(context, stage, round, false);
    }

    /** The same for the operator, which also knows whether an earlier process of its own created the Job. */
    public ApplyRun ofOwn(ChangeContext context, FlowPhase stage, int round) {
        return of(context, stage, round, true);
    }

    private ApplyRun of(ChangeContext context, FlowPhase stage, int round, boolean own) {
        RunLookup runs = context.lookups().runs();
        StackTimes times = StackTimes.of(context.settings().stack().getSpec());
        Optional<Runs.Observation> observation = runs.find(RunKind.APPLY, RunRoles.OPERATOR, context.uid(), round);
        Optional<LockStatus> lock = lock(context);
        Optional<Long> order = context.history().order(context.uid(), round, planDigest(context));
        Optional<String> intent = order.flatMap(o -> context.history().intent(context.stack(), o));
        Claim claim = claim(context, lock, order, intent.isPresent() && observation.isEmpty());
        Optional<Stage> requeue = stage == FlowPhase.APPROVED && intent.isEmpty() && claim == Claim.NONE
                ? requeue(context.change().getStatus().requeue, observation, own)
                : Optional.empty();
        if (requeue.isPresent()) {
            return new ApplyRun.Requeuing(requeue.get());
        }
        Optional<String> pod =
                lock.map(l -> l.holder).or(() -> intent).or(() -> observation.flatMap(Runs.Observation::podUid));
        if (pod.isEmpty()) {
            return withoutPod(observation, stage, claim, times);
        }
        if ((context.lookups().isCached() && absentSince.containsKey(pod.get())) || !runs.podExists(pod.get())) {
            return absent(pod.get(), claim, times);
        }
        absentSince.remove(pod.get());
        if (observation.isEmpty() || observation.get().ended().isPresent()) {
            observation.flatMap(Runs.Observation::ended).ifPresent(how -> endings.put(pod.get(), how));
            return new ApplyRun.Finished(pod.get());
        }
        if (lock.isPresent() && observation.get().unplaced().isPresent()) {
            return new ApplyRun.Unreachable(
                    pod.get(), observation.get().unplaced().get().why());
        }
        return observation
                .get()
                .unstarted()
                .filter(unstarted -> lock.isEmpty())
                .map(unstarted -> starting(pod.get(), observation.get(), times))
                .orElseGet(() -> working(pod.get(), observation.get(), lock, times));
    }

    private static Optional<Stage> requeue(RequeueState state, Optional<Runs.Observation> job, boolean own) {
        if (state == null) {
            return job.filter(it -> own && !it.ours().contains(it.job())).map(any -> Stage.DUE);
        }
        if (job.isEmpty()) {
            return Optional.of(Stage.REMOVED);
        }
        return Optional.of(state == RequeueState.Confirmed ? Stage.CONFIRMED : Stage.REQUESTED);
    }

    /** When the last unfinished apply run of these changes got its node, or now if one waits for room. */
    public Optional<Instant> queuedUntil(RunLookup runs, List<InfrastructureChange> changes) {
        Set<String> unfinished = runs.underWay(RunKind.APPLY, RunRoles.OPERATOR).stream()
                .map(Runs.UnderWay::changeUid)
                .collect(Collectors.toSet());
        Optional<Instant> last = Optional.empty();
        for (InfrastructureChange change : changes) {
            String uid = change.getMetadata().getUid();
            Optional<Runs.Observation> run = unfinished.contains(uid)
                    ? runs.find(RunKind.APPLY, RunRoles.OPERATOR, uid, change.getStatus().round)
                    : Optional.empty();
            if (run.filter(ApplyRuns::lacksRoom).isPresent()) {
                return Optional.of(clock.instant());
            }
            last = Stream.concat(last.stream(), run.map(Runs.Observation::made).stream())
                    .max(Comparator.naturalOrder());
        }
        return last;
    }

    private static boolean lacksRoom(Runs.Observation run) {
        return run.unplaced().filter(Runs.Unstarted::lacksRoom).isPresent();
    }

    /**
     * An order that the ledger does not know, or that a later one has passed, counts as claimed.
     *
     * @param vanished whether the ledger names a pod for it and its Job, which stays until the change has ended, is not there:
     *     this cluster was put back to a time before
     */
    private static Claim claim(
            ChangeContext context, Optional<LockStatus> lock, Optional<Long> order, boolean vanished) {
        if (lock.isPresent()) {
            return Claim.HELD;
        }
        long last = new StateView(context.state()).lastOrder();
        if (order.filter(number -> number > last).isEmpty()) {
            return Claim.ENDED;
        }
        return vanished ? Claim.FORGOTTEN : Claim.NONE;
    }

    private ApplyRun withoutPod(
            Optional<Runs.Observation> observation, FlowPhase stage, Claim claim, StackTimes times) {
        if (observation.isEmpty()) {
            return stage == FlowPhase.APPLYING ? new ApplyRun.Gone("", claim) : new ApplyRun.NotStarted();
        }
        if (observation.get().ended().isPresent()) {
            return new ApplyRun.Gone("", claim);
        }
        return observation
                .get()
                .unstarted()
                .map(unstarted -> starting("", observation.get(), times))
                .orElseGet(() -> new ApplyRun.Started("", Optional.empty()));
    }

    private ApplyRun starting(String pod, Runs.Observation observation, StackTimes times) {
        Instant until = observation.made().plus(times.start());
        String why = observation.unstarted().map(Runs.Unstarted::why).orElse("");
        boolean inTime = clock.instant().isBefore(until);
        if (lacksRoom(observation)) {
            return new ApplyRun.Starting(
                    pod, why, until, inTime ? ApplyRun.Placement.NO_ROOM : ApplyRun.Placement.LONG_WITHOUT_ROOM);
        }
        ApplyRun.Placement placement =
                observation.unplaced().isPresent() ? ApplyRun.Placement.NO_NODE : ApplyRun.Placement.ON_NODE;
        boolean denied = observation.unstarted().filter(Runs.Unstarted::denied).isPresent();
        return inTime
                ? new ApplyRun.Starting(pod, why, until, denied ? ApplyRun.Placement.DENIED : placement)
                : new ApplyRun.Stuck(pod, why);
    }

    private ApplyRun working(String pod, Runs.Observation observation, Optional<LockStatus> lock, StackTimes times) {
        if (lock.isEmpty()
                && observation.made().plus(times.start()).plus(CLAIMED_WITHIN).isBefore(clock.instant())) {
            return new ApplyRun.Idle(pod, observation.made());
        }
        Optional<Instant> since = lock.map(l -> l.since).map(Instant::parse);
        return since.filter(at -> at.plus(times.apply()).isBefore(clock.instant()))
                .<ApplyRun>map(at -> new ApplyRun.Overdue(pod, at, times.apply().toSeconds()))
                .orElseGet(() -> new ApplyRun.Started(pod, since));
    }

    /** An engine runs under the lock alone: only who died with it may have left a credential of the cloud alive. */
    private ApplyRun absent(String pod, Claim claim, StackTimes times) {
        boolean cloud = claim == Claim.HELD && times.credential().compareTo(TOKEN_LIFE) > 0;
        Instant until = absentSince
                .computeIfAbsent(pod, p -> steady.instant().truncatedTo(ChronoUnit.SECONDS))
                .plus(cloud ? times.credential() : TOKEN_LIFE)
                .plusSeconds(1);
        Optional<String> lost = Optional.of(endings.get(pod).orElse("it was deleted, or its node was removed"))
                .filter(any -> claim == Claim.HELD);
        return steady.instant().isBefore(until)
                ? new ApplyRun.Leaving(pod, until, lost)
                : new ApplyRun.Gone(pod, claim);
    }

    /** The stack's lock, if it is held for this change. */
    private static Optional<LockStatus> lock(ChangeContext context) {
        String name = context.id().toString();
        return new StateView(context.state()).lock().filter(l -> name.equals(l.change));
    }

    private static Sha256 planDigest(ChangeContext context) {
        return Sha256.parse(context.change().getStatus().plan.digest);
    }
}
