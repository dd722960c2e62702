package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Resources;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.util.List;

/** Admission policies N1, N2 and C1: they protect Holdpoint's namespaces, permissions, keys and running pods. */
final class NamespaceRules {
    private static final List<String> ALL = List.of("CREATE", "UPDATE", "DELETE");

    private static final String OURS = Cel.strings(Cel.INSTALLED);

    /** Of {@code manifests/base/accounts.yaml}. */
    private static final String ACCOUNTS =
            "['controller', 'attestor', 'canary', 'retention', 'render', 'approved-plans']";

    /** Kubernetes gives each namespace the first, and OpenShift the others. */
    private static final String GIVEN = "['default', 'builder', 'deployer']";

    /**
     * True when an account is changed in nothing that its next pod needs: OpenShift gives each one a credential for its own
     * registry, and Kubernetes takes tokens out.
     */
    private static final String SAME_ACCOUNT = """
            request.operation == 'UPDATE'
              && dyn(object).?automountServiceAccountToken == dyn(oldObject).?automountServiceAccountToken
              && object.metadata.?annotations.orValue({}).all(k, k.startsWith('openshift.io/')
                || oldObject.metadata.?annotations[?k] == object.metadata.?annotations[?k])
              && oldObject.metadata.?annotations.orValue({}).all(k, k.startsWith('openshift.io/')
                || k in object.metadata.?annotations.orValue({}))""";

    /** True for a new account of a stack's runs. Annotations could bind a cloud role to it, so it has none. */
    private static final String STACK_ACCOUNT = "request.operation == 'CREATE' && variables.kind == 'serviceaccounts'"
            + " && request.namespace in " + Cel.strings(List.of(Cel.RUNS_PLAN, Cel.RUNS_APPLY))
            + " && !dyn(object).?automountServiceAccountToken.orValue(true)"
            + " && size(dyn(object).metadata.?annotations.orValue({})) == 0"
            + " && size(dyn(object).?secrets.orValue([])) == 0"
            + " && size(dyn(object).?imagePullSecrets.orValue([])) == 0";

    private NamespaceRules() {}

    /**
     * N1: namespaces. Judged by the old labels, so that stripping one in the same update changes nothing. Whoever installs may
     * begin to use a tool that labels what it installs; by another label a webhook could choose them.
     */
    static AdmissionPolicy namespaces(PolicyValues values) {
        return AdmissionPolicy.always(
                        "n1",
                        "deleting or reopening our namespaces, and what lies in them with them",
                        List.of(
                                new Resources("", List.of("namespaces"), ALL),
                                new Resources("", List.of("namespaces/status"), List.of("UPDATE")),
                                new Resources("", List.of("namespaces/finalize"), List.of("CREATE", "UPDATE"))),
                        List.of(
                                new Named("finalize", "has(request.subResource) && request.subResource == 'finalize'"),
                                new Named("before", labels("oldObject")),
                                new Named("labels", labels("object")),
                                new Named(
                                        "tools",
                                        "variables.labels.all(k, variables.labels[?k] == variables.before[?k] || ("
                                                + NamespaceLabels.asked("k") + " && (k != '"
                                                + NamespaceLabels.HELMS_NAME + "' || variables.labels[k] in " + OURS
                                                + ")))"),
                                new Named(
                                        "limits",
                                        "variables.labels[?'" + NamespaceLabels.PART_OF
                                                + "'].orValue('') == 'holdpoint' && variables.before.all(k,"
                                                + " !k.startsWith('pod-security.') || variables.labels[?k] =="
                                                + " variables.before[?k])")),
                        List.of(
                                new Validation(
                                        "request.operation != 'DELETE'",
                                        "holdpoint/N1: Holdpoint's namespaces cannot be deleted, because states and"
                                                + " keys would be lost. To remove Holdpoint, see docs/install/uninstall.md."),
                                new Validation(
                                        "request.operation == 'DELETE' || variables.finalize"
                                                + " || variables.labels == variables.before || (variables.tools"
                                                + " && (request.operation == 'CREATE' || (variables.limits && "
                                                + Cel.installer(values) + ")))",
                                        "holdpoint/N1: The labels of Holdpoint's namespaces cannot be changed, because"
                                                + " Pod Security and webhooks depend on them. Only the installer may add those of"
                                                + " Helm and GitOps tools. Exclude these namespaces from the tool that labels"
                                                + " them."),
                                new Validation(
                                        "!variables.finalize || " + Cel.system(values, "namespace-controller"),
                                        "holdpoint/N1: Only the namespace controller may finalize one of Holdpoint's"
                                                + " namespaces. Wait for it to finish.")))
                .when(
                        "ours",
                        "oldObject != null && oldObject.metadata.name in " + OURS
                                + " || object != null && object.metadata.?name.orValue('') in " + OURS
                                + " || has(request.name) && request.name in " + OURS);
    }

