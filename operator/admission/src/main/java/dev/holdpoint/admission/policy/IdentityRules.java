package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Resources;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.util.List;
import java.util.stream.Stream;

/**
 * Admission policies T: nobody may mint an identity that the other policies trust, whether of a service account, a
 * person or a node.
 */
final class IdentityRules {
    private static final String KUBE_SYSTEM = Hardening.KUBE_SYSTEM;
    private static final String AGENTS = "holdpoint-agents";
    private static final String SERVING = "kubernetes.io/kubelet-serving";

    /** For servers of any name, signed by the authority that all pods of EKS take for their API server's. */
    private static final String OF_EKS = "beta.eks.amazonaws.com/app-serving";

    /** Twice for the string of CEL, and twice for the pattern in it. */
    private static final String BACKSLASH = "\\\\\\\\";

    /** Either one; eksctl writes the single one, which would end the string of CEL. */
    private static final String QUOTE = "[\"\\\\x27]";

    /** A line that gives a name and nothing besides: no anchor that a group could refer to, and no other kind of line break. */
    private static final String USERNAME =
            "^[{[ -]*" + QUOTE + "?username" + QUOTE + "?: *([A-Za-z0-9@._:/+=~{}-]|" + QUOTE + ")*]?$";

    private IdentityRules() {}

    /**
     * T1: nobody mints an identity of ours, of an agent, or of the controllers whose word our rules take. Whoever could take
     * an agent's token would ask as the agent and approve as themselves.
     */
    static AdmissionPolicy tokens(PolicyValues values) {
        return AdmissionPolicy.always(
                        "t1",
                        "minted identities",
                        List.of(new Resources("", List.of("serviceaccounts/token"), List.of("CREATE"))),
                        List.of(new Named("ours", "request.namespace in " + Cel.strings(Cel.PODS))),
                        List.of(
                                new Validation(
                                        "!variables.ours || (" + Cel.NODES
                                                + " && object.spec.?boundObjectRef.?kind.orValue('') == 'Pod'"
                                                + " && object.spec.?boundObjectRef.?uid.orValue('') != '')",
                                        "holdpoint/T1: Only a kubelet may request a token for one of Holdpoint's"
                                                + " service accounts, bound to a pod. Use another service account."),
                                new Validation(
                                        "request.namespace != '" + AGENTS + "' || " + Cel.installer(values),
                                        "holdpoint/T1: Only the installer may request an agent's token, because its"
                                                + " holder can propose changes as that agent. Ask the installer to run `holdpoint"
                                                + " agent kubeconfig`."),
                                new Validation(
                                        "request.namespace != '" + KUBE_SYSTEM + "' || "
                                                + Cel.controllerManager(values),
                                        "holdpoint/T1: Only the controller manager may request a token for this"
                                                + " built-in controller, which Holdpoint's admission policies trust. Use another"
                                                + " service account. If this user is the controller manager, add it to the chart"
                                                + " value `controllerManagers`.")))
                .in(Stream.concat(Cel.PODS.stream(), Stream.of(AGENTS, KUBE_SYSTEM))
                        .toList())
                .when(
                        "believed",
                        "request.namespace != '" + KUBE_SYSTEM + "' || (has(request.name) && request.name in "
                                + Cel.strings(Cel.TRUSTED) + ")");
    }

    /**
     * On clusters from before 1.24 these controllers have such tokens. Kubernetes says of one that nobody uses that it is invalid,
     * and deletes it a year later.
     */
    private static String ends(PolicyValues values) {
        return "(" + Cel.system(values, "legacy-service-account-token-cleaner") + " && "
                + Cel.unchanged("labels")
                + " && [dyn(object), dyn(oldObject)].all(o, o.metadata.?labels.orValue({}).all(k,"
                + " k == 'kubernetes.io/legacy-token-invalid-since'"
                + " || dyn(object).metadata.?labels[?k] == dyn(oldObject).metadata.?labels[?k])))";
    }

