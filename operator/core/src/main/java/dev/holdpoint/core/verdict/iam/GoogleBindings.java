package dev.holdpoint.core.verdict.iam;

import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.FindingPhrases;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the {@code binding} blocks of the data source {@code google_iam_policy} with a policy in JSON. */
final class GoogleBindings {
    private static final String BINDINGS = "bindings";

    /** The provider merges and sorts bindings, so each member of each role counts alone. */
    private record Grant(Value role, Value member, Value condition) {}

    private GoogleBindings() {}

    /** The policy that a data source with these arguments gives. Audit settings are not compared, and make it unknown in part. */
    static Value policy(Map<String, Value> arguments) {
        Map<String, Value> policy = new HashMap<>(Map.of(BINDINGS, arguments.getOrDefault("binding", Value.unknown())));
        if (!arguments.getOrDefault("audit_config", Value.nothing()).isEmpty()) {
            policy.put("auditConfigs", Value.unknown());
        }
        return Value.Fields.of(policy);
    }

    static boolean isPolicy(Value policy) {
        return policy instanceof Value.Fields(var members) && members.containsKey(BINDINGS);
    }

    static boolean areSame(Value forecast, Value old) {
        return Stream.of(forecast, old)
                        .allMatch(it -> PolicyForecast.isKnown(it)
                                && it instanceof Value.Fields(var members)
                                && members.keySet().equals(Set.of(BINDINGS))
                                && items(it, BINDINGS).allMatch(GoogleBindings::hasOnlyComparedNames))
                && grants(forecast).equals(grants(old));
    }

    /** The provider also reads other spellings, such as {@code Members}. */
    private static boolean hasOnlyComparedNames(Value binding) {
        return binding instanceof Value.Fields(var members)
                && Set.of("role", "members", "condition").containsAll(members.keySet());
    }

    /** The known roles that known members get, as clauses. */
    static Set<String> added(Value forecast, Value old) {
        Set<Grant> added = grants(forecast);
        added.removeAll(grants(old));
        return added.stream()
                .filter(it -> it.role() instanceof Value.Text
                        && it.member() instanceof Value.Text
                        && PolicyForecast.isKnown(it.condition()))
                .map(it -> FindingPhrases.quoted(it.member().plain().orElseThrow()) + " gets "
                        + FindingPhrases.quoted(it.role().plain().orElseThrow()))
                .filter(it -> !it.contains(PolicyDocument.UNKNOWN_PART))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<Grant> grants(Value policy) {
        Set<Grant> all = new HashSet<>();
        items(policy, BINDINGS).forEach(binding -> {
            Value condition = new Value.Many(
                    items(binding, "condition").map(Canonical::of).toList());
            items(binding, "members")
                    .forEach(member -> all.add(new Grant(binding.at("role").getFirst(), member, condition)));
        });
        return all;
    }

    private static Stream<Value> items(Value object, String name) {
        return object.at(name).stream()
                .flatMap(it -> it instanceof Value.Many(var items) ? items.stream() : Stream.of(it))
                .filter(it -> !it.isEmpty());
    }
}
