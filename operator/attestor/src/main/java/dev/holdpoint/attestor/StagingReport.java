package dev.holdpoint.attestor;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StagingState;
import dev.holdpoint.api.StagingStatus;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.flow.StagingGate;
import dev.holdpoint.core.ledger.InputVersion;
import dev.holdpoint.core.ledger.StackApply;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.branch.StagingRemarks;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.derive.Soak;
import dev.holdpoint.review.text.PlanDestroys;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Words a {@link StagingCheck} for the status, and compares the plan's destroys with staging's. */
record StagingReport(Rendered seen, StagingCheck check) {

    private static final int MAX_ITEMS = 50;
    private static final int MAX_SKIPS = 15;
    private static final int MAX_ITEM = 500;
    private static final int MAX_MESSAGE = 1000;

    private ChangeContext context() {
        return seen.context();
    }

    private StackSpec stack() {
        return context().settings().stack().getSpec();
    }

    /** Without a full stop, and in lower case like every status message. */
    String message() {
        if (check.state() == StagingState.Skipped) {
            return "signed by " + String.join(", ", check.skips().keySet()) + ": this plan does not wait for the stack "
                    + stack().staging.stack;
        }
        return switch (check.comparison()) {
            case Parsed.Bad<StagingCheck.Comparison>(var problem) -> problem;
            case Parsed.Ok<StagingCheck.Comparison>(var comparison) -> message(comparison.gate());
        };
    }

    private String message(StagingGate gate) {
        String staging = "the stack " + stack().staging.stack;
        return switch (gate) {
            case StagingGate.NotNeeded none -> "this plan changes no input that " + staging + " uses";
            case StagingGate.Passed(var apply) -> staging + applied(apply);
            case StagingGate.Soaking(var apply, var until) ->
                staging + applied(apply) + "; the soak of " + stack().staging.soak
                        + until.map(end -> " ends at " + end).orElse(" starts when that change is merged");
            case StagingGate.Waiting(var last, var missing) ->
                staging
                        + last.map(apply -> waiting(apply, missing))
                                .orElseGet(() -> " has not applied " + StagingRemarks.names(missing));
        };
    }

    private static String applied(StackApply apply) {
        return " applied the shared inputs at " + apply.time() + ", in the change " + apply.change();
    }

    private static String waiting(StackApply last, List<InputVersion> missing) {
        if (!missing.isEmpty()) {
            return " has not applied this content of " + StagingRemarks.names(missing)
                    + "; its last apply is the change " + last.change();
        }
        if (last.approved().isPartial()) {
            return " applied only some targets, in the change " + last.change();
        }
        return last.result() == StackApply.Result.FAILED
                ? " failed to apply the shared inputs, in the change " + last.change()
                : " is applying the shared inputs, in the change " + last.change();
    }

    StagingStatus status(ChangeLookup changes) {
        StagingStatus status = new StagingStatus();
        status.round = seen.round();
        status.stack = stack().staging.stack;
        status.state = check.state();
        String message = message();
        status.message = Excerpt.marked(
                status.state == StagingState.Invalid
                        ? message + "."
                        : Character.toUpperCase(message.charAt(0)) + message.substring(1) + ".",
                MAX_MESSAGE);
        status.skippedBy = limited(List.copyOf(check.skips().keySet()), MAX_SKIPS);
        status.ignoredSkips = limited(check.ignoredSkips(), MAX_SKIPS);
        check.gate().flatMap(StagingGate::applied).ifPresent(apply -> {
            status.change = apply.change();
            status.appliedAt = apply.time().toString();
            if (stack().staging.soak != null && apply.result() == StackApply.Result.APPLIED) {
                status.soakEnds = apply.time().plus(Soak.of(stack())).toString();
            }
        });
        check.comparison().ok().ifPresent(comparison -> {
            status.untested = limited(
                    comparison.inputs().own().stream().map(InputVersion::label).toList(), MAX_ITEMS);
            Set<String> inStaging = destroyed(comparison);
            if (comparison.gate().applied().isEmpty()) {
                sibling(changes)
                        .ifPresent(change -> planned(change).ifPresent(destroys -> {
                            inStaging.addAll(destroys);
                            status.comparedWith = ChangeIds.of(change).toString();
                        }));
            }
            status.extraDestroys = limited(
                    destroys(seen).stream()
                            .filter(it -> !inStaging.contains(it))
                            .toList(),
                    MAX_ITEMS);
        });
        return status;
    }

    static List<String> destroys(Rendered seen) {
        return PlanDestroys.in(seen.preview().derived().planJson()).orThrow();
    }

    /** Staging may have reached the shared inputs in several applies since this stack's last one. */
    private static Set<String> destroyed(StagingCheck.Comparison comparison) {
        Set<String> destroys = new HashSet<>();
        comparison.gate().applied().ifPresent(passed -> {
            long since = Math.min(
                    passed.entry(),
                    comparison.inputs().baseline().map(StackApply::entry).orElse(0L));
            comparison.applies().stream()
                    .filter(apply -> apply.succeeded() && apply.entry() >= since && apply.entry() <= passed.entry())
                    .flatMap(apply -> apply.approved().staging().stream())
                    .forEach(staging -> destroys.addAll(staging.destroys()));
        });
        return destroys;
    }

    /** People approve both stacks of one pull request before either is applied. */
    private Optional<InfrastructureChange> sibling(ChangeLookup changes) {
        return ChangeGroup.of(seen.change(), context().lookups().changes(changes))
                .find(stack().staging.stack);
    }

    private Optional<List<String>> planned(InfrastructureChange change) {
        return Optional.ofNullable(change.getStatus())
                .map(status -> status.plan)
                .map(plan -> plan.head)
                .filter(head -> context().repository().contains(head, head))
                .flatMap(head ->
                        context().repository().file(head, ChangeIds.of(change).folder() + "plan.json"))
                .flatMap(json -> PlanDestroys.in(json).ok());
    }

    /** Null for none, so that the field is left out. */
    private static List<String> limited(List<String> all, int most) {
        Stream<String> rest = all.size() > most ? Stream.of("and " + (all.size() - most) + " more") : Stream.empty();
        return all.isEmpty()
                ? null
                : Stream.concat(all.stream().limit(most).map(it -> Excerpt.marked(it, MAX_ITEM)), rest)
                        .toList();
    }
}