    private static String labels(String object) {
        return object + " == null ? {} : dyn(" + object + ").metadata.?labels.orValue({})";
    }

    /** N2: what a namespace of ours permits and bounds; without it a state that was just written finds no place. */
    static AdmissionPolicy surroundings(PolicyValues values) {
        return AdmissionPolicy.always(
                        "n2",
                        "taking permissions, room or trust away around an apply at work",
                        List.of(
                                new Resources("", List.of("resourcequotas", "limitranges", "configmaps"), ALL),
                                new Resources("", List.of("resourcequotas/status"), List.of("UPDATE")),
                                new Resources("", List.of("serviceaccounts"), ALL),
                                new Resources("networking.k8s.io", List.of("networkpolicies"), ALL),
                                new Resources("rbac.authorization.k8s.io", List.of("roles", "rolebindings"), ALL)),
                        List.of(
                                new Named(
                                        "name",
                                        "object != null ? dyn(object).metadata.?name.orValue('')"
                                                + " : dyn(oldObject).metadata.?name.orValue('')"),
                                new Named("kind", "request.resource.resource"),
                                new Named("counts", "has(request.subResource) && request.subResource == 'status'"),
                                new Named("same", SAME_ACCOUNT),
                                Cel.attestor(),
                                new Named("stack_account", STACK_ACCOUNT)),
                        List.of(
                                new Validation(
                                        "variables.counts || " + Cel.unchanged() + " || " + Cel.installer(values)
                                                + " || (variables.stack_account && variables.attestor)"
                                                + " || (variables.kind == 'configmaps'"
                                                + " ? (request.namespace != '" + Cel.RELEASE
                                                + "' && variables.name != 'kube-root-ca.crt') || "
                                                + Cel.system(values, "root-ca-cert-publisher")
                                                + " : !(variables.kind in ['resourcequotas', 'limitranges'])"
                                                + " && (request.namespace == '" + Cel.RELEASE
                                                + "' || (variables.kind == 'serviceaccounts'"
                                                + " && (request.namespace == 'holdpoint-agents' || variables.same"
                                                + " || (request.operation == 'CREATE' && variables.name in " + GIVEN
                                                + ")))))",
                                        "holdpoint/N2: Only the installer may change Roles, RoleBindings, service"
                                                + " accounts, quotas, network policies and Holdpoint's ConfigMaps in this"
                                                + " namespace. Ask the installer to make this change."),
                                new Validation(
                                        "request.operation != 'DELETE' || variables.kind == 'configmaps'"
                                                + " || request.namespace == '" + Cel.RELEASE + "'"
                                                + " || (variables.kind == 'serviceaccounts'"
                                                // An agent's account that leaked must be able to go at once.
                                                + " ? request.namespace == 'holdpoint-agents'"
                                                + " || !(request.namespace in " + Cel.strings(Cel.RUNS)
                                                + " || variables.name in " + ACCOUNTS + ")"
                                                + " : !variables.name.startsWith('holdpoint-'))",
                                        "holdpoint/N2: This object cannot be deleted, even by the installer, because"
                                                + " running applies or agents depend on it. To remove a stack or Holdpoint, see"
                                                + " docs/install/uninstall.md."),
                                // The API server itself counts what it admits, and refuses by the limits that stand
                                // here.
                                new Validation(
                                        "!variables.counts || request.userInfo.username == 'system:apiserver' || "
                                                + Cel.system(values, "resourcequota-controller"),
                                        "holdpoint/N2: Only Kubernetes may update the status of a ResourceQuota in"
                                                + " Holdpoint's namespaces, because wrong usage could keep a state from being"
                                                + " stored. Ask the installer to change the quota.")))
                .in(Cel.INSTALLED)
                .when(
                        "no-grant",
                        "request.resource.group != 'rbac.authorization.k8s.io' || !(request.namespace in "
                                + Cel.strings(GrantRules.PLACES) + ")");
    }

