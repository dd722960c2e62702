package dev.holdpoint.e2e.forge;

import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.testing.Shop;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The Jobs of many changes at once. A Job waits until the test plays it. */
final class PendingRuns implements Runs {

    private record Key(RunKind kind, String asker, String changeUid, int round) {}

    private final Map<Key, Observation> jobs = new ConcurrentHashMap<>();
    private final List<RunRequest> waiting = new ArrayList<>();
    private final Map<Key, String> pods = new HashMap<>();
    private final Map<Key, String> changeNames = new HashMap<>();

    /** The creation time of Jobs.  */
    Instant created = Shop.NOW;

    /** Runs after the operator has decided to delete an apply Job, and before the Job is gone. */
    Runnable beforeDiscardingApply = () -> {};

    private static Key key(RunRequest run) {
        return new Key(run.kind(), run.asker(), run.change().uid, run.round());
    }

    static String job(RunRequest run) {
        return String.join(
                "-", run.kind().word(), run.asker(), run.change().name, "" + run.round(), "" + run.attempt());
    }

    static String pod(RunRequest run) {
        return UUID.nameUUIDFromBytes(job(run).getBytes(StandardCharsets.UTF_8)).toString();
    }

    private void put(RunRequest run, Optional<String> ended, Optional<Unstarted> unstarted) {
        List<String> attempts = new ArrayList<>(find(run.kind(), run.asker(), run.change().uid, run.round())
                .map(Observation::ours)
                .orElse(List.of()));
        // An apply Job of an earlier process stays that process's.
        if (!attempts.contains(job(run)) && (run.kind() != RunKind.APPLY || !jobs.containsKey(key(run)))) {
            attempts.add(job(run));
        }
        jobs.put(
                key(run),
                new Observation(
                        job(run),
                        run.attempt(),
                        Optional.ofNullable(pods.get(key(run))),
                        ended,
                        created,
                        Optional.of(run.settings().hex()),
                        Optional.empty(),
                        unstarted,
                        Optional.empty(),
                        attempts));
    }

    PendingRuns copy() {
        PendingRuns copy = new PendingRuns();
        copy.jobs.putAll(jobs);
        copy.waiting.addAll(waiting);
        copy.pods.putAll(pods);
        return copy;
    }

    Stream<String> changesThatDiffer(PendingRuns one, PendingRuns other) {
        return changeNames.keySet().stream()
                .filter(key -> !Objects.equals(one.jobs.get(key), other.jobs.get(key)))
                .map(changeNames::get)
                .sorted();
    }

    /** As in a cluster, the attempts of an earlier process do not count as failures. */
    void rolesRestarted() {
        jobs.replaceAll((key, job) -> job.startedHere(List.of()));
    }

    /** The Jobs that were started and not played, oldest first. */
    List<RunRequest> waiting() {
        return List.copyOf(waiting);
    }

    /** The Job's pod runs.  */
    void begin(RunRequest run) {

        pods.put(key(run), pod(run));
        put(run, Optional.empty(), Optional.empty());
    }

    /** The Job has a pod, for which no node has room. */
    void findNoRoom(RunRequest run) {
        pods.put(key(run), pod(run));
        Optional<Unstarted> why =
                Optional.of(new Unstarted("Unschedulable: 0/1 nodes are available: 1 Insufficient memory."));
        jobs.computeIfPresent(
                key(run),
                (key, it) -> new Observation(
                        it.job(),
                        it.attempt(),
                        Optional.of(pod(run)),
                        it.ended(),
                        it.made(),
                        it.settings(),
                        it.uncopied(),
                        why,
                        why,
                        it.ours()));
    }

    /** The pod has ended and is deleted. */
    void end(RunRequest run) {
        waiting.remove(run);
        pods.remove(key(run));
        put(run, Optional.of("ended"), Optional.empty());
    }

    @Override
    public void start(RunRequest run) {
        if (!jobs.containsKey(key(run)) || jobs.get(key(run)).attempt() < run.attempt()) {
            waiting.add(run);
            changeNames.put(key(run), run.change().name);
            put(run, Optional.empty(), Optional.of(new Unstarted("")));
        }
    }

    @Override
    public Optional<Observation> find(RunKind kind, String asker, String changeUid, int round) {
        return Optional.ofNullable(jobs.get(new Key(kind, asker, changeUid, round)));
    }

    @Override
    public void discard(String changeUid) {
        jobs.keySet().removeIf(key -> key.changeUid().equals(changeUid) && key.kind() != RunKind.APPLY);
        waiting.removeIf(run -> !jobs.containsKey(key(run)));
    }

    @Override
    public void discardApply(String changeUid, Predicate<Observation> still) {
        beforeDiscardingApply.run();
        jobs.keySet().removeIf(key -> key.changeUid().equals(changeUid) && key.kind() == RunKind.APPLY);
        pods.keySet().retainAll(jobs.keySet());
        waiting.removeIf(run -> !jobs.containsKey(key(run)));
    }

    @Override
    public boolean podExists(String podUid) {
        return pods.containsValue(podUid);
    }

    @Override
    public boolean removeFinishedPod(String changeUid, int round) {
        return !pods.containsKey(new Key(RunKind.APPLY, RunRoles.OPERATOR, changeUid, round));
    }

    @Override
    public void removeUnstartedPod(String changeUid, int round) {}

    @Override
    public void standBy(RunRequest like) {}

    @Override
    public int warmStacks() {
        return 0;
    }

    @Override
    public void standDown() {}

    @Override
    public void dismiss() {}

    /** Only applies: the test decides how many renders wait. */
    @Override
    public List<UnderWay> underWay(RunKind kind, String asker) {
        return waiting.stream()
                .filter(run -> kind == RunKind.APPLY && run.kind() == kind)
                .map(run -> new UnderWay(run.change().uid, jobs.get(key(run)).made()))
                .toList();
    }

    @Override
    public List<Left> left() {
        return List.of();
    }

    @Override
    public void discardSpent(Predicate<String> spent) {}
}
