package dev.holdpoint.reconcile.state;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.dataloss.CloudIndex;
import dev.holdpoint.core.verdict.dataloss.CloudResource;
import dev.holdpoint.core.verdict.dataloss.CloudTarget;
import dev.holdpoint.core.verdict.dataloss.OutwardHarm;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.review.derive.ImportDerivation;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RestoreFindings;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds imports of resources that another stack manages, and harms to resources that another stack guards.
 * Two stacks with one resource undo each other's work, and either
 * can destroy it. Other stacks change during a review, so this check cannot be part of the reproducible review text.
 */
public final class HeldElsewhere {
    private static final String RULE = "adopts";

    /** By stack, so that each version of a state is read once while there is memory for it. */
    private final Map<String, SoftReference<Indexed>> states = new ConcurrentHashMap<>();

    private record Indexed(String digest, Optional<CloudIndex> resources) {}

    /** The part of a plan that is compared with other stacks. */
    public record PlanReach(Map<String, ResourceIdentity> imported, List<OutwardHarm> harms) {
        public static PlanReach of(Preview preview) {
            return new PlanReach(preview.derived().imported(), preview.derived().outward());
        }
    }

    /** Whether any plan could meet an objection: another stack has a state, and has guards or the plan imports. */
    public boolean mayObject(ChangeContext context, boolean imports) {
        return context.lookups().stateStore().all().stream()
                .filter(other -> new StateView(other).current().isPresent())
                .map(other -> other.getSpec().stack)
                .anyMatch(stack -> !stack.equals(context.stack())
                        && (imports
                                || !context.lookups().settings().guards(stack).isEmpty()));
    }

    /** The objections that no approval resolves. */
    public List<Objection> of(ChangeContext context, Preview preview) {
        return of(context, PlanReach.of(preview), stack -> true);
    }

    /**
     * One objection for each such resource. Reads nothing for a plan that imports and harms nothing.
     *
     * @param approvedFor whether an approver of this stack has approved the plan, which settles an uncertain match
     * @throws Stalled when another stack's state cannot be read, since it may contain the resource
     */
    public List<Objection> of(ChangeContext context, PlanReach reach, Predicate<String> approvedFor) {
        if (reach.imported().isEmpty() && reach.harms().isEmpty()) {
            return List.of();
        }
        Optional<String> lineage = StateImports.source(context)
                .flatMap(upload -> StateHead.read(context.lookups().stateStore().uploaded(context.stack(), upload)))
                .map(StateHead::lineage);
        List<Objection> found = new ArrayList<>();
        for (StackState other : context.lookups().stateStore().all()) {
            String stack = other.getSpec().stack;
            new StateView(other)
                    .current()
                    .filter(any -> !stack.equals(context.stack()))
                    .ifPresent(version -> index(context, stack, version, reach).ifPresent(theirs -> {
                        List<Objection> imports =
                                imports(context, stack, theirs, reach, lineage.equals(Optional.of(version.lineage)));
                        found.addAll(
                                imports.isEmpty()
                                        ? conflicts(context, other, theirs, reach)
                                                .filter(it -> it.isSure() || !approvedFor.test(stack))
                                                .map(it -> it.objection(context))
                                                .toList()
                                        : imports);
                    }));
        }
        return found;
    }

    /** Empty if the state is unreadable and cannot matter. */
    private Optional<CloudIndex> index(ChangeContext context, String stack, StateVersion version, PlanReach reach) {
        try {
            Indexed known = Optional.ofNullable(states.get(stack))
                    .map(SoftReference::get)
                    .filter(it -> it.digest().equals(version.digest))
                    .orElseGet(() -> new Indexed(
                            version.digest,
                            context.lookups()
                                    .rounds()
                                    .resources(context.lookups().stateStore().bytes(version))));
            states.put(stack, new SoftReference<>(known));
            return Optional.of(
                    known.resources()
                            .orElseThrow(
                                    () -> new Stalled(
                                            "the state of the stack " + stack
                                                    + " cannot be read, so it is unknown whether that stack manages the resources that this plan imports or harms; repair that state")));
        } catch (Stalled e) {
            if (reach.imported().isEmpty()
                    && context.lookups().settings().guards(stack).isEmpty()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** @param copy whether the upload is a copy of the other state. Only then does an id alone count, which two accounts may both give out */
    private List<Objection> imports(
            ChangeContext context, String stack, CloudIndex theirs, PlanReach reach, boolean copy) {
        Catalog catalog = context.lookups().rounds().catalog(List.of());
        return reach.imported().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(one -> {
                    CloudTarget target =
                            new CloudTarget.Same(CloudResource.identified(catalog, one.getKey(), one.getValue()));
                    // Instance keys may be secret.
                    return theirs.find(target)
                            .filter(it -> !it.isInTemplate())
                            .filter(it -> copy || target.match(it) == CloudTarget.Match.YES)
                            .limit(1)
                            .map(it ->
                                    objection(context.change(), one.getKey(), stack, Address.configured(it.address())));
                })
                .toList();
    }

    private Stream<GuardConflict> conflicts(
            ChangeContext context, StackState other, CloudIndex theirs, PlanReach reach) {
        Map<CloudResource, List<OutwardHarm>> harmed = new TreeMap<>(Comparator.comparing(CloudResource::address));
        reach.harms()
                .forEach(harm -> theirs.find(harm.target())
                        .forEach(it -> harmed.computeIfAbsent(it, any -> new ArrayList<>())
                                .add(harm)));
        return harmed.isEmpty()
                ? Stream.empty()
                : GuardingStack.read(context, other).stream()
                        .flatMap(owner -> harmed.entrySet().stream()
                                .flatMap(it -> owner
                                        .against(it.getKey(), it.getValue())
                                        .map(guard -> new GuardConflict(
                                                owner.name(), guard.name(), it.getKey(), it.getValue()))
                                        .stream()));
    }

    private static Objection objection(InfrastructureChange change, String address, String stack, String there) {
        return switch (ChangeOperation.of(change)) {
            case ChangeOperation.Apply() ->
                inImportBlock(ChangeOrigin.of(change).requested(), address, stack, there);
            case ChangeOperation.Import(var state) -> inUpload(Address.configured(address), stack, there);
            case ChangeOperation.Restore(var state, var from) ->
                new Objection(
                        RestoreFindings.RULE.name(),
                        Address.configured(address),
                        "the restore would track it again, and the stack " + stack + " manages it now, as " + there
                                + ".",
                        (from.takesIn()
                                        ? "Remove it from the outside state with `terraform state rm`"
                                        : "Restore a later version")
                                + ", or first remove the resource from " + stack + " with a `removed` block.");
        };
    }

    private static Objection inUpload(String address, String stack, String there) {
        return new Objection(
                ImportDerivation.RULE.name(),
                address,
                "the stack " + stack + " already manages this resource, as " + there + ".",
                "Check that this is the right state. If so, remove the resource from a copy of it with `tofu state rm`, or"
                        + " from " + stack + " with a `removed` block, and import again.");
    }

    private static Objection inImportBlock(Requested requested, String address, String stack, String place) {
        return new Objection(
                RULE,
                address,
                "it is imported, and the stack " + stack + " has it already, as " + place + ".",
                "Let that stack forget it first, by a `removed` block with `destroy = false` in place of " + place
                        + "; when that is applied, " + requested.planAgain() + ".");
    }
}
