package dev.holdpoint.core.verdict.iam;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.DeclaredResource;
import dev.holdpoint.core.scan.ValueOutline;
import dev.holdpoint.core.verdict.attributes.ComparisonBudget;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Any update of a resource, even of a tag or an image, defers the policy documents that name it to the apply, and their policies
 * become unknown. The plan and the configuration can still prove that such a policy stays the same, or show how it widens.
 */
public final class DeferredPolicies {
    /** Bounds the work for plans in which many policies share large documents. */
    private static final int MAX_FORECASTS = 1_000;

    private static final Pattern DOCUMENT =
            Pattern.compile("data\\.(\\w+_policy_document|google_iam_policy)\\.[\\w-]+(\\[[^]]*])?");

    private final CheckInput seen;
    private final Catalog catalog;
    private final AppliedValues values;
    private int forecasts;

    public DeferredPolicies(CheckInput seen) {
        this.seen = seen;
        catalog = seen.terms().catalog();
        values = new AppliedValues(seen);
    }

    /** The change with each old policy in place of the unknown one, if they are proved to be the same. */
    public ClassifiedChange settled(ClassifiedChange one) {
        PlannedAction action = one.action();
        List<String> staying = staying(one);
        if (staying.isEmpty() || !(action.after() instanceof Value.Fields(var after))) {
            return one;
        }
        Map<String, Value> known = new HashMap<>(after);
        staying.forEach(name -> known.put(name, action.before().at(name).getFirst()));
        return new ClassifiedChange(action.of(action.before(), Value.Fields.of(known)), one.facts(), one.role());
    }

    /** The attributes with an unknown policy that is proved to stay the same. */
    public List<String> staying(ClassifiedChange one) {
        PlannedAction action = one.action();
        if (action.effect() != Effect.UPDATE || one.isAimedAnew()) {
            return List.of();
        }
        return unknownPolicies(one).stream()
                .filter(name -> outlines(action).containsKey(name)
                        && action.before().at(name).getFirst() instanceof Value.Text(String old)
                        && stays(action, outlines(action).get(name), old))
                .toList();
    }

    private boolean stays(PlannedAction action, ValueOutline outline, String policy) {
        if (++forecasts > MAX_FORECASTS) {
            return false;
        }
        PolicyForecast forecast = new PolicyForecast(catalog, values, action, false);
        Value expected = forecast.of(outline);
        return catalog.document(policy)
                .filter(old -> GoogleBindings.isPolicy(expected)
                        ? forecast.placeholders().isEmpty() && GoogleBindings.areSame(expected, old)
                        : DocumentStatements.areSame(expected, forecast.placeholders(), old))
                .isPresent();
    }

    /**
     * What the known parts of a resource's unknown policies newly allow or deny, as clauses.
     *
     * @param empty whether the plan creates the resource that they protect
     */
    public Set<String> widened(ClassifiedChange one, ComparisonBudget effort, boolean empty) {
        Set<String> more = new TreeSet<>();
        PlannedAction action = one.action();
        for (String name : unknownPolicies(one)) {
            if (++forecasts > MAX_FORECASTS) {
                break;
            }
            PolicyForecast forecast = new PolicyForecast(catalog, values, action, true);
            Value outlined = forecast.of(outlines(action).getOrDefault(name, ValueOutline.Special.UNKNOWN));
            List<Value> policies = outlined instanceof Value.Unknown
                    ? documents(action, name)
                            .map(it -> forecast.of(new ValueOutline.Document(it, ValueOutline.Special.UNKNOWN)))
                            .toList()
                    : List.of(outlined);
            List<Value> before = one.stood().at(name);
            Value old = before.getFirst().plain().flatMap(catalog::document).orElse(Value.nothing());
            for (Value policy : policies) {
                if (GoogleBindings.isPolicy(policy)) {
                    more.addAll(GoogleBindings.added(policy, old));
                } else {
                    IamPolicyDiff.Changes changes = IamPolicyDiff.ofKnownParts(
                            catalog, effort, before, DocumentStatements.statements(policy), empty);
                    more.addAll(changes.more());
                    more.addAll(changes.lockOuts());
                }
            }
        }
        return more;
    }

    /** The documents that are read during the apply, and to which a resource's unknown policies refer. */
    public List<String> documents(ClassifiedChange one) {
        return unknownPolicies(one).stream()
                .flatMap(name -> documents(one.action(), name))
                .map(ValueOutline.Reference::resource)
                .distinct()
                .toList();
    }

    private Stream<ValueOutline.Reference> documents(PlannedAction action, String attribute) {
        String address = Address.configured(action.address());
        String module = Address.module(address);
        return seen.plan().configured().getOrDefault(address, Map.of()).getOrDefault(attribute, Set.of()).stream()
                .sorted()
                .filter(DOCUMENT.asMatchPredicate())
                .flatMap(it -> Stream.of(
                                it.substring(Address.block(it).length()), ValueOutline.Reference.OWN_KEY, "[0]")
                        .map(key -> new ValueOutline.Reference(
                                module.isEmpty() ? "" : module + ".", Address.block(it), key, "json"))
                        .filter(reference -> values.read(AppliedValues.address(reference, action.address()))
                                .isPresent())
                        .limit(1));
    }

    /** Without the sensitive ones, whose parts must not be named. */
    private static List<String> unknownPolicies(ClassifiedChange one) {
        return one.action().after() instanceof Value.Fields(var after)
                ? after.keySet().stream()
                        .filter(name -> name.contains("polic") && after.get(name) instanceof Value.Unknown)
                        .toList()
                : List.of();
    }

    private Map<String, ValueOutline> outlines(PlannedAction action) {
        return seen.written(action).map(DeclaredResource::policies).orElse(Map.of());
    }
}
