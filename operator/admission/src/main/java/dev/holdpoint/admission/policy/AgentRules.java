package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Resources;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import dev.holdpoint.core.intake.AgentNames;
import java.util.List;

/** Admission policies A: the only requests that agents may make, whatever RBAC allows. */
final class AgentRules {
    private AgentRules() {}

    /** A1: the jail. It looks at every request of an agent, so it must name what is allowed, never what is not. */
    static AdmissionPolicy jail(PolicyValues values) {
        String agent = "request.userInfo.username.startsWith('system:serviceaccount:holdpoint-agents:')"
                + " || request.userInfo.username.startsWith('" + AgentNames.LOGIN + "')"
                + " || (has(request.userInfo.groups) && request.userInfo.groups.exists(g, g =="
                + " 'system:serviceaccounts:holdpoint-agents')) || request.userInfo.username in "
                + Cel.strings(values.agents());
        return AdmissionPolicy.always(
                        "a1",
                        "an agent using any permission that sloppy RBAC gave it",
                        List.of(new Resources("*", List.of("*/*"), List.of("*"))),
                        List.of(new Named(
                                "change",
                                "request.resource.group == 'holdpoint.dev'"
                                        + " && request.resource.resource == 'infrastructurechanges'"
                                        + " && (!has(request.subResource) || request.subResource == '')")),
                        List.of(new Validation(
                                """
                        variables.change && ((request.operation == 'CREATE' && !dyn(object).spec.?source.?state.hasValue())
                          || (request.operation == 'UPDATE'
                              && oldObject.spec.requester == request.userInfo.username
                              && (has(object.spec.withdrawal)
                                    || (dyn(oldObject).spec.?draft.orValue(false) && !dyn(object).spec.?draft.orValue(true)))))""",
                                "holdpoint/A1: An agent may only create an InfrastructureChange, and withdraw"
                                        + " its own or mark it ready. Propose this as a change, which people review and"
                                        + " Holdpoint applies. Only a person may import a state.")))
                .when("is-an-agent", agent);
    }

    /**
     * A2: spec.requester must equal the authenticated user. Only the controller creates changes for pull requests and unapplied
     * commits, and it creates and withdraws no others.
     */
    static AdmissionPolicy trueIdentity() {
        return AdmissionPolicy.always(
                "a2",
                "a change in somebody else's name, or one that plants metadata for later",
                List.of(new Resources(Cel.GROUP, List.of("infrastructurechanges"), List.of("CREATE", "UPDATE"))),
                List.of(
                        Cel.controller(),
                        new Named("reserved", """
                                object.metadata.?annotations.orValue({}).exists(k, k.startsWith('holdpoint.dev/')
                                    && oldObject.?metadata.?annotations[k] != object.metadata.?annotations[k])
                                  || object.metadata.?labels.orValue({}).exists(k, k.startsWith('holdpoint.dev/')
                                    && oldObject.?metadata.?labels[k] != object.metadata.?labels[k])"""),
                        new Named("pullRequest", "object.spec.?source.?pullRequest.hasValue()"),
                        new Named("unapplied", "object.spec.?source.?unapplied.hasValue()")),
                List.of(
                        new Validation(
                                """
                                request.operation != 'CREATE'
                                  || object.spec.requester == request.userInfo.username
                                  || (variables.controller && object.spec.requester.matches('^forge:.+:[^:]+$'))""",
                                "holdpoint/A2: spec.requester must be your own user name. Use the name that"
                                        + " `kubectl auth whoami` prints."),
                        new Validation(
                                "request.operation != 'CREATE' || variables.controller"
                                        + " || !object.spec.requester.startsWith('forge:')",
                                "holdpoint/A2: Only the operator may name a requester that starts with forge:."
                                        + " Set spec.requester to your own user name."),
                        new Validation(
                                "request.operation != 'CREATE' || variables.controller"
                                        + " || !(variables.pullRequest || variables.unapplied)",
                                "holdpoint/A2: Only the operator may create a change with source.pullRequest or"
                                        + " source.unapplied. Use source.git or source.files."),
                        new Validation(
                                """
                                request.operation != 'CREATE' || !variables.controller
                                  || (object.spec.requester.startsWith('forge:') ? variables.pullRequest : variables.unapplied)""",
                                "holdpoint/A2: The operator may create a change only for a pull request, in its"
                                        + " author's name, or for unapplied commits, in its own. Create other changes as"
                                        + " an agent."),
                        new Validation(
                                """
                                request.operation != 'UPDATE' || !variables.controller
                                  || ((variables.pullRequest || variables.unapplied) && has(object.spec.withdrawal))
                                || (variables.pullRequest && oldObject.spec.?draft.orValue(false) && !object.spec.?draft.orValue(true))""",
                                "holdpoint/A2: The operator may only withdraw a change that it created, or mark"
                                        + " it ready. Ask the requester to set spec.withdrawal."),
                        new Validation(
                                "variables.controller || (" + Cel.none("ownerReferences") + " && "
                                        + Cel.none("finalizers") + ")",
                                "holdpoint/A2: A change cannot have ownerReferences or finalizers. Remove them."),
                        new Validation(
                                "variables.controller || !variables.reserved",
                                "holdpoint/A2: Annotations and labels that start with holdpoint.dev/ are"
                                        + " reserved. Use another prefix.")));
    }
}
