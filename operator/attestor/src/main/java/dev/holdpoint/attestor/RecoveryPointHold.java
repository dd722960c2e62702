package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.RecoveryPointStatus;
import dev.holdpoint.api.RecoveryPointsSpec;
import dev.holdpoint.attestor.AttestorObservation.Ordered;
import dev.holdpoint.attestor.AttestorObservation.Planned;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.core.apply.RecoveryChoice;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.PreviewCheck;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.RecoveryEvidence;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import dev.holdpoint.core.verdict.dataloss.RecoveryNeeds;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.PrunedItemStore;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Delays an approved plan until each database, table and bucket that it destroys has a recovery point. */
record RecoveryPointHold(RecoveryPointLookups lookups, Clock clock, Consumer<InfrastructureChange> wake)
        implements ApplyHold {
    /** Between lookups while an approved plan waits. */
    private static final Duration POLL = Duration.ofSeconds(15);

    /** Between lookups while people review. */
    private static final Duration REVIEW_POLL = Duration.ofMinutes(5);

    /** No decision rests on an older answer. */
    private static final Duration FRESH = Duration.ofSeconds(30);

    /** An order that was numbered just within the age limit has this long to start. */
    private static final Duration TO_START = Duration.ofHours(1);

    private static final int MAX_REPORTED = 64;
    private static final String NOT_APPLIED = "approved, and not applied until there is a recovery point";
    private static final String NOT_RELEASED = "the apply pod is not released";

    /** Each stage has its own results: only an answer from after the approval can meet the hold. */
    private enum Stage {
        REVIEW,
        ORDER,
        RELEASE
    }

    @Override
    public Optional<Outcome> check(Rendered seen) {
        RecoveryNeeds needs = needs(seen);
        if (needs.resources().isEmpty()) {
            return Optional.empty();
        }
        RecoveryPointSearch search = search(seen);
        refresh(seen, Stage.ORDER, POLL, () -> search.find(needs, true));
        return evidence(seen).isPresent() ? Optional.empty() : Optional.of(waiting(seen, Stage.ORDER, NOT_APPLIED));
    }

    @Override
    public PlanApproved withEvidence(Rendered seen, PlanApproved approved) {
        return needs(seen).resources().isEmpty()
                ? approved
                : approved.withRecovery(evidence(seen)
                        .orElseThrow(() -> new Unavailable("the recovery points must be looked up again")));
    }

    /** Empty unless a fresh answer has a recent recovery point for every resource. */
    private Optional<List<RecoveryEvidence>> evidence(Planned seen) {
        return complete(seen, Stage.ORDER)
                .filter(all -> all.stream()
                        .allMatch(it -> RecoveryChoice.isRecent(it.taken(), maxAge(seen), clock.instant())));
    }

    private Optional<List<RecoveryEvidence>> complete(Planned seen, Stage stage) {
        return lookups.within(key(seen, stage), FRESH)
                .filter(all -> all.stream().allMatch(it -> it.evidence().isPresent()))
                .map(all -> all.stream().flatMap(it -> it.evidence().stream()).toList());
    }

    @Override
    public Optional<Outcome> beforeRelease(Ordered seen) {
        List<RecoveryEvidence> recorded = seen.approved().recovery();
        if (recorded.isEmpty()) {
            return Optional.empty();
        }
        if (spec(seen).isEmpty()) {
            return Optional.of(Outcome.stalled(
                    WaitReason.RECOVERY_POINT, NOT_RELEASED + ": the stack no longer has spec.recoveryPoints"));
        }
        List<DataResource> resources = new ArrayList<>();
        for (RecoveryEvidence one : recorded) {
            if (!RecoveryChoice.isRecent(one.taken(), maxAge(seen).plus(TO_START), clock.instant())) {
                return refusal("the recovery point of " + one.address() + " became too old while the order waited");
            }
            Optional<DataResource> resource = one.dataResource().or(() -> remembered(seen, resources.size()));
            if (resource.isEmpty()) {
                return refusal("the attestor restarted, and the ledger withholds the ARN of " + one.address());
            }
            resources.add(resource.get());
        }
        RecoveryPointSearch search = search(seen);
        refresh(
                seen,
                Stage.RELEASE,
                POLL,
                () -> IntStream.range(0, recorded.size())
                        .mapToObj(i -> search.confirm(resources.get(i), recorded.get(i)))
                        .toList());
        return complete(seen, Stage.RELEASE).isPresent()
                ? Optional.empty()
                : Optional.of(waiting(seen, Stage.RELEASE, NOT_RELEASED));
    }

    private static Optional<Outcome> refusal(String why) {
        return Optional.of(Outcome.stalled(
                WaitReason.RECOVERY_POINT,
                NOT_RELEASED + ": " + why + "; the change will fail with nothing applied, so open a new one"));
    }

    private Optional<DataResource> remembered(Planned seen, int index) {
        return lookups.latest(key(seen, Stage.ORDER)).map(all -> all.get(index).resource());
    }

    /** Names the first resource that needs a person, or else the first that is waited for. */
    private Outcome waiting(Planned seen, Stage stage, String what) {
        Optional<RecoveryResult> first = lookups.latest(key(seen, stage)).stream()
                .flatMap(List::stream)
                .filter(it -> it.evidence().isEmpty())
                .min(Comparator.comparing(it -> !it.needsPerson()));
        String why = what + ": "
                + first.map(it -> it.resource().address() + ": " + it.message()).orElse("looking up recovery points");
        return first.filter(RecoveryResult::needsPerson).isPresent()
                ? Outcome.stalled(WaitReason.RECOVERY_POINT, why)
                : Outcome.waits(WaitReason.RECOVERY_POINT, why, clock.instant().plus(POLL));
    }

    @Override
    public void report(Planned seen, ChangeStatus status) {
        int round = seen.round();
        List<RecoveryEvidence> recorded = recorded(seen);
        if (!recorded.isEmpty()) {
            status.recoveryPoints = lookups.latest(key(seen, Stage.RELEASE))
                    .map(all -> listed(all.stream().map(it -> it.status(round))))
                    .orElseGet(() -> listed(recorded.stream().map(it -> RecoveryResult.status(round, it))));
        } else if (seen instanceof Rendered rendered
                && rendered.snapshot().phase() == FlowPhase.AWAITING_APPROVAL
                && rendered.snapshot().preview() instanceof PreviewCheck.Same) {
            status.recoveryPoints = inReview(rendered)
                    .map(all -> listed(all.stream().map(it -> it.status(round))))
                    .orElse(null);
        }
    }

    /** Looks without taking anything, so that approvers see which recovery points exist. */
    private Optional<List<RecoveryResult>> inReview(Rendered seen) {
        RecoveryNeeds needs = needs(seen);
        if (needs.resources().isEmpty()) {
            return Optional.empty();
        }
        return lookups.within(key(seen, Stage.ORDER), REVIEW_POLL).or(() -> {
            RecoveryPointSearch search = search(seen);
            refresh(seen, Stage.REVIEW, REVIEW_POLL, () -> search.find(needs, false));
            return lookups.latest(key(seen, Stage.REVIEW));
        });
    }

    private static List<RecoveryPointStatus> listed(Stream<RecoveryPointStatus> all) {
        return all.limit(MAX_REPORTED).toList();
    }

    private void refresh(Planned seen, Stage stage, Duration interval, Supplier<List<RecoveryResult>> lookup) {
        InfrastructureChange change = PrunedItemStore.of(seen.change());
        lookups.refresh(key(seen, stage), interval, lookup, () -> wake.accept(change));
    }

    private RecoveryPointSearch search(Planned seen) {
        return new RecoveryPointSearch(lookups, spec(seen).orElseThrow(), round(seen), clock);
    }

    private static RecoveryNeeds needs(Rendered seen) {
        return seen.preview().derived().recovery();
    }

    private static List<RecoveryEvidence> recorded(Planned seen) {
        ChangeContext context = seen.context();
        return context.history()
                .order(context.uid(), seen.round(), seen.planDigest())
                .flatMap(order -> context.history().approval(new PlanApproved.Place(context.stack(), order)))
                .map(PlanApproved::recovery)
                .orElse(List.of());
    }

    private static Optional<RecoveryPointsSpec> spec(Planned seen) {
        return Optional.ofNullable(seen.context().settings().stack().getSpec().recoveryPoints);
    }

    private static Duration maxAge(Planned seen) {
        return Duration.ofHours(spec(seen).orElseThrow().maxAgeHours);
    }

    private static String round(Planned seen) {
        return seen.change().getMetadata().getUid() + "/" + seen.round();
    }

    private static String key(Planned seen, Stage stage) {
        return round(seen) + "/" + stage + "/" + seen.plan().getSpec().digest;
    }
}
