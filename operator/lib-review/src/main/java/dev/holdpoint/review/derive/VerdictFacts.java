package dev.holdpoint.review.derive;

import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.scan.QuietChange;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.StackSource;
import dev.holdpoint.core.verdict.Intent;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.ChangeBackground;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.StateFacts;
import dev.holdpoint.core.verdict.input.TracedSources;
import dev.holdpoint.review.redaction.Redactor;
import dev.holdpoint.review.scan.ConfigurationParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one way from facts to a verdict, for the operator's roles and for {@code check}. A caller must state each fact that it lacks.
 *
 * @param file empty if only the plan's JSON is available
 * @param sources empty without the configuration's files
 * @param intent empty without a change
 */
public record VerdictFacts(
        Plan plan,
        Optional<PlanContents> file,
        StateFacts state,
        Optional<Sources> sources,
        Optional<Intent> intent,
        ChangeBackground background) {

    /**
     * The configuration, and what the scan has read from it.
     *
     * @param baseTree before the change
     * @param quiet empty if the two trees were not compared
     */
    public record Sources(
            StackSpec stack,
            Tree tree,
            Optional<Tree> baseTree,
            StackSource source,
            Optional<List<QuietChange>> quiet,
            List<ScanFinding> scan) {}

    /**
     * @param seen what the rules have judged
     * @param raw not redacted
     * @param shown the same input, in which the values that derive from secrets are marked
     */
    public record Judged(CheckInput seen, Verdict raw, CheckInput shown) {}

    public Judged judge(EffectivePolicy terms, List<PolicySpec> policies, CustomRules custom) {
        Plan placed = sources.map(it -> ProviderAccounts.add(plan, it.tree(), it.stack()))
                .orElse(plan);
        CheckInput seen = CheckInput.of(placed, terms, this::appliedFiles)
                .with(background)
                .on(state, Optional.empty())
                .declaring(intent);
        if (file.isPresent()) {
            seen = seen.from(file.get(), Optional.empty());
        }
        if (sources.isPresent()) {
            seen = seen.written(sources.get().source()).scanned(sources.get().scan());
            seen = sources.get().quiet().map(seen::after).orElse(seen);
        }
        CheckInput ruled = seen.ruled(custom.judge(policies, seen));
        CheckInput shown = sources.map(
                        it -> new DerivedSecrets(placed, it.stack(), it.tree(), it.baseTree()).mask(ruled))
                .orElse(ruled);
        CheckInput whole = ruled.with(traced(shown));
        return new Judged(whole, Checks.judge(whole), shown.with(whole.traced()));
    }

    private TracedSources traced(CheckInput shown) {
        return new TracedSources(
                sources.flatMap(given -> given.baseTree()
                                .map(tree -> new LazyFact<>(() -> ConfigurationParser.resources(tree, given.stack()))))
                        .map(it -> it::get),
                shown.classified().stream()
                        .map(ClassifiedChange::action)
                        .collect(Collectors.groupingBy(PlannedAction::address)),
                Redactor.of(shown.terms().catalog(), Plan.nothing(), Set.of(), Set.of())::masked);
    }

    /** The verdict on a plan that cannot be read. The state's secrets still mask the requester's words. */
    static Judged withoutPlan(
            EffectivePolicy terms,
            StateFacts state,
            List<ScanFinding> scan,
            Set<String> secrets,
            Function<CheckInput, Verdict> judge) {
        CheckInput seen = CheckInput.of(BundleEvidence.masking(Plan.nothing(), secrets), terms)
                .scanned(scan)
                .on(state, Optional.empty());
        return new Judged(seen, judge.apply(seen), seen);
    }

    private Stream<String> appliedFiles() {
        return sources.flatMap(Sources::baseTree).stream()
                .flatMap(tree -> tree.files().entrySet().stream())
                .filter(it -> it.getKey().text().matches(".*\\.(json|ya?ml|template)"))
                .map(it -> new String(it.getValue(), StandardCharsets.UTF_8));
    }
}
