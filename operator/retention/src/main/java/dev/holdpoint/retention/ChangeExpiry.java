package dev.holdpoint.retention;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.ports.change.ChangeObservation;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.change.PlanScopes;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which finished changes may be deleted. Staging, baselines and drift checks read the ledger and Git. Only two decisions
 * read finished changes: whether a pull request is planned again, and whether unapplied commits get another change.
 */
final class ChangeExpiry {
    /** Policy A2 lets only the operator set it. */
    private static final String PULL_REQUEST = "holdpoint.dev/pull-request";

    private static final Comparator<Seen> OLDEST_FIRST =
            Comparator.comparing(Seen::created).thenComparingInt(Seen::sequence);

    private ChangeExpiry() {}

    sealed interface Origin {
        record Alone() implements Origin {}

        /** @param key the same for all changes of one pull request */
        record PullRequest(String key) implements Origin {}

        record Unapplied(String stack) implements Origin {}
    }

    /**
     * The few fields of a change that the decision needs.
     *
     * @param finished when the ledger got its end; empty while anything is left to do
     * @param closes whether its source pull request was merged, or closed with no command that reopening it would repeat
     */
    record Seen(
            String namespace,
            String name,
            String uid,
            String version,
            Instant created,
            Optional<Instant> finished,
            Origin origin,
            int sequence,
            boolean closes) {
        static Seen of(InfrastructureChange change) {
            ObjectMeta meta = change.getMetadata();
            Optional<ChangeOrigin.PullRequest> source = ChangeOrigin.pullRequest(change);
            Origin origin = source.isPresent()
                    ? new Origin.PullRequest(Objects.requireNonNullElse(meta.getLabels(), Map.<String, String>of())
                            .getOrDefault(PULL_REQUEST, meta.getUid()))
                    : ChangeOrigin.of(change) instanceof ChangeOrigin.Unapplied
                            ? new Origin.Unapplied(change.getSpec().stacks.getFirst())
                            : new Origin.Alone();
            return new Seen(
                    meta.getNamespace(),
                    meta.getName(),
                    meta.getUid(),
                    meta.getResourceVersion(),
                    Instant.parse(meta.getCreationTimestamp()),
                    finishedAt(change),
                    origin,
                    source.map(ChangeOrigin.PullRequest::sequence).orElse(0),
                    source.filter(it -> closesSource(change, it)).isPresent());
        }
    }

    private static Optional<Instant> finishedAt(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        if (!ChangeObservation.of(change).hasEnded()
                || (status.pullRequest != null && status.pullRequest.state == PullRequestState.Open)
                || (PlanScopes.isAppliedInFull(change) && (status.outcome == null || status.outcome.merged == null))) {
            return Optional.empty();
        }
        try {
            return Stream.ofNullable(status.conditions)
                    .flatMap(List::stream)
                    .filter(it -> ChangeObservation.RECORDED.equals(it.getType()) && "True".equals(it.getStatus()))
                    .findFirst()
                    .map(Condition::getLastTransitionTime)
                    .map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** The state of a linked pull request says nothing about its source, unless it was merged. */
    private static boolean closesSource(InfrastructureChange change, ChangeOrigin.PullRequest source) {
        return Optional.ofNullable(change.getStatus())
                .map(status -> status.pullRequest)
                .filter(pull -> pull.state == PullRequestState.Merged
                        || (pull.state == PullRequestState.Closed
                                && !Boolean.TRUE.equals(pull.linked)
                                && source.command().isEmpty()))
                .isPresent();
    }

    /** In the order of deletion: a pull request's last change shows that it is over, so that change is deleted last. */
    static List<Seen> due(List<Seen> all, Instant finishedBefore) {
        List<Seen> due = new ArrayList<>();
        all.stream()
                .sorted(OLDEST_FIRST)
                .collect(Collectors.groupingBy(Seen::origin))
                .forEach((origin, related) -> {
                    List<Seen> old = related.stream()
                            .filter(it -> it.finished()
                                    .filter(finishedBefore::isAfter)
                                    .isPresent())
                            .toList();
                    Seen last = related.getLast();
                    due.addAll(
                            switch (origin) {
                                case Origin.Alone alone -> old;
                                // The last one records that people rejected or withdrew the plan of these commits.
                                case Origin.Unapplied unapplied ->
                                    old.stream().filter(it -> !it.equals(last)).toList();
                                // Without its changes, an open pull request would be planned again, and its old
                                // commands repeated.
                                case Origin.PullRequest pull ->
                                    old.size() == related.size()
                                                    && related.stream()
                                                            .anyMatch(it ->
                                                                    it.sequence() == last.sequence() && it.closes())
                                            ? old.stream()
                                                    .sorted(Comparator.comparingInt(Seen::sequence)
                                                            .thenComparing(Seen::closes))
                                                    .toList()
                                            : List.of();
                            });
                });
        return due;
    }
}
