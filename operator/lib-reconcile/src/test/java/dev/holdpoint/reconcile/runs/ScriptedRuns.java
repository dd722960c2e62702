package dev.holdpoint.reconcile.runs;

import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.testing.Shop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Runs that a test moves by hand; what was started is remembered. */
public final class ScriptedRuns implements Runs {
    public final List<RunRequest> started = new ArrayList<>();
    public final List<RunRequest> expected = new ArrayList<>();
    public final Map<RunKind, Observation> sights = new HashMap<>();
    private final Map<RunKind, Integer> rounds = new HashMap<>();
    public final Map<RunKind, List<UnderWay>> others = new HashMap<>();
    public final Set<String> pods = new HashSet<>();
    public final List<Left> left = new ArrayList<>();
    public final List<String> discarded = new ArrayList<>();

    /** What happens before pods are looked for. */
    public Runnable beforePods = () -> {};

    /** What happens when a run has been started, as if its pod were waiting in the warm pool. */
    public Runnable afterStart = () -> {};

    /** Names of Jobs that have ended and were not removed. */
    public final List<String> ended = new ArrayList<>();

    @Override
    public void start(RunRequest order) {
        started.add(order);
        String round = order.round() == 1 ? "" : "r" + order.round() + "-";
        String job = order.kind().word() + "-" + round + order.attempt();
        if (order.round() != Objects.requireNonNullElse(rounds.put(order.kind(), order.round()), order.round())) {
            sights.remove(order.kind());
        }
        sights.putIfAbsent(
                order.kind(),
                new Observation(
                        job,
                        order.attempt(),
                        Optional.empty(),
                        Optional.empty(),
                        Shop.NOW,
                        Optional.of(order.settings().hex()),
                        Optional.empty(),
                        Optional.of(new Unstarted("")),
                        Optional.empty(),
                        List.of(job)));
        afterStart.run();
    }

    @Override
    public void standBy(RunRequest like) {
        expected.add(like);
    }

    @Override
    public int warmStacks() {
        return 2;
    }

    @Override
    public void standDown() {
        discarded.add("standbys");
    }

    @Override
    public void dismiss() {
        discarded.add("all that stand by");
    }

    @Override
    public Optional<Observation> find(RunKind kind, String asker, String changeUid, int round) {
        return Optional.ofNullable(sights.get(kind)).filter(observation -> rounds.getOrDefault(kind, round) == round);
    }

    @Override
    public List<UnderWay> underWay(RunKind kind, String asker) {
        return others.getOrDefault(kind, List.of());
    }

    @Override
    public List<Left> left() {
        return left;
    }

    @Override
    public void discardSpent(Predicate<String> spent) {
        ended.stream().filter(spent).forEach(discarded::add);
        ended.removeIf(spent);
    }

    @Override
    public void discard(String changeUid) {
        discarded.add(changeUid);
        sights.remove(RunKind.PLAN);
        sights.remove(RunKind.RENDER);
    }

    @Override
    public boolean removeFinishedPod(String changeUid, int round) {
        if (apply().flatMap(Observation::ended).isPresent()) {
            pods.clear();
        }
        return pods.isEmpty();
    }

    @Override
    public void discardApply(String changeUid, Predicate<Observation> still) {
        discarded.add("apply " + changeUid);
        if (apply().filter(still).isPresent()) {
            sights.remove(RunKind.APPLY);
        }
    }

    private Optional<Observation> apply() {
        return Optional.ofNullable(sights.get(RunKind.APPLY));
    }

    @Override
    public void removeUnstartedPod(String changeUid, int round) {
        if (apply().flatMap(Observation::unstarted).isPresent()) {
            pods.clear();
        }
    }

    @Override
    public boolean podExists(String podUid) {
        beforePods.run();
        return pods.contains(podUid);
    }
}
