package dev.holdpoint.attestor;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.attestor.AttestorObservation.Ordered;
import dev.holdpoint.core.flow.AttestFlow;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.flow.FlowDecision;
import dev.holdpoint.core.flow.PreviewCheck;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.review.derive.Preview;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Derives the preview of a numbered order again, for an attestor that has restarted since and lost the rendered plan. */
record OrderPreviews(Ports ports, AttestorDependencies parts) {

    private static final Duration POLL = Duration.ofSeconds(5);

    /**
     * Empty until the plan is rendered.
     *
     * @throws Stalled if the result is not the published review
     */
    Optional<Preview> find(Ordered seen) {
        ChangeContext context = seen.context();
        InfrastructurePlan plan = seen.plan();
        ChangeBranch.Standing standing = parts.branches().of(context).standing().orElseThrow(OrderPreviews::outdated);
        Optional<Preview> preview =
                parts.rounds().sources(context, standing, plan).map(parts.rounds()::preview);
        if (preview.isPresent()
                && !(parts.judge().compare(context, standing, plan, preview.get()) instanceof PreviewCheck.Same)) {
            throw outdated();
        }
        return preview;
    }

    private static Stalled outdated() {
        return new Stalled(
                "the apply pod is not released: its branch, state or settings have changed since the approval");
    }

    /** Starts a render run unless one is under way, and returns the reason to wait. */
    Outcome render(Ordered seen) {
        ChangeContext context = seen.context();
        Instant now = ports.clock().instant();
        FlowDecision<AttestStep> decision = AttestFlow.rendering(parts.reports()
                .undelivered(
                        ports.runs().find(RunKind.RENDER, RunRoles.ATTESTOR, context.uid(), seen.round()),
                        RunKind.RENDER,
                        context.settings().digest(),
                        now));
        if (decision.step() instanceof AttestStep.StartRender start) {
            ports.runs().start(AttestPerformer.render(start.attempt(), seen));
        }
        return decision.step() instanceof AttestStep.Alarm alarm
                ? Outcome.alarm(alarm.what())
                : Outcome.awaits(
                        WaitReason.ORDER,
                        decision.next(),
                        "approved; after a restart, " + decision.because(),
                        now.plus(POLL));
    }
}
