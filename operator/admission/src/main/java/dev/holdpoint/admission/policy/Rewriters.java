package dev.holdpoint.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which MutatingAdmissionPolicies could rewrite Holdpoint's requests before validation. Policy G2 checks
 * webhooks for the same, but a policy that is an API object cannot validate other policies (docs/security/admission-policies.md), so the
 * canary watches these.
 */
public final class Rewriters {
    private Rewriters() {}

    /** Whether this one may; whatever it leaves open counts as yes. */
    public static boolean mayTouchOurs(JsonNode policy) {
        JsonNode match = policy.at("/spec/matchConstraints");
        JsonNode rules = match.path("resourceRules");
        if (!rules.isArray() || rules.isEmpty()) {
            return true;
        }
        boolean elsewhere = isElsewhere(match.path("namespaceSelector"));
        for (JsonNode rule : rules) {
            // Most of our own kinds are in no namespace, so no selector leaves them out.
            List<String> groups = words(rule.path("apiGroups"));
            boolean ours = groups.stream().anyMatch(MutatorRules.ANYWHERE::contains);
            List<String> kinds = words(rule.path("resources")).stream()
                    .map(word -> word.split("/", 2)[0])
                    .toList();
            boolean roles = groups.contains(MutatorRules.ROLES)
                    && kinds.stream().anyMatch(MutatorRules.OF_THE_CLUSTER::contains);
            if (ours || roles || (!elsewhere && kinds.stream().anyMatch(MutatorRules.KINDS::contains))) {
                return true;
            }
        }
        return false;
    }

    private static List<String> words(JsonNode list) {
        if (!list.isArray() || list.isEmpty()) {
            return List.of("*");
        }
        List<String> words = new ArrayList<>();
        list.forEach(word -> words.add(word.asText()));
        return words;
    }

    /** As rule G2 judges it. */
    private static boolean isElsewhere(JsonNode selector) {
        for (JsonNode one : selector.path("matchExpressions")) {
            String key = one.path("key").asText();
            List<String> values = words(one.path("values"));
            boolean elsewhere = switch (one.path("operator").asText()) {
                case "In" -> values.stream().noneMatch(value -> mayBeOurs(key, value));
                case "Exists" -> !NamespaceLabels.mayHave(key);
                case "NotIn" ->
                    (key.equals(NamespaceLabels.PART_OF) && values.contains("holdpoint"))
                            || (key.equals(NamespaceLabels.NAME) && values.containsAll(Cel.GUARDED));
                default -> false;
            };
            if (elsewhere) {
                return true;
            }
        }
        return selector.path("matchLabels").properties().stream()
                .anyMatch(label -> !mayBeOurs(label.getKey(), label.getValue().asText()));
    }

    private static boolean mayBeOurs(String key, String value) {
        boolean isName = key.equals(NamespaceLabels.NAME) || key.equals(NamespaceLabels.HELMS_NAME);
        return isName ? Cel.GUARDED.contains(value) : NamespaceLabels.mayHave(key);
    }
}
