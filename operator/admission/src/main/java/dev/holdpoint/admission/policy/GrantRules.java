package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Resources;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.util.List;

/**
 * Admission policies P1 and R3: who may write a grant, by which the API server can check an approval, and the apply Job
 * that requires one.
 */
final class GrantRules {
    /** Places where the fact would be planted. */
    static final List<String> PLACES = List.of(Cel.APPROVALS, "holdpoint-none");

    private GrantRules() {}

    /** P1: only the attestor writes grants, and a grant is about one plan. */
    static AdmissionPolicy grants(PolicyValues values) {
        return AdmissionPolicy.always(
                        "p1",
                        "forged, old and blanket grants",
                        List.of(new Resources(
                                "rbac.authorization.k8s.io",
                                List.of("roles", "rolebindings"),
                                List.of("CREATE", "UPDATE", "DELETE"))),
                        List.of(
                                Cel.attestor(),
                                new Named("gone", "request.operation == 'DELETE'"),
                                new Named("binding", "request.resource.resource == 'rolebindings'"),
                                // A Role without rules has null there, which no optional catches.
                                new Named(
                                        "rules",
                                        "variables.gone || variables.binding || dyn(object.rules) == null ? dyn([])"
                                                + " : dyn(object.rules)"),
                                new Named("grant", """
                                variables.binding
                                  ? object.roleRef.kind == 'Role' && object.roleRef.name == object.metadata.name
                                    && size(object.?subjects.orValue([])) == 1
                                    && object.subjects[0].kind == 'ServiceAccount'
                                    && object.subjects[0].name == 'approved-plans'
                                    && object.subjects[0].?namespace.orValue('') == 'holdpoint-approvals'
                                  : size(variables.rules) == 1
                                    && variables.rules[0].?apiGroups.orValue([]) == ['holdpoint.dev']
                                    && variables.rules[0].?resources.orValue([]) == ['approvedplans']
                                    && variables.rules[0].?verbs.orValue([]) == ['apply']
                                    && variables.rules[0].?resourceNames.orValue([]) == [object.metadata.name]"""),
                                new Named(
                                        "installation",
                                        Cel.installer(values)
                                                + " && !variables.gone && object.metadata.name.startsWith('holdpoint-') && ("
                                                + """
                                variables.binding
                                  ? object.roleRef.kind == 'Role'
                                    && object.?subjects.orValue([]).all(s, s.kind == 'ServiceAccount'
                                        && s.?namespace.orValue('') == 'holdpoint-system' && s.name == 'attestor')
                                  : variables.rules.all(r,
                                        r.?apiGroups.orValue([]) == ['rbac.authorization.k8s.io']))""")),
                        List.of(
                                new Validation(
                                        "variables.attestor || variables.installation || " + Cel.unchanged(),
                                        "holdpoint/P1: Only the attestor may change Roles and RoleBindings in this"
                                                + " namespace, because they permit applies. To get a plan applied, have people"
                                                + " approve its change."),
                                new Validation(
                                        "!variables.attestor || (request.namespace == '" + Cel.APPROVALS
                                                + "' && (variables.gone"
                                                + " ? !oldObject.metadata.name.startsWith('holdpoint-')"
                                                + " : request.operation == 'CREATE' && variables.grant"
                                                + " && !object.metadata.name.startsWith('holdpoint-')))",
                                        "holdpoint/P1: The attestor may only create or delete a grant: one Role and one"
                                                + " RoleBinding with the same name, for one plan. To get a new grant, have people"
                                                + " approve the change.")))
                .in(PLACES);
    }

    /**
     * R3: no apply without a grant; a grant that stands everywhere is none. Asked of the Job, and of its pod once more:
     * whoever passes for the job controller starts nothing either.
     */
    static AdmissionPolicy applyRuns() {
        return AdmissionPolicy.always(
                        "r3",
                        "starting an unapproved plan",
                        List.of(
                                new Resources("batch", List.of("jobs"), List.of("CREATE")),
                                new Resources("", List.of("pods"), List.of("CREATE"))),
                        List.of(
                                new Named("run", "dyn(object)"),
                                new Named("about", "variables.run.metadata.?labels.orValue({})"),
                                new Named(
                                        "plan",
                                        "variables.run.metadata.?annotations[?'holdpoint.dev/plan-digest'].orValue('')"),
                                new Named("grant", """
                                variables.plan.matches('^[0-9a-f]{64}$')
                                  ? variables.about[?'holdpoint.dev/change-uid'].orValue('') + '-r'
                                    + variables.about[?'holdpoint.dev/round'].orValue('') + '-'
                                    + variables.plan.substring(0, 32) + '-'
                                    + variables.about[?'holdpoint.dev/stack'].orValue('')
                                  : 'none'"""),
                                new Named("account", """
                                request.resource.resource == 'pods'
                                  ? variables.run.spec.?serviceAccountName.orValue('')
                                  : variables.run.spec.template.spec.?serviceAccountName.orValue('')""")),
                        List.of(
                                new Validation(
                                        asked(Cel.APPROVALS),
                                        "holdpoint/R3: This apply cannot start, because the attestor has not granted"
                                                + " this plan for this change, round and stack. Have people approve the change."),
                                new Validation(
                                        "!" + asked("holdpoint-none"),
                                        "holdpoint/R3: No apply can start, because RBAC gives the service account"
                                                + " approved-plans access to every plan. Find and delete the ClusterRoleBinding"
                                                + " that includes it."),
                                new Validation(
                                        "variables.account == variables.about[?'holdpoint.dev/stack'].orValue('none')",
                                        "holdpoint/R3: An apply run must use the service account of its own stack."
                                                + " Propose a change, and the operator starts its runs.")))
                .in(List.of(Cel.RUNS_APPLY));
    }

    private static String asked(String namespace) {
        return "authorizer.serviceAccount('" + Cel.APPROVALS + "', 'approved-plans').group('" + Cel.GROUP
                + "').resource('approvedplans').namespace('" + namespace
                + "').name(variables.grant).check('apply').allowed()";
    }
}
