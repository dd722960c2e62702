package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** What an agent asks for: the pull request as a Kubernetes object. */
@JsonClassDescription(
        "A proposed edit to one or more stacks. Holdpoint plans it, collects approvals and applies the approved plan.")
@Group(Holdpoint.GROUP)
@Version(Holdpoint.VERSION)
@Plural("infrastructurechanges")
@ShortNames("ichg")
@AdditionalPrinterColumn(name = "Stack", jsonPath = ".status.stack")
@AdditionalPrinterColumn(name = "PR", jsonPath = ".status.reviewAt")
@AdditionalPrinterColumn(name = "Plan", jsonPath = ".status.summary")
@AdditionalPrinterColumn(name = "Tier", jsonPath = ".status.tier")
@AdditionalPrinterColumn(name = "Approvals", jsonPath = ".status.approvals")
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase")
@AdditionalPrinterColumn(name = "Next actor", jsonPath = ".status.nextActor")
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(name = "Message", jsonPath = ".status.message")
@ValidationRule(
        value = ChangeRules.SPEC_IMMUTABLE,
        message = "holdpoint/F1: a change is immutable once created; set spec.withdrawal and create a new one")
@ValidationRule(
        value = ChangeRules.LEGAL_EDGES,
        message = "holdpoint/F2: this phase transition is not allowed; Holdpoint sets the phase,"
                + " and status.message says what the change waits for")
@ValidationRule(
        value = ChangeRules.ROUND_RISES,
        message = "holdpoint/F2: status.round cannot decrease; Holdpoint starts the next round" + " itself")
@ValidationRule(
        value = ChangeRules.NO_REMOVAL,
        message = "holdpoint/F2: recorded status fields cannot be removed; set spec.withdrawal"
                + " and create a new change")
@ValidationRule(
        value = ChangeRules.APPROVAL_FITS,
        message =
                "holdpoint/F3: the approval is not for this plan, head and round, or has too few distinct, unbarred approvers;"
                        + " people approve by signed tags in Git (APPROVE.txt on the change's branch)")
@ValidationRule(
        value = ChangeRules.PLAN_FIXED,
        message = "holdpoint/F4: a round's plan cannot be changed; set spec.withdrawal and create" + " a new change")
@ValidationRule(
        value = ChangeRules.APPROVAL_FIXED,
        message = "holdpoint/F4: a round's approval cannot be changed; withdraw the change if it"
                + " must not be applied")
public class InfrastructureChange extends CustomResource<ChangeSpec, ChangeStatus> implements Namespaced {
    private static final long serialVersionUID = 1L;
}