    /**
     * T2: a token Secret is a token for ever, bound to no pod. One that is there already can be turned to another account
     * by its annotation.
     */
    static AdmissionPolicy tokenSecrets(PolicyValues values) {
        return AdmissionPolicy.always(
                        "t2",
                        "tokens that live in a Secret for ever",
                        List.of(new Resources("", List.of("secrets"), List.of("CREATE", "UPDATE"))),
                        List.of(),
                        List.of(
                                new Validation(
                                        "request.namespace == '" + KUBE_SYSTEM + "'",
                                        "holdpoint/T2: Service account token Secrets are denied in Holdpoint's"
                                                + " namespaces, because their tokens never expire. For an agent, run `holdpoint"
                                                + " agent kubeconfig`. Otherwise use a service account in another namespace."),
                                new Validation(
                                        "request.namespace != '" + KUBE_SYSTEM
                                                + "' || !(object.metadata.?annotations[?'kubernetes.io/service-account.name']"
                                                + ".orValue('') in " + Cel.strings(Cel.TRUSTED) + ") || "
                                                + ends(values),
                                        "holdpoint/T2: A token Secret is denied for this built-in controller, which"
                                                + " Holdpoint's admission policies trust. Use another service account.")))
                .in(Stream.concat(Cel.NAMESPACES.stream(), Stream.of(KUBE_SYSTEM))
                        .toList())
                .when(
                        "a-token",
                        "object.?type.orValue('') == 'kubernetes.io/service-account-token' && !" + Cel.unchanged());
    }

    /**
     * Parts of OpenShift's network have a name of their own on each node, and ask by it for their next certificate, as the node did for
     * the first. They only ask: whoever approves is named by the installation.
     */
    private static final String NETWORKS = "(object.spec.signerName == 'kubernetes.io/kube-apiserver-client'"
            + " && (request.userInfo.username.startsWith('system:ovn-node:')"
            + " || request.userInfo.username.startsWith('system:multus:')))";

    /**
     * T3: a client certificate is whoever it says. A hand-approved request for a node's name got the attestor's genuine
     * token, and two for the group holdpoint-breakglass counted as two people. A kubelet's serving certificate may name any
     * server, the API server too, and the same authority signs it; people may go on approving what nodes ask. What EKS signs
     * for servers may as well.
     */
    static AdmissionPolicy certificates(PolicyValues values) {
        return AdmissionPolicy.always(
                        "t3",
                        "people and nodes made by a certificate",
                        List.of(
                                new Resources(
                                        "certificates.k8s.io",
                                        List.of("certificatesigningrequests"),
                                        List.of("CREATE")),
                                new Resources(
                                        "certificates.k8s.io",
                                        List.of("certificatesigningrequests/approval"),
                                        List.of("UPDATE"))),
                        List.of(
                                new Named("approval", "has(request.subResource) && request.subResource == 'approval'"),
                                new Named(
                                        "bootstraps",
                                        "has(request.userInfo.groups)"
                                                + " && request.userInfo.groups.exists(g, g == 'system:bootstrappers')"),
                                new Named("serves", "object.spec.signerName == '" + SERVING + "'"),
                                new Named("of_eks", "object.spec.signerName == '" + OF_EKS + "'"),
                                // Whose own programs need certificates, as OpenShift's do.
                                new Named("agreed", signs(values))),
                        List.of(
                                new Validation(
                                        "variables.approval || variables.serves || variables.agreed || " + Cel.NODES
                                                + " || " + NETWORKS + " || variables.bootstraps || "
                                                + joinsNodes(values),
                                        "holdpoint/T3: Only nodes may request a client certificate for the API server."
                                                + " Sign people in through the cluster's identity provider. If this user adds"
                                                + " nodes, list it in the chart value `joiners`."),
                                new Validation(
                                        "!variables.approval || variables.of_eks || variables.agreed || "
                                                + Cel.system(values, "certificate-controller") + " || "
                                                + joinsNodes(values),
                                        "holdpoint/T3: Only the certificate controller may approve a client certificate"
                                                + " for the API server. Use another signer. If this user adds nodes, list it in"
                                                + " the chart value `joiners`."),
                                new Validation(
                                        "!variables.serves || variables.agreed || " + Cel.NODES,
                                        "holdpoint/T3: Only nodes may request a kubelet serving certificate, because"
                                                + " its holder could pose as the API server. Use another signer."),
                                new Validation(
                                        "!variables.of_eks || variables.agreed || " + Cel.installer(values),
                                        "holdpoint/T3: Only the installer may approve a certificate of this EKS signer,"
                                                + " because its holder could pose as the API server. Ask the installer, or add"
                                                + " SIGNER=USER to the chart value `joiners`.")))
                .when(
                        "believed",
                        "object.spec.signerName.startsWith('kubernetes.io/kube-apiserver-client')"
                                + " || (object.spec.signerName == '" + SERVING + "' && request.operation == 'CREATE')"
                                + " || (object.spec.signerName == '" + OF_EKS + "' && request.operation == 'UPDATE')");
    }

