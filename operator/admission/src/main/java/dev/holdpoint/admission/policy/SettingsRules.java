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
                                "holdpoint/S1: settings are written by the installer, in a version that people signed"
                                        + " (holdpoint settings sign); sign it and have the installer apply it"),
                        new Validation(
                                "!variables.settings || !variables.status || variables.controller || variables.attestor",
                                "holdpoint/S1: the status of settings is written by the controller and the attestor; edit its spec"),
                        new Validation(
                                "request.resource.resource != 'changerepositories' || !variables.status || variables.attestor"
                                        + " || object.?status.?undelivered == oldObject.?status.?undelivered",
                                "holdpoint/S1: only the attestor writes status.undelivered, which has the end of a wait; leave it as it is"),
                        new Validation(
                                "!variables.exception || !variables.status || " + Cel.account("canary"),
                                "holdpoint/S1: whether an exception was used is written by the canary; `holdpoint doctor`"
                                        + " says what it sees"),
                        new Validation(
                                "!variables.state || !variables.created || (object.metadata.name == object.spec.stack"
                                        + " && object.spec.applyAccount == object.spec.stack)",
                                "holdpoint/S1: a StackState and its apply account are named as their stack; give all three one name"),
                        new Validation(
                                "request.resource.resource != 'infrastructurestacks' || variables.status"
                                        + " || (object.spec.?accounts.?apply.orValue(object.metadata.name) == object.metadata.name"
                                        + " && object.spec.?accounts.?plan.orValue(object.metadata.name) == object.metadata.name)",
                                "holdpoint/S1: spec.accounts.plan and apply are named as the stack: rules F5, L2 and R1 know"
                                        + " its accounts by that name; name them so"),
                        new Validation(
                                "request.resource.resource != 'infrastructurestacks' || !variables.created || size(object.metadata.name) <= 63",
                                "holdpoint/S1: a stack's name labels its runs, so it has at most 63 characters; choose a shorter one"),
                        new Validation(
                                "!variables.exception || !variables.created || (" + Cel.BREAK_GLASS
                                        + " && object.spec.requester == request.userInfo.username)",
                                "holdpoint/S1: an exception is made by a person of the group holdpoint-breakglass, in"
                                        + " their own name; ask one of them")));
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
                                "holdpoint/S2: plans are stored by the controller, in holdpoint-state; open an InfrastructureChange and it makes one"),
                        new Validation(
                                // That its spec never changes is the kind's own rule.
                                "request.operation != 'UPDATE' || object.metadata.?labels == oldObject.metadata.?labels",
                                "holdpoint/S2: a plan is found by its labels, which never change; write into its annotations")));
    }
}
