package dev.holdpoint.core.flow;

import dev.holdpoint.core.ledger.InputVersion;
import dev.holdpoint.core.ledger.StackApply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Decides whether a staging stack has applied the shared inputs of a plan, and has had them for long enough. */
public sealed interface StagingGate {

    /** The plan changes no shared input. */
    record NotNeeded() implements StagingGate {}

    /** @param apply since which staging has had the inputs */
    record Passed(StackApply apply) implements StagingGate {}

    /** @param until empty while the ledger lacks the apply's end, with which the soak starts */
    record Soaking(StackApply apply, Optional<Instant> until) implements StagingGate {}

    /**
     * Staging does not have the inputs.
     *
     * @param last its newest apply
     * @param missing the inputs that this apply did not have; all of them if its inputs are unknown
     */
    record Waiting(Optional<StackApply> last, List<InputVersion> missing) implements StagingGate {}

    /**
     * Goes back through staging's applies as long as they have all the shared inputs. An apply with other content ends the
     * search even if it failed, because it may have changed resources.
     *
     * @param applies of the staging stack, oldest first
     * @param inputs of an apply; empty if they are unknown
     */
    static StagingGate judge(
            List<InputVersion> shared,
            List<StackApply> applies,
            Function<StackApply, Optional<InputVersions>> inputs,
            Duration soak,
            Instant now) {
        if (shared.isEmpty()) {
            return new NotNeeded();
        }
        List<StackApply> newestFirst =
                applies.reversed().stream().filter(it -> !it.isStateOnly()).toList();
        Optional<StackApply> since = Optional.empty();
        for (StackApply apply : newestFirst) {
            if (!missing(shared, inputs.apply(apply)).isEmpty()) {
                break;
            }
            if (apply.succeeded()) {
                if (soak.isZero()
                        || end(apply, soak).filter(end -> !now.isBefore(end)).isPresent()) {
                    return new Passed(apply);
                }
                since = Optional.of(apply);
            }
        }
        Optional<StackApply> last = newestFirst.stream().findFirst();
        return since.<StagingGate>map(apply -> new Soaking(apply, end(apply, soak)))
                .orElseGet(() -> new Waiting(last, missing(shared, last.flatMap(inputs))));
    }

    private static List<InputVersion> missing(List<InputVersion> shared, Optional<InputVersions> applied) {
        return applied.map(it -> shared.stream().filter(input -> !it.has(input)).toList())
                .orElse(shared);
    }

    private static Optional<Instant> end(StackApply apply, Duration soak) {
        return Optional.of(apply.time().plus(soak)).filter(any -> apply.result() == StackApply.Result.APPLIED);
    }

    /** The staging apply that has the inputs. */
    default Optional<StackApply> applied() {
        return switch (this) {
            case Passed(var apply) -> Optional.of(apply);
            case Soaking soaking -> Optional.of(soaking.apply());
            case NotNeeded none -> Optional.empty();
            case Waiting waiting -> Optional.empty();
        };
    }
}
