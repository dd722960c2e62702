package dev.holdpoint.reconcile.runs;

import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Redacts a run's messages before they are published. The run itself can redact only by patterns, because it is not
 * told which values are secret.
 */
public final class Scrubbed {
    private Scrubbed() {}

    /** The same, with every sentence scrubbed. */
    public static Delivery of(Delivery said, UnaryOperator<String> scrub) {
        return switch (said) {
            case Delivery.Rejected(var diagnostics) -> new Delivery.Rejected(of(diagnostics, scrub));
            case Delivery.Unplanned(var diagnostics) -> new Delivery.Unplanned(of(diagnostics, scrub));
            case Delivery.Failed failed -> new Delivery.Failed(scrub.apply(failed.why()));
            case Delivery.Stalled stalled -> new Delivery.Stalled(scrub.apply(stalled.why()));
            case Delivery.TimedOut timedOut -> timedOut;
            case Delivery.LogPart part -> throw new IllegalArgumentException("a log is never published");
            case Delivery.Checked checked -> checked;
            case Delivery.Plan plan -> plan;
            case Delivery.Rendered rendered -> rendered;
        };
    }

    private static List<Diagnostic> of(List<Diagnostic> said, UnaryOperator<String> scrub) {
        return said.stream()
                .map(one -> new Diagnostic(
                        one.severity(),
                        scrub.apply(one.summary()),
                        scrub.apply(one.file()),
                        one.line(),
                        one.detail().isEmpty() ? "" : scrub.apply(one.detail())))
                .toList();
    }

    /** The same, with every sentence scrubbed. */
    public static ApplyOutcome of(ApplyOutcome outcome, UnaryOperator<String> scrub) {
        return of(outcome, scrub, scrub);
    }

    /** @param addresses what is done about the addresses of resources that may exist unknown to the state */
    public static ApplyOutcome of(ApplyOutcome outcome, UnaryOperator<String> scrub, UnaryOperator<String> addresses) {
        return switch (outcome) {
            case ApplyOutcome.Applied applied -> applied;
            case ApplyOutcome.NothingDone nothing -> new ApplyOutcome.NothingDone(scrub.apply(nothing.why()));
            case ApplyOutcome.PartlyDone partly ->
                new ApplyOutcome.PartlyDone(
                        scrub.apply(partly.why()),
                        partly.serialBefore(),
                        partly.serialAfter(),
                        partly.orphans().stream().map(addresses).toList());
            case ApplyOutcome.Unknown unknown -> new ApplyOutcome.Unknown(scrub.apply(unknown.why()));
        };
    }
}
