package dev.holdpoint.review.derive;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.CatalogAddition;
import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.DeclaredEffect;
import dev.holdpoint.api.DeclaredIntent;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.HoldsKind;
import dev.holdpoint.api.IntentKind;
import dev.holdpoint.api.MassDestroySpec;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.RecoveryPointsSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.api.StandingRuleSpec;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.Intent;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.CatalogAddend;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.check.AutoApprovalRule;
import dev.holdpoint.core.verdict.input.Edition;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.core.verdict.input.PlanIdentity;
import dev.holdpoint.core.verdict.input.RecoveryTerms;
import dev.holdpoint.ports.run.RunVariables;
import dev.holdpoint.review.scan.StackPermits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the settings' specs into the verdict's types. A missing value gets its strictest meaning. */
public final class EffectivePolicies {
    private EffectivePolicies() {}

    /**
     * The terms of a stack, to judge one plan by.
     *
     * @param stack empty: production, nothing permitted
     * @param guards by name
     */
    public static EffectivePolicy of(
            Optional<StackSpec> stack, List<PolicySpec> policies, Map<String, GuardSpec> guards, Catalog catalog) {
        Stage stage = stack.map(spec -> spec.stage).orElse(null);
        return new EffectivePolicy(
                        stage == null || stage == Stage.Production,
                        guards(guards),
                        massDestroy(policies),
                        permits(stack.map(StackPermits::of)),
                        catalog(catalog, policies).readingOnce())
                .withMaintenance(allowMaintenance(policies))
                .withEdition(edition(policies))
                .living(stack.map(spec -> orEmpty(spec.gate)).orElse(List.of()))
                .readBy(stack.map(spec -> orEmpty(spec.outputConsumers)).orElse(List.of()))
                .ignoringDrift(stack.map(spec -> spec.drift)
                        .map(drift -> orEmpty(drift.ignore))
                        .orElse(List.of()))
                .plannedAs(stack.map(spec -> spec.cloud)
                        .map(EffectivePolicies::planIdentity)
                        .orElse(PlanIdentity.UNKNOWN))
                .recovering(stack.map(spec -> spec.recoveryPoints).flatMap(EffectivePolicies::recovery));
    }

    /** The option loosens a policy, so it applies only if all of them have it. */
    public static boolean allowMaintenance(List<PolicySpec> policies) {
        return !policies.isEmpty()
                && policies.stream()
                        .allMatch(policy -> Objects.requireNonNullElse(
                                policy.maintenance, Edition.of(policy.edition).includes(Edition.SECOND)));
    }

    /** A stack has the lowest edition of its policies. */
    public static Edition edition(List<PolicySpec> policies) {
        return policies.stream()
                .map(policy -> Edition.of(policy.edition))
                .min(Comparator.naturalOrder())
                .orElse(Edition.FIRST);
    }

    private static PlanIdentity planIdentity(CloudSpec cloud) {
        Function<String, Stream<String>> values = name ->
                orEmpty(cloud.plan).stream().filter(it -> name.equals(it.name)).map(it -> it.value);
        return new PlanIdentity(
                Stream.concat(
                                values.apply("AWS_ROLE_ARN"),
                                orEmpty(cloud.awsProfiles).stream().map(it -> it.planRole))
                        .filter(arn -> arn != null && arn.matches(AwsProfile.ROLE))
                        .distinct()
                        .toList(),
                Stream.of(RunVariables.GOOGLE_SERVICE_ACCOUNT, "GOOGLE_IMPERSONATE_SERVICE_ACCOUNT")
                        .flatMap(values)
                        .map(email -> "serviceAccount:" + email)
                        .toList(),
                values.apply("ARM_CLIENT_ID").anyMatch(Objects::nonNull));
    }

    /** A file that no API server has validated may lack fields; the opt-in then has no effect. */
    private static Optional<RecoveryTerms> recovery(RecoveryPointsSpec spec) {
        String[] role = String.valueOf(spec.readRole).split(":", -1);
        return spec.maxAgeHours == null || role.length != 6
                ? Optional.empty()
                : Optional.of(new RecoveryTerms(role[4], Duration.ofHours(spec.maxAgeHours), spec.backupRole != null));
    }

    /** In the policies' edition, and with what they add. */
    static Catalog catalog(Catalog catalog, List<PolicySpec> policies) {
        return catalog.inEdition(edition(policies).number()).with(addends(policies));
    }

    private static List<Guard> guards(Map<String, GuardSpec> guards) {
        return new TreeMap<>(guards)
                .entrySet().stream()
                        .map(entry -> guard(entry.getKey(), entry.getValue()))
                        .toList();
    }

