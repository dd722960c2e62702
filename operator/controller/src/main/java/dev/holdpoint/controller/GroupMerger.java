package dev.holdpoint.controller;

import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Lets one stack of a pull request merge for all. The others report its outcome for as long as that holds. Thread-safe. */
final class GroupMerger {
    private static final Duration MOMENT = Duration.ofSeconds(3);

    private final Clock clock;
    private final Set<String> merging = ConcurrentHashMap.newKeySet();
    private final BoundedCache<Attempt> attempts = new BoundedCache<>();

    /** @param commits the change commits that the attempt was for */
    record Result(List<String> commits, Outcome outcome) {}

    private record Attempt(String merger, String base, List<String> commits, Outcome outcome) {}

    GroupMerger(Clock clock) {
        this.clock = clock;
    }

    Outcome merge(ChangeContext context, Supplier<Result> merge) {
        if (!ChangeGroup.isMember(context.change())) {
            return merge.get().outcome();
        }
        String pull = context.settings().repository().getSpec().url + " "
                + ChangeOrigin.pullRequest(context.change()).orElseThrow().number();
        if (!merging.add(pull)) {
            // A retry of the merger must not change the others' messages.
            return shared(pull, context)
                    .map(last -> Outcome.awaits(last.hold().orElseThrow(), soon()))
                    .orElseGet(this::underWay);
        }
        try {
            return shared(pull, context)
                    .filter(last -> clock.instant().isBefore(last.until().orElseThrow()))
                    .orElseGet(() -> {
                        Result result = merge.get();
                        attempts.put(
                                pull,
                                new Attempt(
                                        context.uid(),
                                        context.baseHead(),
                                        result.commits(),
                                        result.outcome().until().isPresent() ? result.outcome() : underWay()));
                        return result.outcome();
                    });
        } finally {
            merging.remove(pull);
        }
    }

    private Optional<Outcome> shared(String pull, ChangeContext context) {
        return attempts.get(pull)
                .filter(last -> !last.merger().equals(context.uid())
                        && last.base().equals(context.baseHead())
                        && last.commits().contains(context.change().getStatus().branch.changeCommit))
                .map(Attempt::outcome);
    }

    private Outcome underWay() {
        return Outcome.waits(WaitReason.MERGE, "applied; merging the edits", soon());
    }

    private Instant soon() {
        return clock.instant().plus(MOMENT);
    }
}
