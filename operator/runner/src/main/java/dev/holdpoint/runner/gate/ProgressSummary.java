package dev.holdpoint.runner.gate;

import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.ProgressStatus;
import dev.holdpoint.api.ResourceProgress;
import dev.holdpoint.api.ResourceState;
import dev.holdpoint.core.apply.ApplyProgress;
import dev.holdpoint.core.apply.ApplyProgress.Resource;
import dev.holdpoint.core.apply.ApplyProgress.State;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.text.Excerpt;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns an apply's progress into {@code status.progress}: redacted, and of bounded size. */
final class ProgressSummary {
    private static final Logger LOG = LoggerFactory.getLogger(ProgressSummary.class);
    private static final int MAX_ERRORS = 20;

    private final Supplier<Optional<UnaryOperator<String>>> reviewRedactor;
    private UnaryOperator<String> addresses;

    /**
     * @param reviewRedactor knows the plan and the state before the apply, and so hides the same instance keys as the review;
     *     empty after a restart of the sidecar. Called once, since it parses both.
     */
    ProgressSummary(Supplier<Optional<UnaryOperator<String>>> reviewRedactor) {
        this.reviewRedactor = reviewRedactor;
    }

    /** A report during the apply. It has no errors, because they may quote secrets that only the final state marks. */
    ProgressStatus running(ApplyProgress progress, Instant now) {
        return summary(progress, Optional.empty(), now);
    }

    /**
     * The final report; empty if it cannot be made, since the outcome must be written all the same.
     *
     * @param errors redacts the engine's errors
     */
    Optional<ProgressStatus> ended(ApplyProgress progress, UnaryOperator<String> errors, Instant now) {
        try {
            return Optional.of(summary(progress, Optional.of(errors), now));
        } catch (RuntimeException e) {
            LOG.warn("progress=not-written why={}", e.getClass().getName());
            return Optional.empty();
        }
    }

    private synchronized ProgressStatus summary(
            ApplyProgress progress, Optional<UnaryOperator<String>> errors, Instant now) {
        if (addresses == null) {
            addresses = reviewRedactor.get().orElse(address -> Address.withKeys(address, key -> "(withheld)"));
        }
        Map<State, List<Resource>> groups = new EnumMap<>(State.class);
        for (State state : State.values()) {
            groups.put(
                    state,
                    progress.resources().stream()
                            .filter(resource -> resource.state() == state)
                            .sorted(Comparator.comparing(
                                            (Resource one) -> one.error().isEmpty())
                                    .thenComparing(Resource::elapsedSeconds, Comparator.reverseOrder()))
                            .toList());
        }
        ProgressStatus status = new ProgressStatus();
        status.reportedAt = now.truncatedTo(ChronoUnit.SECONDS).toString();
        status.ended = progress.ended();
        status.failed = groups.get(State.FAILED).size();
        status.incomplete = groups.get(State.INCOMPLETE).size();
        status.inProgress = groups.get(State.IN_PROGRESS).size();
        status.done = groups.get(State.DONE).size();
        status.pending = groups.get(State.PENDING).size();
        status.notStarted = groups.get(State.NOT_STARTED).size();
        status.resources = new ArrayList<>();
        for (Resource resource : selection(groups)) {
            status.resources.add(entry(resource, errors.filter(redactor -> status.resources.size() < MAX_ERRORS)));
        }
        return status;
    }

    /** The states share the list equally, and one with few resources leaves its room to the others. */
    private static List<Resource> selection(Map<State, List<Resource>> groups) {
        int each = ProgressStatus.MAX_RESOURCES;
        while (first(groups, each).size() > ProgressStatus.MAX_RESOURCES) {
            each--;
        }
        return first(groups, each);
    }

    private static List<Resource> first(Map<State, List<Resource>> groups, int each) {
        return groups.values().stream()
                .flatMap(group -> group.stream().limit(each))
                .toList();
    }

    private ResourceProgress entry(Resource resource, Optional<UnaryOperator<String>> errors) {
        ResourceProgress entry = new ResourceProgress();
        entry.address = Excerpt.marked(addresses.apply(resource.address()), ResourceProgress.MAX_ADDRESS);
        entry.action = name(resource.action());
        entry.state = switch (resource.state()) {
            case FAILED -> ResourceState.Failed;
            case INCOMPLETE -> ResourceState.Incomplete;
            case IN_PROGRESS -> ResourceState.InProgress;
            case DONE -> ResourceState.Done;
            case PENDING -> ResourceState.Pending;
            case NOT_STARTED -> ResourceState.NotStarted;
        };
        entry.completedStep =
                resource.completedStep().map(ProgressSummary::name).orElse(null);
        entry.elapsedSeconds = resource.elapsedSeconds() == 0 ? null : resource.elapsedSeconds();
        entry.error = errors.flatMap(redactor -> resource.error().map(redactor))
                .map(text -> Excerpt.marked(text, ResourceProgress.MAX_ERROR))
                .orElse(null);
        return entry;
    }

    private static EffectName name(ApplyProgress.Action action) {
        return switch (action) {
            case CREATE -> EffectName.Create;
            case UPDATE -> EffectName.Update;
            case REPLACE -> EffectName.Replace;
            case DELETE -> EffectName.Delete;
        };
    }
}