    /** N2, of the cluster: what our identities may do everywhere. */
    static AdmissionPolicy permissions(PolicyValues values) {
        return AdmissionPolicy.always(
                        "n2b",
                        "taking the permissions of Holdpoint's identities away, or giving them more",
                        List.of(new Resources(
                                "rbac.authorization.k8s.io", List.of("clusterroles", "clusterrolebindings"), ALL)),
                        List.of(),
                        List.of(
                                new Validation(
                                        Cel.installer(values) + " || " + Cel.unchanged(),
                                        "holdpoint/N2B: Only the installer may write ClusterRoles and"
                                                + " ClusterRoleBindings whose names start with holdpoint-. Ask the installer, or"
                                                + " choose another name."),
                                new Validation(
                                        "request.operation != 'DELETE'",
                                        "holdpoint/N2B: Holdpoint's ClusterRoles and ClusterRoleBindings cannot be"
                                                + " deleted, even by the installer, because running applies depend on them. To"
                                                + " remove a stack or Holdpoint, see docs/install/uninstall.md.")))
                .when(
                        "ours",
                        // What the installer may do was an administrator's to say, and stays so.
                        "(object != null && object.metadata.?name.orValue('').startsWith('holdpoint-')"
                                + " && object.metadata.name != 'holdpoint-installer') || (oldObject != null"
                                + " && oldObject.metadata.name.startsWith('holdpoint-')"
                                + " && oldObject.metadata.name != 'holdpoint-installer')");
    }

    /** N2, of the keys: every state may be closed with one of them, and without it no state opens again. */
    static AdmissionPolicy keys() {
        return AdmissionPolicy.always(
                        "n2c",
                        "losing the keys that the roles sign with and decrypt states with",
                        List.of(new Resources("", List.of("secrets"), List.of("UPDATE", "DELETE"))),
                        List.of(
                                new Named("old", "dyn(oldObject).?data.orValue({})"),
                                new Named("now", "object == null ? {} : dyn(object).?data.orValue({})")),
                        List.of(
                                new Validation(
                                        "request.operation != 'DELETE'",
                                        "holdpoint/N2C: This Secret cannot be deleted, because it contains Holdpoint's"
                                                + " keys for signing and for decrypting states. To rotate a key, see"
                                                + " docs/security/keys.md."),
                                new Validation(
                                        // A file may come closed by a KMS, as key.aws-kms, and go back.
                                        "request.operation == 'DELETE' || variables.old.all(name,"
                                                + " name.replace('.aws-kms', '') in variables.now"
                                                + " || name.replace('.aws-kms', '') + '.aws-kms' in variables.now)",
                                        "holdpoint/N2C: A key cannot be removed from this Secret, because stored states"
                                                + " may need it. Add the new key and keep the old one; see docs/security/keys.md."),
                                new Validation(
                                        // In base64 the last four characters may change when something follows.
                                        "request.operation == 'DELETE' || !('states' in variables.old)"
                                                + " || !('states' in variables.now) || size(variables.old['states']) < 4"
                                                + " || variables.now['states'].startsWith(variables.old['states'].substring(0,"
                                                + " size(variables.old['states']) - 4))",
                                        "holdpoint/N2C: The existing keys in the entry `states` cannot be changed,"
                                                + " because stored states are encrypted with them. Append the new key after them;"
                                                + " see docs/security/keys.md."),
                                new Validation(
                                        "request.operation == 'DELETE' || !dyn(object).?immutable.orValue(false)",
                                        "holdpoint/N2C: This Secret cannot be made immutable, because its keys could"
                                                + " then never be rotated. Remove the field immutable.")))
                .in(List.of(Cel.SYSTEM))
                .when(
                        "keys",
                        "oldObject != null && oldObject.metadata.name in ['operator-signing', 'attestor-signing']");
    }

    /** C1: nobody steps into a run. */
    static AdmissionPolicy noStepIn() {
        return AdmissionPolicy.always(
                        "c1",
                        "stepping into a run, or into the attestor",
                        List.of(
                                new Resources(
                                        "",
                                        List.of(
                                                "pods/exec",
                                                "pods/attach",
                                                "pods/portforward",
                                                "pods/proxy",
                                                "services/proxy"),
                                        List.of("*")),
                                new Resources(
                                        "",
                                        List.of("pods/ephemeralcontainers", "pods/resize"),
                                        List.of("CREATE", "UPDATE"))),
                        List.of(),
                        List.of(
                                new Validation(
                                        "false",
                                        "holdpoint/C1: Interactive access to Holdpoint's pods is denied, as are"
                                                + " proxying and resizing. Use `kubectl logs`, or `holdpoint logs` for a change.")))
                .in(Cel.NAMESPACES);
    }
}
