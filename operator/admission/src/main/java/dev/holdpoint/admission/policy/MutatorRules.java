package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Resources;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.util.List;

/**
 * Admission policy G2: no webhook may rewrite Holdpoint's requests before validation, or receive the tokens of runs.
 */
final class MutatorRules {
    /** Groups of ours, whatever namespace they are in, or in none; and those that say who somebody is and what they may. */
    static final List<String> ANYWHERE = List.of(
            "*",
            "holdpoint.dev",
            "apiextensions.k8s.io",
            "admissionregistration.k8s.io",
            "apiregistration.k8s.io",
            "certificates.k8s.io",
            "authentication.k8s.io",
            "authorization.k8s.io");

    static final String ROLES = "rbac.authorization.k8s.io";

    /** Of that group: they are in no namespace, so no selector leaves ours out. */
    static final List<String> OF_THE_CLUSTER = List.of("*", "clusterroles", "clusterrolebindings");

    /** In our namespaces. */
    static final List<String> KINDS = List.of(
            "*",
            "pods",
            "secrets",
            "configmaps",
            "serviceaccounts",
            "resourcequotas",
            "limitranges",
            "leases",
            "deployments",
            "replicasets",
            "jobs",
            "cronjobs",
            "roles",
            "rolebindings",
            "networkpolicies");

    private static final String GROUPS =
            "['', 'apps', 'batch', 'coordination.k8s.io', 'networking.k8s.io', '" + ROLES + "']";

    /** No label that an object of ours is born with. */
    private static final String FOREIGN =
            "!['holdpoint.dev/', 'batch.kubernetes.io/', 'app.kubernetes.io/', 'job-name',"
                    + " 'controller-uid', 'pod-template-hash'].exists(p, k.startsWith(p))";

    /** What a webhook that looks at everything says to be sent no token; policy engines take conditions as a setting. */
    private static final String NO_TOKENS = "request.resource.group != 'authentication.k8s.io'";

    /** A policy engine proves by one that it is asked. Those of ours have no label, and rule G4 lets nobody write one on them. */
    private static final String LABELLED_LEASES =
            "(r.?resources.orValue(['*']) == ['leases'] && size(h.which.?matchLabels.orValue({})) > 0)";

    private MutatorRules() {}

    /**
     * Webhooks, and in the static profile mutating policies too: docs/security/admission-policies.md. One that matched Holdpoint's objects before Holdpoint was
     * installed stays, may renew its certificates and match less; {@code doctor} finds it.
     */
    static AdmissionPolicy mutators(PolicyValues values) {
        return AdmissionPolicy.always(
                "g2",
                "rewriting a request between its writer and the rules, and reading the tokens of runs on their way",
                List.of(new Resources(
                        "admissionregistration.k8s.io",
                        List.of(
                                "mutatingwebhookconfigurations",
                                "mutatingadmissionpolicies",
                                "validatingwebhookconfigurations"),
                        List.of("CREATE", "UPDATE"))),
                List.of(
                        new Named("hooks", hooks("object")),
                        new Named("before", "oldObject == null ? [] : " + hooks("oldObject")),
                        new Named(
                                "fresh",
                                "variables.hooks == variables.before ? [] : variables.hooks.filter(h,"
                                        + " !variables.before.exists(b, " + covers() + "))"),
                        new Named(
                                "agreed",
                                "object.metadata.name in " + Cel.strings(values.mutators()) + " && "
                                        + Cel.installer(values)),
                        new Named("validating", "request.resource.resource == 'validatingwebhookconfigurations'"),
                        new Named("told", "variables.before.filter(b, !(" + sparesTokens("b") + ")).map(b, b.server)")),
                List.of(
                        new Validation(
                                "variables.agreed || variables.validating || variables.fresh.all(h, h.rules.all(r, !"
                                        + any("apiGroups", "g", "g in " + Cel.strings(ANYWHERE))
                                        + " && !(" + any("apiGroups", "g", "g == '" + ROLES + "'") + " && "
                                        + any("resources", "k", "k.split('/')[0] in " + Cel.strings(OF_THE_CLUSTER))
                                        + ")))",
                                "holdpoint/G2: This webhook or policy could modify resources that Holdpoint"
                                        + " relies on: holdpoint.dev, cluster roles, token reviews, or all API groups."
                                        + " Limit it to the API groups that it needs, or add it to the chart value"
                                        + " `mutators` and have the installer apply it."),
                        new Validation(
                                "variables.agreed || " + written(values)
                                        + " || variables.validating || variables.fresh.all(h, "
                                        + elsewhere(Cel.strings(Cel.GUARDED)) + " || h.rules.all(r, !("
                                        + any("apiGroups", "g", "g in " + GROUPS) + " && "
                                        + any("resources", "k", "k.split('/')[0] in " + Cel.strings(KINDS)) + ") || ("
                                        + born() + ") || " + LABELLED_LEASES + "))",
                                "holdpoint/G2: This webhook or policy could modify Holdpoint's pods, Secrets or"
                                        + " permissions. Exclude Holdpoint's namespaces (namespaceSelector:"
                                        + " app.kubernetes.io/part-of NotIn [holdpoint]), or add it to the chart value"
                                        + " `mutators`, as NAME=USER if the installer does not apply it."),
                        new Validation(
                                "variables.agreed || " + written(values)
                                        + " || !variables.validating || variables.fresh.all(h,"
                                        + " h.server in variables.told || " + sparesTokens("h") + ")",
                                "holdpoint/G2: This webhook would receive the tokens of Holdpoint's runs in"
                                        + " TokenReviews. Limit it to the API groups that it needs, add the match"
                                        + " condition " + NO_TOKENS
                                        + ", or add it to the chart value `mutators`, as NAME=USER if the installer does"
                                        + " not apply it.")));
    }

