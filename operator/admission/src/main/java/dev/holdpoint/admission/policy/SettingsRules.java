package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Resources;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.util.List;
import java.util.stream.Stream;

/** Admission policies S: who may write settings and plans. */
final class SettingsRules {
    private static final List<String> SETTINGS = List.of(
            "infrastructurestacks", "changerepositories", "changepolicies", "approverrosters", "deletionguards");

    private static final List<String> WRITTEN = Stream.concat(
                    SETTINGS.stream(), Stream.of("breakglasses", "stackstates"))
            .flatMap(plural -> plural.equals("stackstates") ? Stream.of(plural) : Stream.of(plural, plural + "/status"))
            .toList();

    private SettingsRules() {}

    /** S1: the installer writes settings; signatures decide whether they count. The attestor may create a StackState, and deliver all settings but a repository and a first roster. */
    static AdmissionPolicy installerWrites(PolicyValues values) {
        return AdmissionPolicy.always(
                "s1",
                "settings as the back door",
                List.of(new Resources(Cel.GROUP, WRITTEN, List.of("CREATE", "UPDATE"))),
                List.of(
                        Cel.controller(),
                        Cel.attestor(),
                        new Named("installer", Cel.installer(values)),
                        new Named("status", "has(request.subResource) && request.subResource == 'status'"),
                        new Named("settings", "request.resource.resource in " + Cel.strings(SETTINGS)),
                        new Named("state", "request.resource.resource == 'stackstates'"),
                        new Named("exception", "request.resource.resource == 'breakglasses'"),
                        new Named("created", "request.operation == 'CREATE'"),
                        new Named("edited", "variables.created || object.spec != oldObject.spec")),
                List.of(
                        new Validation(
                                "!(variables.settings || variables.state) || variables.status || !variables.edited"
                                        + " || variables.installer"
                                        + " || (variables.attestor && (variables.state ? variables.created"
                                        + " : request.resource.resource != 'changerepositories' && (request.resource.resource != 'approverrosters' || !variables.created)))",
                                "holdpoint/S1: Only the installer may apply Holdpoint's settings. Change them"
                                        + " by signed pull request, or sign them with `holdpoint settings sign` and ask"
                                        + " the installer to apply them."),
                        new Validation(
                                "!variables.settings || !variables.status || variables.controller || variables.attestor",
                                "holdpoint/S1: Only the operator and the attestor may update the status of"
                                        + " settings. Edit the spec instead."),
                        new Validation(
                                "request.resource.resource != 'changerepositories' || !variables.status || variables.attestor"
                                        + " || object.?status.?undelivered == oldObject.?status.?undelivered",
                                "holdpoint/S1: Only the attestor may set status.undelivered. Leave that field"
                                        + " unchanged."),
                        new Validation(
                                "!variables.exception || !variables.status || " + Cel.account("canary"),
                                "holdpoint/S1: Only the canary may update the status of a BreakGlass. Run"
                                        + " `holdpoint doctor` to see whether it was accepted."),
                        new Validation(
                                "!variables.state || !variables.created || (object.metadata.name == object.spec.stack"
                                        + " && object.spec.applyAccount == object.spec.stack)",
                                "holdpoint/S1: A StackState and its apply account must have the name of their"
                                        + " stack. Set metadata.name and spec.applyAccount to the value of spec.stack."),
                        new Validation(
                                "request.resource.resource != 'infrastructurestacks' || variables.status"
                                        + " || (object.spec.?accounts.?apply.orValue(object.metadata.name) == object.metadata.name"
                                        + " && object.spec.?accounts.?plan.orValue(object.metadata.name) == object.metadata.name)",
                                "holdpoint/S1: spec.accounts.plan and spec.accounts.apply must equal the"
                                        + " stack's name. Remove spec.accounts to use that default."),
                        new Validation(
                                "request.resource.resource != 'infrastructurestacks' || !variables.created || size(object.metadata.name) <= 63",
                                "holdpoint/S1: A stack's name can have at most 63 characters, because it is"
                                        + " used as a label. Choose a shorter one."),
                        new Validation(
                                "!variables.exception || !variables.created || (" + Cel.BREAK_GLASS
                                        + " && object.spec.requester == request.userInfo.username)",
                                "holdpoint/S1: Only a member of the group holdpoint-breakglass may create a"
                                        + " BreakGlass. Ask one to create it, with their own user name in spec.requester.")));
    }

    /** S2: plans. */
    static AdmissionPolicy plans() {
        return AdmissionPolicy.always(
                "s2",
                "a forged plan, or one that changes after review",
                List.of(new Resources(Cel.GROUP, List.of("infrastructureplans"), List.of("CREATE", "UPDATE"))),
                List.of(Cel.controller()),
                List.of(
                        new Validation(
                                "request.operation != 'CREATE' || (variables.controller && request.namespace == '"
                                        + Cel.STATE + "')",
                                "holdpoint/S2: Only the operator may create an InfrastructurePlan, and only in"
                                        + " holdpoint-state. Propose a change to get a plan."),
                        new Validation(
                                // That its spec never changes is the kind's own rule.
                                "request.operation != 'UPDATE' || object.metadata.?labels == oldObject.metadata.?labels",
                                "holdpoint/S2: The labels of an InfrastructurePlan cannot be changed. Use an"
                                        + " annotation instead.")));
    }
}
