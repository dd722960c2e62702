package dev.holdpoint.e2e.forge;

import dev.holdpoint.ports.RunKind;
import dev.holdpoint.ports.RunRequest;
import dev.holdpoint.ports.Runs;
import dev.holdpoint.testing.Shop;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The Jobs of many changes at once. A Job waits until the test plays it. */
final class PendingRuns implements Runs {

    private record Key(RunKind kind, String asker, String changeUid, int round) {}

    private final Map<Key, Observation> jobs = new ConcurrentHashMap<>();
    private final List<RunRequest> waiting = new ArrayList<>();
    private Optional<String> pod = Optional.empty();

    /** The creation time of Jobs.  */
    Instant created = Shop.NOW;

    private static Key key(RunRequest run) {
        return new Key(run.kind(), run.asker(), run.change().uid, run.round());
    }

    static String job(RunRequest run) {
        return String.join(
                "-", run.kind().word(), run.asker(), run.change().name, "" + run.round(), "" + run.attempt());
    }

    private void put(RunRequest run, Optional<String> ended, Optional<Unstarted> unstarted) {
        List<String> attempts = new ArrayList<>(find(run.kind(), run.asker(), run.change().uid, run.round())
                .map(Observation::ours)
                .orElse(List.of()));
        if (!attempts.contains(job(run))) {
            attempts.add(job(run));
        }
        jobs.put(
                key(run),
                new Observation(
                        job(run),
                        run.attempt(),
                        pod,
                        ended,
                        created,
                        Optional.of(run.settings().hex()),
                        Optional.empty(),
                        unstarted,
                        Optional.empty(),
                        attempts));
    }

    /** The Jobs that were started and not played, oldest first. */
    List<RunRequest> waiting() {
        return List.copyOf(waiting);
    }

    /** The Job's pod runs. One pod runs at a time. */
    void begin(RunRequest run, String podUid) {
        waiting.remove(run);
        pod = Optional.of(podUid);
        put(run, Optional.empty(), Optional.empty());
    }

    /** The pod has ended and is deleted. */
    void end(RunRequest run) {
        pod = Optional.empty();
        put(run, Optional.of("ended"), Optional.empty());
    }

    @Override
    public void start(RunRequest run) {
        if (!jobs.containsKey(key(run)) || jobs.get(key(run)).attempt() < run.attempt()) {
            waiting.add(run);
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
    public void discardEndedApply(String changeUid) {
        jobs.keySet().removeIf(key -> key.changeUid().equals(changeUid) && key.kind() == RunKind.APPLY);
        waiting.removeIf(run -> !jobs.containsKey(key(run)));
    }

    @Override
    public boolean podExists(String podUid) {
        return pod.equals(Optional.of(podUid));
    }

    @Override
    public boolean removeFinishedPod(String changeUid, int round) {
        return pod.isEmpty();
    }

    @Override
    public void removeUnstartedPod(String changeUid, int round) {}

    @Override
    public void standBy(RunRequest like) {}

    @Override
    public void standDown() {}

    @Override
    public void dismiss() {}

    @Override
    public List<UnderWay> underWay(RunKind kind, String asker) {
        return List.of();
    }

    @Override
    public List<Left> left() {
        return List.of();
    }

    @Override
    public void discardSpent(Predicate<String> spent) {}
}