    /** A guard in the words of the verdict. */
    public static Guard guard(String name, GuardSpec spec) {
        return new Guard(
                name,
                orEmpty(spec.addresses),
                orEmpty(spec.types),
                orEmpty(spec.holds).stream().map(EffectivePolicies::holds).collect(Collectors.toSet()));
    }

    /** A guard of whatever holds this, and of nothing else. */
    public static Guard guard(HoldsKind holds) {
        return new Guard(holds.name(), List.of(), List.of(), Set.of(holds(holds)));
    }

    private static EffectivePolicy.MassDestroy massDestroy(List<PolicySpec> policies) {
        return policies.stream()
                .map(policy -> policy.massDestroy == null
                        ? EffectivePolicy.MassDestroy.DEFAULT
                        : massDestroy(policy.massDestroy))
                .reduce(EffectivePolicy.MassDestroy::and)
                .orElse(EffectivePolicy.MassDestroy.DEFAULT);
    }

    private static EffectivePolicy.MassDestroy massDestroy(MassDestroySpec spec) {
        EffectivePolicy.Share share = spec.percent == null
                ? EffectivePolicy.MassDestroy.DEFAULT.shares().getFirst()
                : new EffectivePolicy.Share(spec.percent, EffectivePolicy.MassDestroy.STATED_MINIMUM);
        return new EffectivePolicy.MassDestroy(
                spec.count == null ? EffectivePolicy.MassDestroy.DEFAULT.count() : spec.count,
                List.of(spec.minCount == null ? share : new EffectivePolicy.Share(share.percent(), spec.minCount)));
    }

    private static EffectivePolicy.Permits permits(Optional<StackPermits> spec) {
        return spec.map(permits -> new EffectivePolicy.Permits(permits.provisioners(), permits.external()))
                .orElse(EffectivePolicy.Permits.NONE);
    }

    private static List<CatalogAddend> addends(List<PolicySpec> policies) {
        List<CatalogAddend> all = new ArrayList<>();
        for (PolicySpec policy : policies) {
            for (CatalogAddition one : orEmpty(policy.catalog)) {
                all.add(new CatalogAddend(
                        one.type == null ? "" : one.type,
                        one.address == null ? "" : one.address,
                        holds(one.holds),
                        orEmpty(one.protections),
                        orEmpty(one.routine)));
            }
        }
        return all;
    }

    private static Holds holds(HoldsKind kind) {
        if (kind == null) {
            return Holds.DATA;
        }
        return switch (kind) {
            case Data -> Holds.DATA;
            case Secrets -> Holds.SECRETS;
            case Keys -> Holds.KEYS;
            case Identity -> Holds.IDENTITY;
            case Actor -> Holds.ACTOR;
            case Network -> Holds.NETWORK;
            case Compute -> Holds.COMPUTE;
            case Routing -> Holds.ROUTING;
            case Nothing -> Holds.NOTHING;
        };
    }

    /** A standing rule in the words of the verdict; one without types covers nothing. */
    public static AutoApprovalRule standing(StandingRuleSpec spec) {
        return new AutoApprovalRule(
                spec.name == null ? "" : spec.name,
                Frozen.set(orEmpty(spec.types)),
                orEmpty(spec.effects).stream()
                        .map(effect -> switch (effect) {
                            case Create -> Effect.CREATE;
                            case Update -> Effect.UPDATE;
                        })
                        .collect(Collectors.toSet()),
                Frozen.set(orEmpty(spec.attributes)),
                orEmpty(spec.addresses),
                spec.atMost == null ? 0 : spec.atMost);
    }

    /** What was declared; nothing declared is an answer, too. */
    public static Intent intent(Optional<DeclaredIntent> declared) {
        if (declared.isEmpty()) {
            return Intent.nothing();
        }
        List<Intent.Allowance> allowances = new ArrayList<>();
        for (DeclaredEffect one : orEmpty(declared.get().effects)) {
            allowances.add(new Intent.Allowance(
                    switch (one.effect) {
                        case Create -> Intent.Kind.CREATE;
                        case Update -> Intent.Kind.UPDATE;
                        case Replace -> Intent.Kind.REPLACE;
                        case Delete -> Intent.Kind.DELETE;
                        case Forget -> Intent.Kind.FORGET;
                        case Import -> Intent.Kind.IMPORT;
                        case Move -> Intent.Kind.MOVE;
                    },
                    one.type == null ? "" : one.type,
                    one.atMost == null ? 0 : one.atMost));
        }
        return new Intent(declared.get().kind == IntentKind.Decommission, allowances);
    }

    private static <T> List<T> orEmpty(List<T> list) {
        return list == null ? List.of() : list;
    }
}
