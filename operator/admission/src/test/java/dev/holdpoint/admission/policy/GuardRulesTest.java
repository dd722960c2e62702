package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.policy.Paper.Write;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GuardRulesTest {
    private static final String ANY = "{metadata: {name: full}}";

    private static String surroundings(String who, String kind, String namespace, String before, String after) {
        return Paper.answer("n2", new Write(who, kind, namespace, before, after));
    }

    @ParameterizedTest
    @ValueSource(strings = {"holdpoint-state", "holdpoint-release"})
    void our_namespaces_are_not_deleted(String name) {
        String namespace = "{metadata: {name: " + name + "}}";
        assertThat(Paper.answer("n1", new Write("mallory", "namespaces", "", namespace, "")))
                .startsWith("holdpoint/N1");
    }

    private static String labelled(String who, String before, String after) {
        return Paper.answer("n1", new Write(who, "namespaces", "", namespace(before), namespace(after)));
    }

    private static String namespace(String labels) {
        return labels.isEmpty()
                ? ""
                : "{metadata: {name: holdpoint-state, labels: {app.kubernetes.io/part-of: holdpoint,"
                        + " pod-security.kubernetes.io/enforce: restricted, " + labels + "}}}";
    }

    /** By any other label a webhook could choose them that G2 takes for one of other namespaces. */
    @ParameterizedTest
    @CsvSource({
        "argocd.argoproj.io/instance: holdpoint, true",
        "app.kubernetes.io/managed-by: Helm, true",
        "name: holdpoint-state, true",
        "name: shop, false",
        "istio-injection: enabled, false",
        "team: platform, false",
    })
    void our_namespaces_have_the_labels_of_whoever_installs_and_no_others(String label, boolean passes) {
        assertThat(labelled("installer", "a: b", "a: b, " + label).isEmpty()).isEqualTo(passes);
        assertThat(labelled("mallory", "", label).isEmpty()).as("at its birth").isEqualTo(passes);
        assertThat(labelled("mallory", "a: b", "a: b, " + label)).startsWith("holdpoint/N1");
    }

    @Test
    void a_label_that_was_there_before_the_rules_is_taken_off_by_the_installer() {
        assertThat(labelled("installer", "team: platform", "name: holdpoint-state"))
                .isEmpty();
        String limited = namespace("team: platform");
        for (String weaker : new String[] {
            limited.replace("restricted", "privileged"), limited.replace("part-of: holdpoint", "part-of: shop")
        }) {
            assertThat(Paper.answer("n1", new Write("installer", "namespaces", "", limited, weaker)))
                    .startsWith("holdpoint/N1");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "resourcequotas, holdpoint-approvals",
        "resourcequotas, holdpoint-none",
        "resourcequotas, holdpoint-release",
        "limitranges, holdpoint-release",
        "configmaps, holdpoint-release",
        "networking.k8s.io/networkpolicies, holdpoint-runs-apply",
        "rbac.authorization.k8s.io/roles, holdpoint-state",
    })
    void room_and_permissions_are_the_installers(String kind, String namespace) {
        assertThat(surroundings("mallory", kind, namespace, "", ANY)).startsWith("holdpoint/N2");
        assertThat(surroundings("installer", kind, namespace, "", ANY)).isEmpty();
    }

    /** Grants are P1's; who installs is an administrator's to say. */
    @ParameterizedTest
    @CsvSource({
        "rbac.authorization.k8s.io/roles, holdpoint-approvals",
        "rbac.authorization.k8s.io/roles, holdpoint-release",
        "resourcequotas, shop",
    })
    void the_rest_is_left_to_others(String kind, String namespace) {
        assertThat(surroundings("mallory", kind, namespace, "", ANY)).isEmpty();
    }

    /** A GitOps controller that prunes would cut an apply at work off from its lock. */
    @ParameterizedTest
    @CsvSource({
        "serviceaccounts, holdpoint-runs-apply, shop, false",
        "serviceaccounts, holdpoint-runs-plan, shop, false",
        "serviceaccounts, holdpoint-system, attestor, false",
        "serviceaccounts, holdpoint-system, another, true",
        "serviceaccounts, holdpoint-agents, claude, true",
        "serviceaccounts, holdpoint-approvals, approved-plans, false",
        "resourcequotas, holdpoint-agents, holdpoint-no-pods, false",
        "rbac.authorization.k8s.io/roles, holdpoint-agents, holdpoint-agents, false",
        "rbac.authorization.k8s.io/rolebindings, holdpoint-agents, holdpoint-agents, false",
        "rbac.authorization.k8s.io/rolebindings, holdpoint-agents, another, true",
        "rbac.authorization.k8s.io/rolebindings, holdpoint-state, holdpoint-apply-run-shop, false",
        "rbac.authorization.k8s.io/rolebindings, holdpoint-state, another, true",
        "networking.k8s.io/networkpolicies, holdpoint-runs-plan, proxy, true",
    })
    void what_applies_need_is_deleted_by_nobody(String kind, String namespace, String name, boolean passes) {
        String there = "{metadata: {name: " + name + "}}";
        assertThat(surroundings("installer", kind, namespace, there, "").isEmpty())
                .isEqualTo(passes);
    }

    @Test
    void nor_is_what_they_may_do_everywhere() {
        String binding = "{metadata: {name: holdpoint-apply-run-shop}}";
        String kind = "rbac.authorization.k8s.io/clusterrolebindings";
        assertThat(Paper.answer("n2b", new Write("installer", kind, "", binding, "")))
                .startsWith("holdpoint/N2B");
        assertThat(Paper.answer("n2b", new Write("installer", kind, "", binding, binding)))
                .isEmpty();
    }

    /** For the API server's next key a storage migrator writes everything again. */
    @Test
    void what_is_there_may_be_written_again_as_it_is() {
        String there = "{metadata: {name: kube-root-ca.crt, resourceVersion: '1', labels: {a: b}}, data: {ca.crt: x}}";
        for (String same : new String[] {there, there.replace("'1'", "'2', managedFields: [{manager: x}]")}) {
            assertThat(surroundings("migrator", "configmaps", "holdpoint-system", there, same))
                    .isEmpty();
        }
        for (String other : new String[] {
            there.replace("ca.crt: x", "ca.crt: y"),
            there.replace(", data: {ca.crt: x}", ""),
            there.replace("}}, data", "}}, immutable: true, data"),
            there.replace(", labels: {a: b}", ""),
            there.replace("labels:", "finalizers: [x], labels:"),
        }) {
            assertThat(surroundings("migrator", "configmaps", "holdpoint-system", there, other))
                    .as(other)
                    .startsWith("holdpoint/N2");
        }
    }

    private static String account(String namespace, String after) {
        return surroundings(
                "mallory",
                "serviceaccounts",
                namespace,
                "{metadata: {name: attestor, annotations: {role: a}}}",
                "{metadata: {name: attestor, annotations: {" + after + "}");
    }

    /** {@code kubernetes.io/enforce-mountable-secrets} keeps a pod from its files, and a role in the cloud from its work. */
    @Test
    void an_account_stays_what_its_next_pod_needs() {
        assertThat(account("holdpoint-system", "role: a, kubernetes.io/enforce-mountable-secrets: 'true'}}"))
                .startsWith("holdpoint/N2");
        assertThat(account("holdpoint-runs-apply", "role: b}}")).startsWith("holdpoint/N2");
        assertThat(account("holdpoint-system", "}}")).startsWith("holdpoint/N2");
        assertThat(account("holdpoint-system", "role: a}}, automountServiceAccountToken: false"))
                .startsWith("holdpoint/N2");
    }

    @Test
    void openshift_gives_it_a_credential_for_its_registry() {
        assertThat(account("holdpoint-system", "role: a, openshift.io/x: y}}, imagePullSecrets: [{name: z}]"))
                .isEmpty();
        assertThat(account("holdpoint-agents", "role: b}}")).isEmpty();
    }

    @Test
    void a_certificate_in_the_name_of_a_controller_of_kubernetes_is_not_that_controller() {
        String authority = "{metadata: {name: kube-root-ca.crt}}";
        String publisher = "system:serviceaccount:kube-system:root-ca-cert-publisher";
        assertThat(surroundings(publisher, "configmaps", "holdpoint-system", "", authority))
                .isEmpty();
        assertThat(surroundings("CN=" + publisher, "configmaps", "holdpoint-system", "", authority))
                .startsWith("holdpoint/N2");
    }
}
