package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Resources;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Admission policy F5: who may make each phase transition of a change, and write each status field. The CRD's
 * validation rules (F2) define the valid transitions.
 */
final class ChangeStatusRule {
    private static final List<String> CONTROLLER_EDGES = Stream.concat(
                    Stream.of(
                            ">Pending",
                            "Pending>Open",
                            "Open>Planning",
                            "Planning>AwaitingApproval",
                            "Planning>Reviewed",
                            "Reviewed>Planning",
                            "Planning>Drafted",
                            "Drafted>Planning",
                            "Pending>Refused",
                            "Open>Refused",
                            "Planning>Refused",
                            "Planning>Failed",
                            "Refused>Planning",
                            "AwaitingApproval>Planning",
                            "Approved>Planning",
                            "Rejected>Planning"),
                    Stream.of(
                                    "Pending",
                                    "Open",
                                    "Planning",
                                    "Refused",
                                    "Reviewed",
                                    "Drafted",
                                    "AwaitingApproval",
                                    "Rejected",
                                    "Approved")
                            .flatMap(from -> Stream.of("Withdrawn", "Superseded", "Expired", "Merged")
                                    .map(to -> from + ">" + to)))
            .toList();

    private static final List<String> ATTESTOR_EDGES = List.of(
            "AwaitingApproval>Approved",
            "AwaitingApproval>Rejected",
            "Rejected>AwaitingApproval",
            "Rejected>Planning",
            "Approved>Failed",
            "Applying>Failed");

    private static final List<String> APPLY_EDGES = List.of("Approved>Applying", "Applying>Applied", "Applying>Failed");

    /** The name that users know, for each CEL variable that identifies a writer. */
    private static final Map<String, String> WRITERS =
            Map.of("controller", "operator", "attestor", "attestor", "apply", "apply run");

    private ChangeStatusRule() {}

    static AdmissionPolicy policy() {
        return AdmissionPolicy.always(
                "f5",
                "the controller acting as attestor and back, and anybody else writing a status",
                List.of(new Resources(Cel.GROUP, List.of("infrastructurechanges/status"), List.of("CREATE", "UPDATE"))),
                variables(),
                List.of(
                        new Validation(
                                "variables.controller || variables.attestor || variables.apply",
                                "holdpoint/F5: Only the operator, the attestor and the stack's apply run may"
                                        + " update the status of a change. To approve it, use its pull request or"
                                        + " `holdpoint approve`."),
                        new Validation(
                                "!variables.moves || (variables.controller && variables.edge in "
                                        + Cel.strings(CONTROLLER_EDGES) + ")"
                                        + " || (variables.attestor && variables.edge in "
                                        + Cel.strings(ATTESTOR_EDGES) + ")"
                                        + " || (variables.apply && variables.edge in " + Cel.strings(APPLY_EDGES) + ")",
                                "holdpoint/F5: This component may not make this phase transition. Approve,"
                                        + " reject or withdraw the change, and Holdpoint updates the phase."),
                        new Validation(
                                """
                                variables.edge != 'Rejected>Planning' || variables.attestor
                                  || object.?status.?round.orValue(0) > oldObject.?status.?round.orValue(0)""",
                                "holdpoint/F5: A rejected round cannot be planned again. Raise status.round to"
                                        + " start a new one."),
                        only("attestor", "approval", "votes", "stop", "rejections"),
                        only(
                                "controller",
                                "branch",
                                "baseCommit",
                                "plan",
                                "round",
                                "run",
                                "findings",
                                "tier",
                                "summary",
                                "diff",
                                "draft",
                                "pullRequest"),
                        only("apply", "order", "progress"),
                        order(),
                        outcome()));
    }

    private static List<Named> variables() {
        return List.of(
                Cel.POD,
                Cel.controller(),
                Cel.attestor(),
                new Named(
                        "apply",
                        "variables.pod != '' && request.userInfo.username == '" + Cel.APPLY_ACCOUNTS
                                + "' + oldObject.spec.stacks[0]"),
                new Named("from", "oldObject.?status.?phase.orValue('')"),
                new Named("to", "object.?status.?phase.orValue('')"),
                new Named("moves", "variables.from != variables.to"),
                new Named("edge", "variables.from + '>' + variables.to"));
    }

    private static Validation only(String writer, String... fields) {
        String unchanged = Stream.of(fields)
                .map(field -> "object.?status.?" + field + " == oldObject.?status.?" + field)
                .collect(Collectors.joining(" && "));
        return new Validation(
                "variables." + writer + " || (" + unchanged + ")",
                "holdpoint/F5: Only the " + WRITERS.get(writer) + " may set "
                        + Stream.of(fields).map(field -> "status." + field).collect(Collectors.joining(", "))
                        + ". Propose, approve or withdraw the change instead.");
    }

    /** The pod that claimed the order says so in the same write as Applying, and only it goes on from there. */
    private static Validation order() {
        return new Validation(
                """
                !variables.apply
                  || (variables.edge == 'Approved>Applying' && object.?status.?order.?podUid.orValue('') == variables.pod)
                  || (variables.from == 'Applying' && oldObject.?status.?order.?podUid.orValue('') == variables.pod
                      && object.?status.?order == oldObject.?status.?order)
                  || (variables.from == 'Approved' && !variables.moves
                      && object.?status.?order == oldObject.?status.?order
                      && object.?status.?progress == oldObject.?status.?progress
                    && object.?status.?outcome == oldObject.?status.?outcome)""",
                "holdpoint/F5: Only the apply pod in status.order.podUid may report on this"
                        + " apply. Wait until that pod has finished.");
    }

    private static Validation outcome() {
        String same = Stream.of("result", "message", "serialBefore", "serialAfter", "orphans")
                .map(field -> "object.?status.?outcome.?" + field + " == oldObject.?status.?outcome.?" + field)
                .collect(Collectors.joining(" && "));
        return new Validation(
                "object.?status.?outcome == oldObject.?status.?outcome || variables.apply"
                        + " || (variables.attestor && variables.to == 'Failed')"
                        + " || (variables.controller && variables.edge == 'Planning>Failed')"
                        + " || (variables.controller && variables.from == 'Applied' && " + same + ")",
                "holdpoint/F5: Only the apply run may set status.outcome, or the attestor if"
                        + " that run is lost; the operator may only add the merge or a failed plan. Wait"
                        + " for them to report the result.");
    }
}
