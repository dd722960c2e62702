package dev.holdpoint.controller;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.DraftsSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.flow.DraftState;
import dev.holdpoint.core.verdict.input.Edition;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.EffectivePolicies;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Works out when a change that is not applied ends. */
final class ChangeDeadline {
    private static final Duration IDLE = Duration.ofDays(30);

    private ChangeDeadline() {}

    /** Whether an expired round is planned again, instead of ending its change. */
    static boolean renewsRounds(ChangeContext context) {
        return EffectivePolicies.edition(context.settings().policySpecs()).includes(Edition.SECOND);
    }

    /** @param context empty while the change is queued, or its settings are not in force */
    static Optional<Instant> of(InfrastructureChange change, Optional<ChangeContext> context) {
        ChangeStatus status = change.getStatus();
        Instant created = Instant.parse(change.getMetadata().getCreationTimestamp());
        boolean renews = context.map(ChangeDeadline::renewsRounds).orElse(true);
        Optional<Integer> draftHours =
                context.map(it -> it.settings().stack().getSpec().drafts).map(it -> it.hours);
        if (change.getSpec().stillDraft() && (draftHours.isPresent() || !renews)) {
            return Optional.of(created.plus(Duration.ofHours(draftHours.orElse(DraftsSpec.USUAL_HOURS))));
        }
        if (status == null
                || (status.plan != null && status.phase == Phase.Planning && (!renews || context.isEmpty()))) {
            return Optional.empty();
        }
        if (renews) {
            return Optional.of(Stream.concat(Stream.of(created), actions(status, context))
                    .max(Comparator.naturalOrder())
                    .orElseThrow()
                    .plus(IDLE));
        }
        // Advice and drafts have no approvals that could expire.
        return status.plan == null
                        || status.plan.expires == null
                        || Boolean.TRUE.equals(status.observed)
                        || CommonFactsObserver.draft(change) != DraftState.NONE
                        || (change.getSpec().draft != null && !CommonFactsObserver.isReported(change))
                ? Optional.of(created.plus(IDLE))
                : Optional.of(Instant.parse(status.plan.expires));
    }

    /** When people or the requester acted. Without the ledger, any moment of the last round may have had an approval. */
    private static Stream<Instant> actions(ChangeStatus status, Optional<ChangeContext> context) {
        Stream<Instant> decisions = context.map(it -> it.history().proven().stream()
                        .filter(entry ->
                                entry.poll().isPresent() && entry.changeUid().equals(Optional.of(it.uid())))
                        .map(entry -> entry.entry().time()))
                .orElseGet(
                        () -> Optional.ofNullable(status.plan).map(plan -> plan.expires).map(Instant::parse).stream());
        Stream<String> comments = Optional.ofNullable(status.pullRequest).map(pull -> pull.feedback).stream()
                .flatMap(List::stream)
                .map(it -> it.time);
        Stream<String> others =
                Stream.of(status.revisedAt, status.permission == null ? null : status.permission.allowedAt);
        return Stream.concat(
                decisions,
                Stream.concat(comments, others).filter(Objects::nonNull).map(Instant::parse));
    }
}
