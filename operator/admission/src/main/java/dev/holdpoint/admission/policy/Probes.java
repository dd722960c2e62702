package dev.holdpoint.admission.policy;

import java.util.List;

/**
 * The requests that the canary tries every minute. A few policies represent all, because the same part of the API
 * server evaluates them and {@link RuleText} compares the text of each. Static policy files cannot be read, so in that
 * profile a missing policy without a probe goes unnoticed (docs/security/admission-policies.md). The canary's permissions in
 * {@code manifests/base} are exactly these requests.
 */
public final class Probes {
    private static final String POD = """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"canary-probe"},"spec":{"serviceAccountName":"%s",
             "securityContext":{"runAsNonRoot":true,"seccompProfile":{"type":"RuntimeDefault"}},
             "containers":[{"name":"c","image":"localhost/nothing","securityContext":
              {"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}}]}}""";

    private static final String OURS = "/apis/holdpoint.dev/v1alpha1";
    private static final String ANY_STATE = OURS + "/namespaces/holdpoint-state/stackstates/" + Probe.ANY;

    /** Nothing in it changes anything, and a rule about who writes judges it all the same. */
    private static final String NO_CHANGE = "{}";

    private Probes() {}

    /** All of them. */
    public static List<Probe> all() {
        return List.of(
                new Probe("n1", "DELETE", "/api/v1/namespaces/holdpoint-state", ""),
                new Probe(
                        "g3",
                        "DELETE",
                        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/stackstates.holdpoint.dev",
                        ""),
                new Probe("d2", "DELETE", ANY_STATE, ""),
                new Probe("l2", "PATCH", ANY_STATE + "/status", NO_CHANGE),
                new Probe(
                        "f5",
                        "PATCH",
                        OURS + "/namespaces/holdpoint-agents/infrastructurechanges/" + Probe.ANY + "/status",
                        NO_CHANGE),
                new Probe(
                        "p1",
                        "DELETE",
                        "/apis/rbac.authorization.k8s.io/v1/namespaces/holdpoint-approvals/roles/holdpoint-attestor",
                        ""),
                new Probe("s1", "POST", OURS + "/breakglasses", """
                        {"apiVersion":"holdpoint.dev/v1alpha1","kind":"BreakGlass","metadata":{"name":"canary-probe"},
                         "spec":{"purpose":"Acknowledge","target":"rules","uid":"canary-probe",
                          "reason":"in somebody else's name","requester":"canary-probe"}}"""),
                new Probe("d7", "POST", "/api/v1/namespaces/holdpoint-state/secrets", """
                        {"apiVersion":"v1","kind":"Secret","metadata":{"name":"canary-probe"},"immutable":true,
                         "type":"holdpoint.dev/state"}"""),
                new Probe("r2", "POST", "/api/v1/namespaces/holdpoint-runs-plan/pods", POD.formatted("default")),
                new Probe("r4", "POST", "/api/v1/namespaces/holdpoint-system/pods", POD.formatted("canary")),
                new Probe("t1", "POST", "/api/v1/namespaces/holdpoint-system/serviceaccounts/canary/token", """
                        {"apiVersion":"authentication.k8s.io/v1","kind":"TokenRequest","spec":{}}"""));
    }
}