    /** T3, the other way to a node's name: whoever holds a bootstrap token may ask for one. */
    static AdmissionPolicy bootstrapTokens(PolicyValues values) {
        return AdmissionPolicy.always(
                        "t3b",
                        "nodes made by a bootstrap token",
                        List.of(new Resources("", List.of("secrets"), List.of("CREATE", "UPDATE"))),
                        List.of(),
                        List.of(new Validation(
                                Cel.installer(values) + " || " + joins(values),
                                "holdpoint/T3B: Only the installer may write a bootstrap token, because a node"
                                        + " that joins with it can get Holdpoint's tokens. Ask the installer, or add this"
                                        + " user to the chart value `joiners`.")))
                .in(List.of(KUBE_SYSTEM))
                .when(
                        "a-bootstrap-token",
                        "object.?type.orValue('') == 'bootstrap.kubernetes.io/token' && !" + Cel.unchanged());
    }

    /** Filled in from what a caller chose. Two braces in a row would be the chart's own. */
    private static final String TEMPLATE = "'{' + '{'";

    /**
     * T4: EKS takes names and groups from a ConfigMap, so whoever writes it could be two people. Its entries are YAML in a text:
     * a group may also be written with escapes, or be filled in.
     */
    static AdmissionPolicy mappedPeople(PolicyValues values) {
        return AdmissionPolicy.always(
                        "t4",
                        "people of holdpoint-breakglass made by a ConfigMap",
                        List.of(new Resources("", List.of("configmaps"), List.of("CREATE", "UPDATE"))),
                        List.of(
                                new Named("now", "dyn(object).?data.orValue({})"),
                                new Named("was", "oldObject == null ? {} : dyn(oldObject).?data.orValue({})"),
                                new Named("named", names("variables.now") + " || " + names("variables.was")),
                                new Named(
                                        "hidden",
                                        "variables.now.exists(k, variables.now[k].matches('[!" + BACKSLASH + "]')"
                                                + " || variables.now[k].replace('system:node:' + " + TEMPLATE
                                                + ", '').replace(',', '\\n').split('\\n').exists(line, line.contains("
                                                + TEMPLATE
                                                + ") && !line.matches('" + USERNAME + "')))")),
                        List.of(
                                new Validation(
                                        "variables.now == variables.was || !(variables.named || variables.hidden) || "
                                                + Cel.installer(values),
                                        "holdpoint/T4: Only the installer may change aws-auth while it names the group"
                                                + " holdpoint-breakglass, or has a template or an escape that could hide that"
                                                + " name. Assign the group with EKS access entries, and remove it from aws-auth.")))
                .in(List.of(KUBE_SYSTEM))
                .when("of-eks", "object.metadata.?name.orValue('') == 'aws-auth'");
    }

    private static String names(String data) {
        return data + ".exists(k, " + data + "[k].contains('holdpoint-breakglass'))";
    }

    /** A node's certificate, and no person's: whoever makes people counts as two of them. */
    private static String joinsNodes(PolicyValues values) {
        return "(object.spec.signerName == 'kubernetes.io/kube-apiserver-client-kubelet' && " + joins(values) + ")";
    }

    /** Named for this signer, and in person: whoever asks for or approves such a certificate may name anybody. */
    private static String signs(PolicyValues values) {
        return "object.spec.signerName + '=' + request.userInfo.username in " + Cel.strings(values.joiners())
                + " && (!request.userInfo.username.startsWith('system:serviceaccount:') || " + Cel.BY_TOKEN + ")";
    }

    /** Some clouds let machines of their own ask and approve. */
    private static String joins(PolicyValues values) {
        return "request.userInfo.username in " + Cel.strings(values.joiners());
    }
}
