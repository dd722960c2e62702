package dev.holdpoint.app.runs;

import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.Runs;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The {@link Runs} of an apply pod, which may neither start nor read runs. Every method throws. */
public final class NoRuns implements Runs {
    private static IllegalStateException never() {
        return new IllegalStateException("an apply pod neither starts nor looks at runs");
    }

    @Override
    public void start(RunRequest order) {
        throw never();
    }

    @Override
    public void standBy(RunRequest like) {
        throw never();
    }

    @Override
    public int warmStacks() {
        throw never();
    }

    @Override
    public void standDown() {
        throw never();
    }

    @Override
    public void dismiss() {
        throw never();
    }

    @Override
    public Optional<Observation> find(RunKind kind, String asker, String changeUid, int round) {
        throw never();
    }

    @Override
    public List<UnderWay> underWay(RunKind kind, String asker) {
        throw never();
    }

    @Override
    public List<Left> left() {
        throw never();
    }

    @Override
    public void discard(String changeUid) {
        throw never();
    }

    @Override
    public void discardSpent(Predicate<String> spent) {
        throw never();
    }

    @Override
    public void discardApply(String changeUid, Predicate<Observation> still) {
        throw never();
    }

    @Override
    public void removeUnstartedPod(String changeUid, int round) {
        throw never();
    }

    @Override
    public boolean removeFinishedPod(String changeUid, int round) {
        throw never();
    }

    @Override
    public boolean podExists(String podUid) {
        throw never();
    }
}
