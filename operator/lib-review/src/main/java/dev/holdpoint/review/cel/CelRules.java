package dev.holdpoint.review.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.extensions.CelExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import dev.cel.runtime.PartialVars;
import dev.holdpoint.api.OwnRule;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.RuleOutcome;
import dev.holdpoint.api.TierName;
import dev.holdpoint.core.verdict.CustomFinding;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.review.derive.CustomRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates custom rules in the Common Expression Language, with the macros, optional values and string functions that
 * Kubernetes has. A value known only after apply could be anything, so a rule that depends on one counts as true, and
 * so does a rule that fails.
 */
public final class CelRules implements CustomRules {
    /** A thing has thousands of members at most; without a bound, loops in loops never end. */
    private static final int MOST_STEPS = 100_000;

    /** What expressions are compiled with. Made when the first policy has a rule, for it takes a second. */
    private static final class Language {
        private static final CelOptions OPTIONS = CelOptions.current()
                .enableUnknownTracking(true)
                .enableHeterogeneousNumericComparisons(true)
                .comprehensionMaxIterations(MOST_STEPS)
                .build();
        private static final CelCompiler COMPILER = CelCompilerFactory.standardCelCompilerBuilder()
                .setOptions(OPTIONS)
                .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                .addLibraries(CelExtensions.optional(), CelExtensions.strings())
                .addVar(CelResource.RESOURCE, MapType.create(SimpleType.STRING, SimpleType.DYN))
                .addVar(CelResource.PRODUCTION, SimpleType.BOOL)
                .setResultType(SimpleType.BOOL)
                .build();
        private static final CelRuntime RUNTIME = CelRuntimeFactory.plannerRuntimeBuilder()
                .setOptions(OPTIONS)
                .addLibraries(CelExtensions.optional(), CelExtensions.strings())
                .build();
    }

    @Override
    public List<CustomFinding> judge(List<PolicySpec> policies, CheckInput seen) {
        List<CustomFinding> found = new ArrayList<>();
        for (PolicySpec policy : policies) {
            for (OwnRule rule : orEmpty(policy.rules)) {
                judge(rule, seen, found);
            }
        }
        return found;
    }

    @Override
    public Optional<String> problem(PolicySpec policy) {
        for (OwnRule rule : orEmpty(policy.rules)) {
            try {
                Language.RUNTIME.createProgram(compiled(rule));
            } catch (CelValidationException | CelEvaluationException e) {
                return Optional.of("its rule " + rule.name + " cannot be read: " + e.getMessage());
            }
        }
        return Optional.empty();
    }

    private static void judge(OwnRule rule, CheckInput seen, List<CustomFinding> into) {
        CelRuntime.Program program;
        try {
            program = Language.RUNTIME.createProgram(compiled(rule));
        } catch (CelValidationException | CelEvaluationException e) {
            into.add(new CustomFinding(
                    String.valueOf(rule.name),
                    "",
                    true,
                    Tier.HIGH,
                    "this rule cannot be read, so nobody knows what it is against.",
                    "Have the policy mended; `holdpoint settings sign` says where it is wrong."));
            return;
        }
        for (ClassifiedChange one : seen.classified()) {
            if (one.action().managed() && isAbout(rule, one.action().type())) {
                said(program, CelResource.of(one, seen.terms().production()))
                        .ifPresent(how -> into.add(new CustomFinding(
                                rule.name,
                                one.action().address(),
                                rule.outcome != RuleOutcome.Ask,
                                tier(rule.tier),
                                rule.message + how,
                                rule.remedy == null ? "" : rule.remedy)));
            }
        }
    }

    private static CelAbstractSyntaxTree compiled(OwnRule rule) throws CelValidationException {
        return Language.COMPILER.compile(String.valueOf(rule.when)).getAst();
    }

    private static boolean isAbout(OwnRule rule, String type) {
        return rule.types == null || rule.types.stream().anyMatch(pattern -> Guard.fits(pattern, type));
    }

    /** Empty when the rule is false; else what to add to its message. The evaluator's own words may hold values. */
    private static Optional<String> said(CelRuntime.Program program, CelResource resource) {
        try {
            Object value = program.eval(PartialVars.of(
                    name -> Optional.ofNullable(resource.variables().get(name)), resource.unknown()));
            return value instanceof Boolean known
                    ? known ? Optional.of("") : Optional.empty()
                    : Optional.of(" (It depends on what is known only after apply, so it counts as true.)");
        } catch (CelEvaluationException e) {
            return Optional.of(
                    " (The rule fails on this resource, so it counts as true: test an attribute with `has(…)` before you read it.)");
        }
    }

    private static Tier tier(TierName name) {
        if (name == null) {
            return Tier.NORMAL;
        }
        return switch (name) {
            case None, Low -> Tier.LOW;
            case Normal -> Tier.NORMAL;
            case High -> Tier.HIGH;
            case Critical -> Tier.CRITICAL;
        };
    }

    private static <T> List<T> orEmpty(List<T> list) {
        return list == null ? List.of() : list;
    }
}
