package dev.holdpoint.review.derive;

import dev.holdpoint.api.Counts;
import dev.holdpoint.api.DriftCause;
import dev.holdpoint.api.DriftReport;
import dev.holdpoint.api.DriftedResource;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.StateReading;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.review.redaction.Redactor;
import dev.holdpoint.review.redaction.SecretParts;
import dev.holdpoint.review.text.Sentences;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Finds drift in a plan of the configuration last applied. A resource has drifted if an apply would change it. A difference that the
 * plan accepts, such as one under {@code ignore_changes} or in a computed attribute, is not drift.
 *
 * @param planJson the rendered plan
 * @param state the state that it was made from
 * @param secrets values to redact besides those that the plan and the state mark
 * @param tree the configuration that was planned
 */
public record PlanDrift(byte[] planJson, Optional<byte[]> state, Set<String> secrets, StackSpec stack, Tree tree) {
    /** The files of this provider's resources are missing in every new pod. */
    private static final String OF_ONE_MACHINE = "local_";

    /** Sets the report's resources and counts. */
    DriftReport report(Formats formats, Catalog catalog) {
        Plan plan = plan(formats);
        Map<String, DriftCause> causes = new HashMap<>();
        plan.drift().stream()
                .filter(found -> found.effect() == Effect.DELETE || found.effect() == Effect.UPDATE)
                .forEach(found -> causes.put(
                        found.address(),
                        found.effect() == Effect.DELETE ? DriftCause.DeletedOutside : DriftCause.ChangedOutside));
        List<String> ignored = Objects.requireNonNullElse(stack.drift.ignore, List.of());
        List<PlannedAction> differing = plan.effective().stream()
                .filter(PlannedAction::managed)
                .filter(action ->
                        action.effect() != Effect.CREATE || !action.type().startsWith(OF_ONE_MACHINE))
                .filter(action -> ignored.stream().noneMatch(pattern -> Guard.fitsAddress(pattern, action.address())))
                .sorted(Comparator.comparing((PlannedAction action) -> !causes.containsKey(action.address()))
                        .thenComparing(PlannedAction::address))
                .toList();
        Redactor redactor = redactor(formats, catalog, plan);
        DriftReport report = new DriftReport();
        report.total = differing.size();
        report.counts = counts(differing);
        report.resources = differing.stream()
                .limit(DriftReport.MAX_LISTED)
                .map(action -> {
                    DriftedResource resource = new DriftedResource();
                    resource.address = Excerpt.marked(
                            Sentences.visible(redactor.address(action.address())), DriftedResource.LONGEST_ADDRESS);
                    resource.cause = causes.getOrDefault(action.address(), DriftCause.Other);
                    resource.action = action.effect().word();
                    return resource;
                })
                .toList();
        return report;
    }

    private Plan plan(Formats formats) {
        return switch (formats.plan(planJson)) {
            case PlanReading.Unreadable(var where, var why) ->
                throw new Stalled("the plan cannot be read: " + why + "; check the engine's version");
            case PlanReading.Sound(var plan) -> {
                Plan.Health health = plan.health();
                if (health.errored() == Plan.Said.YES || health.complete() == Plan.Said.NO || health.deferred()) {
                    throw new Stalled("the plan is incomplete, so it may lack drifted resources");
                }
                yield plan;
            }
        };
    }

    private Redactor redactor(Formats formats, Catalog catalog, Plan plan) {
        Set<String> masked = new HashSet<>(SecretParts.ofGiven(secrets));
        Set<String> registered = new HashSet<>();
        if (state.isPresent()) {
            if (!(formats.state(state.get()) instanceof StateReading.Sound(var read))) {
                throw new Stalled("the stack's state cannot be read, so the plan cannot be redacted");
            }
            masked.addAll(read.secrets());
            registered.addAll(read.managed());
        }
        return Redactor.of(
                catalog, new DerivedSecrets(plan, stack, tree, Optional.empty()).maskedPlan(), masked, registered);
    }

    private static Counts counts(List<PlannedAction> actions) {
        Counts counts = new Counts();
        counts.create = count(actions, Effect.CREATE);
        counts.update = count(actions, Effect.UPDATE);
        counts.replace = count(actions, Effect.REPLACE_CREATE_FIRST) + count(actions, Effect.REPLACE_DESTROY_FIRST);
        counts.delete = count(actions, Effect.DELETE) + count(actions, Effect.DEPOSED_DELETE);
        counts.forget = count(actions, Effect.FORGET);
        return counts;
    }

    private static int count(List<PlannedAction> actions, Effect effect) {
        return (int)
                actions.stream().filter(action -> action.effect() == effect).count();
    }
}
