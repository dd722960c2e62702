package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** What all rules have in common. */
class PoliciesTest {
    /** Rules that judge requests of everybody, each with its reason. */
    private static final Map<String, String> EVERYWHERE = Map.of(
            "g2", "whether a webhook is for our things is what it judges",
            "g3b", "every kind that the API server serves by itself is one that the rules rest on");

    /** A rule that looks at foreign requests costs them time, and an error in it would deny them. */
    @Test
    void a_rule_without_a_condition_looks_at_our_namespaces_or_our_kinds_alone() {
        assertThat(Policies.of(Paper.VALUES).stream()
                        .filter(rule ->
                                rule.when().isEmpty() && rule.namespaces().isEmpty())
                        .filter(rule -> !rule.resources().stream()
                                .allMatch(resources -> resources.group().equals(Cel.GROUP)))
                        .map(AdmissionPolicy::id))
                .containsExactlyInAnyOrderElementsOf(EVERYWHERE.keySet());
    }
}
