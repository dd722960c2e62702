package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StagingState;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.StagingSkip;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.flow.StagingGate;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.StackApply;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.branch.StagingInputs;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.Soak;
import dev.holdpoint.settings.StagingSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How one round stands with its staging stack, read from the ledger and Git.
 *
 * @param comparison or why the settings allow none
 * @param skips the valid tags to skip staging, by signer
 * @param ignoredSkips why the other tags do not count
 */
record StagingCheck(Parsed<Comparison> comparison, SortedMap<String, SignedTag> skips, List<String> ignoredSkips) {

    /** @param applies of the staging stack, oldest first */
    record Comparison(StagingInputs inputs, List<StackApply> applies, StagingGate gate) {}

    static StagingCheck of(Rendered seen, ChangeLookup changes, Instant now) {
        ChangeContext context = seen.context();
        VoteContext poll = seen.votes().poll();
        StagingSkip rule = new StagingSkip(poll, context.settings().roster());
        SortedMap<String, SignedTag> skips = new TreeMap<>();
        List<String> ignored = new ArrayList<>();
        for (SignedTag tag : context.repository().tags(context.refs(), StagingSkip.ref(poll.template()))) {
            switch (rule.verify(tag, now)) {
                case Parsed.Ok<String>(var person) -> skips.put(person, tag);
                case Parsed.Bad<String>(var reason) -> ignored.add(reason);
            }
        }
        return new StagingCheck(compare(seen, changes, now), skips, ignored);
    }

    private static Parsed<Comparison> compare(Rendered seen, ChangeLookup changes, Instant now) {
        ChangeContext context = seen.context();
        StackSpec stack = context.settings().stack().getSpec();
        List<Proven> ledger = context.history().proven();
        Optional<String> problem = new StagingSettings(ledger).problem(context.stack(), stack);
        if (problem.isPresent()) {
            return new Parsed.Bad<>(problem.get());
        }
        StagingInputs inputs = StagingInputs.of(context, seen.standing(), seen.plan(), ledger);
        List<StackApply> applies = new ArrayList<>(StackApply.of(ledger, stack.staging.stack));
        applies.replaceAll(it -> it.notBefore(context.history().continuedAt()));
        int unbroken =
                StackApply.unbroken(context.history(), stack.staging.stack).size();
        if (!applies.isEmpty()
                && awaitsMerge(applies.getLast(), context.lookups().changes(changes))) {
            applies.add(applies.removeLast().unmerged());
        }
        return new Parsed.Ok<>(new Comparison(
                inputs,
                applies,
                StagingGate.judge(
                        inputs.shared(),
                        applies.subList(applies.size() - unbroken, applies.size()),
                        apply -> StagingInputs.appliedBy(context.repository(), apply),
                        Soak.of(stack),
                        now)));
    }

    /**
     * The ledger records an apply after its merge, and one pull request merges after all its applies. Until then the phase
     * must tell. Only the order's apply pod can write Applied, and the ledger's entry will be made from the same phase.
     */
    private static boolean awaitsMerge(StackApply apply, ChangeLookup changes) {
        var subject = apply.approved().template().subject();
        return apply.result() == StackApply.Result.RUNNING
                && changes.find(subject.namespace(), subject.name())
                        .filter(change -> change.getMetadata().getUid().equals(subject.uid()))
                        .map(change -> change.getStatus())
                        .filter(status -> isApplied(status, apply))
                        .isPresent();
    }

    private static boolean isApplied(ChangeStatus status, StackApply apply) {
        return status.phase == Phase.Applied
                && status.approval != null
                && status.approval.order == apply.approved().place().order();
    }

    Optional<StagingGate> gate() {
        return comparison.ok().map(Comparison::gate);
    }

    /** A skip counts only where the plan would have to wait. */
    StagingState state() {
        StagingState state = gate().map(gate -> switch (gate) {
                    case StagingGate.NotNeeded none -> StagingState.NotNeeded;
                    case StagingGate.Passed passed -> StagingState.Passed;
                    case StagingGate.Soaking soaking -> StagingState.Soaking;
                    case StagingGate.Waiting waiting -> StagingState.Waiting;
                })
                .orElse(StagingState.Invalid);
        boolean open = state == StagingState.NotNeeded || state == StagingState.Passed;
        return !open && skips.size() >= StagingSkip.PEOPLE ? StagingState.Skipped : state;
    }
}
