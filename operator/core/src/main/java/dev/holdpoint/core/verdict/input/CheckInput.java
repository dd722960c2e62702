package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.change.PlanScope;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.PriorState;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.DeclaredResource;
import dev.holdpoint.core.scan.QuietChange;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.StackSource;
import dev.holdpoint.core.verdict.CustomFinding;
import dev.holdpoint.core.verdict.Intent;
import dev.holdpoint.core.verdict.catalog.Traits;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The complete input of the verdict's checks.
 *
 * @param plan the plan to judge
 * @param classified the plan's effective actions with their catalog facts, in plan order, and those predicted from templates
 * @param terms the settings in force
 * @param registered the stack's stored state
 * @param contents the rest of the plan file; empty if only the JSON is available
 * @param source the configuration in Git; empty if no tree is available
 * @param quiet effects of the edits that no plan shows; empty unless both the old and the new configuration are
 *     available
 * @param madeOn the prior state according to the plan file; empty if only the JSON is available
 * @param intent the effects that the requester declared; empty if there is no change to compare with
 * @param scan what the static scan found in the tree
 * @param own the findings of custom rules
 * @param made the plan's resources, indexed by address and name
 */
public record CheckInput(
        Plan plan,
        List<ClassifiedChange> classified,
        EffectivePolicy terms,
        StateFacts registered,
        Optional<PlanContents> contents,
        Optional<StackSource> source,
        Optional<List<QuietChange>> quiet,
        Optional<PriorState> madeOn,
        Optional<Intent> intent,
        List<ScanFinding> scan,
        List<CustomFinding> own,
        ResourceIndex made,
        ChangeBackground background,
        TracedSources traced) {
    public CheckInput {
        classified = List.copyOf(classified);
        scan = List.copyOf(scan);
        own = List.copyOf(own);
    }

    /** A case of a plan under terms, with nothing else known yet. */
    public static CheckInput of(Plan plan, EffectivePolicy terms) {
        return of(plan, terms, Stream::empty);
    }

    /** @param applied the files of the configuration that was last applied */
    public static CheckInput of(Plan plan, EffectivePolicy terms, Supplier<Stream<String>> applied) {
        List<ClassifiedChange> classified = Classification.of(plan, terms, applied);
        return new CheckInput(
                plan,
                classified,
                terms,
                new StateFacts.Unproven(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                new ResourceIndex(plan, classified),
                ChangeBackground.NONE,
                TracedSources.NONE);
    }

    /** With the state under custody, and what the plan file says of its own. */
    public CheckInput on(StateFacts state, Optional<PriorState> start) {
        return copy(it -> {
            it.registered = state;
            it.madeOn = start;
        });
    }

    /** With what the plan file holds, and what Git has for it. */
    public CheckInput from(PlanContents file, Optional<StackSource> tree) {
        return copy(it -> {
            it.contents = Optional.of(file);
            it.source = tree;
            it.madeOn = Optional.of(file.madeOn());
        });
    }

    /** With what Git has for it, where no plan file is at hand. */
    public CheckInput written(StackSource tree) {
        return copy(it -> it.source = Optional.of(tree));
    }

    /** With what changed in the configuration and shows in no plan. */
    public CheckInput after(List<QuietChange> changes) {
        return copy(it -> it.quiet = Optional.of(changes));
    }

    public CheckInput with(ChangeBackground facts) {
        return copy(it -> it.background = facts);
    }

    public CheckInput with(TracedSources sources) {
        return copy(it -> it.traced = sources);
    }

    /** The same with more values marked as sensitive, for display. */
    public CheckInput showing(Plan masked, List<ClassifiedChange> changes) {
        return copy(it -> {
            it.plan = masked;
            it.classified = changes;
        });
    }

    /** The plan with the actions predicted from templates: for counts and display, never for comparison with a state or plan file. */
    public Plan predicted() {
        return Classification.withPredictions(plan, classified);
    }

    /** Whether the change requests a plan that only updates the state. */
    public boolean onlyRefreshes() {
        return background.scope().refresh() == PlanScope.Refresh.ONLY;
    }

    /** With what was declared. */
    public CheckInput declaring(Optional<Intent> declared) {
        return copy(it -> it.intent = declared);
    }

    /** With what the static scan found. */
    public CheckInput scanned(List<ScanFinding> found) {
        return copy(it -> it.scan = found);
    }

    /** With what the rules of your own policies found. */
    public CheckInput ruled(List<CustomFinding> found) {
        return copy(it -> it.own = found);
    }

    /** Strings that the registered state marks as sensitive. */
    public Set<String> secrets() {
        return registered instanceof StateFacts.At(var state, var established) ? state.secrets() : Set.of();
    }

    /** Addresses whose instance keys may be shown: of the registered state, or of the plan's own where none is at hand. */
    public Set<String> known() {
        return switch (registered) {
            case StateFacts.At(var state, var established) -> state.managed();
            case StateFacts.None none -> Set.of();
            case StateFacts.Unproven u -> plan.prior();
        };
    }

    /** What an action leaves behind by somebody's choice; see {@link Plan#chosen}. */
    public Value chosen(ClassifiedChange one) {
        Traits traits = one.facts().traits();
        Effect effect = one.action().effect();
        Set<String> usual = effect == Effect.CREATE || effect.isReplace() ? traits.written() : traits.blocks();
        ComputedValues computed = new ComputedValues(this, one);
        return computed.withoutNested(plan.chosen(
                one.action(),
                written(one.action())
                        .map(DeclaredResource::set)
                        .filter(set -> !set.isEmpty())
                        .orElse(usual),
                computed.unset()));
    }

    /** Whether the path is in an attribute that the configuration does not set, and that the provider computes during the apply. */
    public boolean isComputed(ClassifiedChange one, String path) {
        String attribute = path.split("\\.", 2)[0];
        return one.action().after().bare().at(attribute).getFirst() instanceof Value.Unknown
                ? chosen(one).at(attribute).getFirst().isEmpty()
                : new ComputedValues(this, one).isInNested(path);
    }

    /** What stands written for a thing; empty when no tree is at hand. */
    public Optional<DeclaredResource> written(PlannedAction action) {
        return source.map(
                tree -> tree.resources().getOrDefault(Address.configured(action.address()), DeclaredResource.NOWHERE));
    }

    /** Managed things that are there afterwards, new or in another form. */
    public List<ClassifiedChange> arriving() {
        return classified.stream()
                .filter(one -> one.action().managed() && !one.action().after().isEmpty())
                .toList();
    }

    /**
     * Until when the platform gives up what this plan takes away; empty where it does not. What a plan leaves out, or only
     * forgets, lives on with nobody to watch it: that is not the end that was meant.
     */
    public Optional<LocalDate> disposable() {
        return terms.disposable()
                .filter(day -> !terms.production())
                .filter(day -> !made.forgets())
                .filter(day -> !isPartial());
    }

    /** The same for one resource. Imported data is never disposable, which a check without a ledger cannot see. */
    public Optional<LocalDate> disposable(ClassifiedChange one) {
        boolean hasLedger = background.change().isPresent()
                || background.orders().imported().isPresent();
        return disposable().filter(day -> !hasLedger || !background.orders().mayHaveImported(one.action()));
    }

    /** Whether the plan leaves something of the configuration out. */
    public boolean isPartial() {
        return onlyRefreshes()
                || contents.filter(PlanContents::targeted).isPresent()
                || plan.health().complete() == Plan.Said.NO
                || plan.health().deferred()
                || (plan.health().complete() == Plan.Said.NOTHING && !made.isWhole());
    }

    /** Things that are gone afterwards. */
    public List<ClassifiedChange> lost() {
        return classified.stream().filter(ClassifiedChange::lost).toList();
    }

    private CheckInput copy(Consumer<Copy> edit) {
        Copy it = new Copy();
        edit.accept(it);
        return new CheckInput(
                it.plan,
                it.classified,
                terms,
                it.registered,
                it.contents,
                it.source,
                it.quiet,
                it.madeOn,
                it.intent,
                it.scan,
                it.own,
                made,
                it.background,
                it.traced);
    }

    /** The components that a copy may replace. */
    private final class Copy {
        Plan plan = plan();
        List<ClassifiedChange> classified = classified();
        StateFacts registered = registered();
        Optional<PlanContents> contents = contents();
        Optional<StackSource> source = source();
        Optional<List<QuietChange>> quiet = quiet();
        Optional<PriorState> madeOn = madeOn();
        Optional<Intent> intent = intent();
        List<ScanFinding> scan = scan();
        List<CustomFinding> own = own();
        ChangeBackground background = background();
        TracedSources traced = traced();
    }
}