    /** By the user who is named with it, in person. No name of an object has a {@code =} in it. */
    private static String written(PolicyValues values) {
        return "object.metadata.name + '=' + request.userInfo.username in " + Cel.strings(values.mutators())
                + " && (!request.userInfo.username.startsWith('system:serviceaccount:') || " + Cel.BY_TOKEN + ")";
    }

    /**
     * True when all that the webhook {@code h} is asked was asked of {@code b} before. Some engines write their own ones anew, in
     * another order; AKS adds selectors to all of them, and tools take those out again.
     */
    private static String covers() {
        // Our namespaces have no such labels, so these leave none of them out.
        String idle = "(e.operator in ['NotIn', 'DoesNotExist'] && !" + NamespaceLabels.asked("e.key") + ") || ";
        return "b.whom == h.whom && " + narrower("where", idle) + " && " + narrower("which", "")
                + " && b.unless.all(c, c in h.unless) && h.rules.all(r, b.rules.exists(q, " + part("apiGroups") + " && "
                + part("apiVersions") + " && " + part("resources") + " && " + part("operations")
                + " && (q.?scope.orValue('*') == '*' || q.?scope == r.?scope)))";
    }

    private static String narrower(String selector, String idle) {
        String labels = "." + selector + ".?matchLabels.orValue({})";
        String expressions = "." + selector + ".?matchExpressions.orValue([])";
        return "b" + labels + ".all(k, b" + labels + "[?k] == h" + labels + "[?k]) && b" + expressions + ".all(e, "
                + idle + "e in h" + expressions + ")";
    }

    private static String part(String list) {
        return "r.?" + list + ".orValue(['*']).all(v, v in q.?" + list + ".orValue(['*']))";
    }

    /** True when this webhook is sent no review of a token. */
    private static String sparesTokens(String hook) {
        return hook + ".unless.exists(c, c.expression.replace('\"', \"'\") == \"" + NO_TOKENS + "\") || " + hook
                + ".rules.all(r, r.?scope.orValue('*') == 'Namespaced' || !("
                + any("apiGroups", "g", "g in ['*', 'authentication.k8s.io']") + " && "
                + any(
                        "resources",
                        "k",
                        "k.split('/')[0] in ['*', 'tokenreviews'] && (k + '/').split('/')[1] in ['', '*']")
                + "))";
    }

    /** True when this is true of one entry of a list in the rule {@code r}. */
    private static String any(String list, String name, String cel) {
        return "r.?" + list + ".orValue(['*']).exists(" + name + ", " + cel + ")";
    }

    /**
     * What a configuration or policy matches and who it asks, in one form. The certificate of whom it asks may change: it is
     * renewed.
     */
    private static String hooks(String object) {
        return "(has(dyn(" + object + ").webhooks) ? dyn(" + object
                + ").webhooks.map(w, {'rules': dyn(w.?rules.orValue([])),"
                + " 'where': dyn(w.?namespaceSelector.orValue({})), 'which': dyn(w.?objectSelector.orValue({})),"
                + " 'unless': dyn(w.?matchConditions.orValue([])),"
                + " 'whom': dyn([dyn(w.?clientConfig.?url.orValue('')), dyn(w.?clientConfig.?service.orValue({}))]),"
                + " 'server': dyn([w.?clientConfig.?url.orValue(''), w.?clientConfig.?service.?namespace.orValue(''),"
                + " w.?clientConfig.?service.?name.orValue('')])})"
                + " : [{'rules': dyn(dyn(" + object + ").?spec.?matchConstraints.?resourceRules.orValue([])),"
                + " 'where': dyn(dyn(" + object + ").?spec.?matchConstraints.?namespaceSelector.orValue({})),"
                + " 'which': dyn({}), 'unless': dyn([]), 'whom': dyn(dyn(" + object + ").?spec), 'server': dyn([])}])";
    }

    /** True when a selector leaves out all namespaces of ours. */
    private static String elsewhere(String ours) {
        String names = Cel.strings(List.of(NamespaceLabels.NAME, NamespaceLabels.HELMS_NAME));
        return "h.where.?matchLabels.orValue({}).exists(k, !" + NamespaceLabels.asked("k") + " || (k in " + names
                + " && !(h.where.matchLabels[k] in " + ours + ")))"
                + " || h.where.?matchExpressions.orValue([]).exists(e, (e.operator in ['In', 'Exists'] && !"
                + NamespaceLabels.asked("e.key") + ") || (e.key in " + names
                + " && e.operator == 'In' && !e.values.exists(v, v in " + ours + ")) || (e.key == '"
                + NamespaceLabels.NAME + "' && e.operator == 'NotIn' && " + ours
                + ".all(n, n in e.values)) || (e.key == '" + NamespaceLabels.PART_OF
                + "' && e.operator == 'NotIn' && 'holdpoint' in e.values))";
    }

    /**
     * True when only pods at their birth are matched, by a label that none of ours is born with: a mesh for pods that ask for
     * it. Later anybody may put a label on one, and whoever rewrites its status says that it has ended.
     */
    private static String born() {
        return "r.?operations.orValue(['*']) == ['CREATE'] && r.?resources.orValue(['*']) == ['pods']"
                + " && (h.which.?matchLabels.orValue({}).exists(k, " + FOREIGN
                + ") || h.which.?matchExpressions.orValue([]).exists(e, e.operator in ['In', 'Exists'] && [e.key].exists(k, "
                + FOREIGN + ")))";
    }
}
