package dev.holdpoint.admission.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.canary.ProbeRound.Said;
import dev.holdpoint.admission.policy.Probe;
import dev.holdpoint.admission.policy.Probes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProbeRoundTest {
    private static final String FILE = "ValidatingAdmissionPolicy 'holdpoint-n1.static.k8s.io'";

    @Test
    void who_denied_is_what_the_api_server_says_first() {
        assertThat(ProbeRound.denier("{\"message\": \"namespaces \\\"x\\\" is forbidden: " + FILE + " with binding\"}"))
                .contains("holdpoint-n1.static.k8s.io");
        assertThat(ProbeRound.denier("{\"message\": \"rbac said no\"}")).isEmpty();
    }

    /** Whoever is believed to be a file of the API server has nobody look for the rules. */
    @Test
    void a_webhook_names_no_policy_wherever_it_writes_the_name() {
        assertThat(ProbeRound.denier("{\"metadata\": {\"continue\": \"" + FILE + "\"}, \"message\": \"admission webhook"
                        + " \\\"liar\\\" denied the request: " + FILE + "\"}"))
                .contains("a webhook");
    }

    private static ProbeRound.Said said(String rule, int code, String message) {
        Probe probe = Probes.all().stream()
                .filter(one -> one.rule().equals(rule))
                .findFirst()
                .orElseThrow();
        return ProbeRound.said(probe, code, "{\"message\": \"" + message + "\"}");
    }

    private static String policy(String name) {
        return "x is forbidden: ValidatingAdmissionPolicy '" + name + "' with binding 'y' denied request: no";
    }

    /** A rule of ours that is off would hide behind one of the platform's that happens to deny the same. */
    @ParameterizedTest
    @ValueSource(strings = {"d2", "l2", "f5", "p1", "s1"})
    void where_nobody_else_has_rules_another_denial_hides_whether_ours_is_on(String rule) {
        assertThat(said(rule, 403, policy("holdpoint-" + rule))).isEqualTo(Said.BY_THE_OBJECT);
        assertThat(said(rule, 403, policy("holdpoint-" + rule + ".static.k8s.io")))
                .isEqualTo(Said.BY_THE_FILE);
        assertThat(said(rule, 403, policy("no-deletions-on-fridays"))).isEqualTo(Said.HIDDEN);
        assertThat(said(rule, 403, "admission webhook \\\"engine\\\" denied the request"))
                .isEqualTo(Said.HIDDEN);
        assertThat(said(rule, 200, "")).isEqualTo(Said.OFF);
        assertThat(said(rule, 403, "rbac said no")).isEqualTo(Said.NOT_PERMITTED);
    }

    /** Platforms have rules about pods, and the API server names one of several that deny. */
    @Test
    void a_pod_may_be_denied_by_somebody_elses_rule_first() {
        assertThat(said("r2", 403, policy("images-are-signed"))).isEqualTo(Said.BY_ANOTHER);
        assertThat(said("r2", 201, "")).isEqualTo(Said.OFF);
    }

    @Test
    void what_two_people_are_about_to_delete_proves_nothing() {
        assertThat(ProbeRound.bystander("""
                {"items": [{"metadata": {"name": "a", "annotations": {"holdpoint.dev/delete-confirmed-by": "7:ada"}}},
                 {"metadata": {"name": "b", "deletionTimestamp": "2026-12-20T00:00:00Z"}},
                 {"metadata": {"name": "c", "annotations": {"x.io/a-confirmed-by": "y"}}}]}"""))
                .as("whoever may write annotations cannot have a rule go untried")
                .contains("c");
        assertThat(ProbeRound.bystander("{\"items\": []}")).isEmpty();
    }
}
