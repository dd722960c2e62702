package dev.holdpoint.attestor;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs the slow check of a hold in the background, one for each key. A passed check counts for a while, and a failed one is
 * repeated with the next question.
 *
 * @param <K> the key, such as a stack
 * @param <S> the facts that an answer is valid for
 * @param <P> the problem that a check can find
 */
final class BackgroundChecks<K, S, P> {
    /** A check delays the ledger's next push, so it waits no longer than this. */
    private static final Duration WAIT = Duration.ofSeconds(1);

    private final Executor background;
    private final Clock steady;
    private final Duration passCounts;

    private final Map<K, Attempt<S, P>> attempts = new ConcurrentHashMap<>();

    private record Answer<P>(Optional<P> problem, Instant at) {}

    /** @param earlier the problem before this attempt; it stays in the status while a store hangs */
    private record Attempt<S, P>(S subject, CompletableFuture<Answer<P>> answer, Optional<P> earlier) {}

    BackgroundChecks(Executor background, Clock steady, Duration passCounts) {
        this.background = background;
        this.steady = steady;
        this.passCounts = passCounts;
    }

    /**
     * Empty if the check has passed.
     *
     * @param subject an answer for another subject does not count
     * @param unfinished the problem while the first check is running
     */
    Optional<P> ask(K key, S subject, Supplier<Optional<P>> check, P unfinished) {
        Optional<Attempt<S, P>> known =
                Optional.ofNullable(attempts.get(key)).filter(it -> it.subject().equals(subject));
        Attempt<S, P> attempt =
                known.filter(this::isUsable).orElseGet(() -> start(subject, known.flatMap(this::problem), check));
        attempts.put(key, attempt);
        if (!attempt.answer().isDone()) {
            return Optional.of(attempt.earlier().orElse(unfinished));
        }
        Optional<P> problem = attempt.answer().join().problem();
        if (problem.isPresent()) {
            attempts.put(
                    key,
                    new Attempt<>(
                            subject, CompletableFuture.completedFuture(new Answer<>(problem, Instant.MIN)), problem));
        }
        return problem;
    }

    void forget(K key) {
        attempts.remove(key);
    }

    private boolean isUsable(Attempt<S, P> attempt) {
        return !attempt.answer().isDone()
                || (!attempt.answer().isCompletedExceptionally()
                        && steady.instant()
                                .isBefore(attempt.answer().join().at().plus(passCounts)));
    }

    private Optional<P> problem(Attempt<S, P> finished) {
        return finished.answer().isCompletedExceptionally()
                ? Optional.empty()
                : finished.answer().join().problem();
    }

    private Attempt<S, P> start(S subject, Optional<P> earlier, Supplier<Optional<P>> check) {
        CompletableFuture<Answer<P>> answer =
                CompletableFuture.supplyAsync(() -> new Answer<>(check.get(), steady.instant()), background);
        answer.copy()
                .completeOnTimeout(null, WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        return new Attempt<>(subject, answer, earlier);
    }
}
