package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Resources;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.util.List;

/** Admission policies G1, G3 and G4: they protect the policies themselves, the CRDs and the canary's Lease. */
final class GuardRules {
    private static final List<String> ALL = List.of("CREATE", "UPDATE", "DELETE");

    private GuardRules() {}

    /** G1: the rules themselves. */
    static AdmissionPolicy rules(PolicyValues values) {
        return AdmissionPolicy.always(
                        "g1",
                        "deleting or weakening a rule",
                        List.of(new Resources(
                                "admissionregistration.k8s.io",
                                List.of(
                                        "validatingadmissionpolicies",
                                        "validatingadmissionpolicybindings",
                                        "validatingwebhookconfigurations",
                                        "mutatingwebhookconfigurations",
                                        "mutatingadmissionpolicies",
                                        "mutatingadmissionpolicybindings"),
                                ALL)),
                        List.of(),
                        List.of(
                                new Validation(
                                        "request.operation != 'DELETE'",
                                        "holdpoint/G1: Holdpoint's admission policies cannot be deleted. The installer"
                                                + " may update them. To remove Holdpoint, see docs/install/uninstall.md."),
                                new Validation(
                                        "request.operation == 'DELETE' || " + Cel.installer(values) + " || "
                                                + Cel.unchanged(),
                                        "holdpoint/G1: Only the installer may create or update admission policies and"
                                                + " webhook configurations whose names start with holdpoint-. Ask the installer,"
                                                + " or choose another name.")))
                .when(
                        "ours",
                        "oldObject != null && oldObject.metadata.name.startsWith('holdpoint-')"
                                + " || object != null && object.metadata.?name.orValue('').startsWith('holdpoint-')"
                                + " || (object == null && oldObject == null)");
    }

    /** G4: applies go on while the canary says that all is well, so nobody says it in its place. */
    static AdmissionPolicy canary() {
        return AdmissionPolicy.always(
                        "g4",
                        "saying that the rules are in force when they are not",
                        List.of(new Resources(
                                "coordination.k8s.io", List.of("leases"), List.of("CREATE", "UPDATE", "DELETE"))),
                        List.of(),
                        List.of(new Validation(
                                // Another owner of a field is stored as well. Written again and again, it makes the
                                // canary's own word come too late, and its silence stops applies.
                                "(request.operation != 'DELETE' && " + Cel.account("canary") + ") || ("
                                        + Cel.unchanged()
                                        + " && object.metadata.?managedFields == oldObject.metadata.?managedFields)",
                                "holdpoint/G4: Only the canary may write the Lease holdpoint-canary, and nobody"
                                        + " may delete it. If it reports a problem, run `holdpoint doctor`.")))
                .in(List.of(Cel.SYSTEM))
                .when(
                        "the-canarys",
                        "(object != null && object.metadata.name == 'holdpoint-canary')"
                                + " || (oldObject != null && oldObject.metadata.name == 'holdpoint-canary')");
    }

    /**
     * G3, of the other kinds: the API server serves those it was built with by itself. Served by somebody else, forged
     * certificate requests got their signature, and with it any name.
     */
    static AdmissionPolicy builtIn() {
        return AdmissionPolicy.always(
                "g3b",
                "serving a kind of Kubernetes by somebody else, who then says what was approved",
                List.of(new Resources("apiregistration.k8s.io", List.of("apiservices"), List.of("UPDATE", "DELETE"))),
                List.of(),
                List.of(new Validation(
                        "request.userInfo.username == 'system:apiserver' || has(oldObject.spec.service)"
                                + " || (request.operation == 'UPDATE' && !has(object.spec.service))",
                        "holdpoint/G3B: The APIService of a built-in API cannot be deleted or pointed"
                                + " at a Service, because Holdpoint's admission policies rely on it. Serve your"
                                + " API under another group.")));
    }

    /**
     * G3: kinds and who serves them. Deleting a kind deletes its objects without asking any rule about them, and an
     * APIService of our group would answer in the API server's place.
     */
    static AdmissionPolicy kinds(PolicyValues values) {
        return AdmissionPolicy.always(
                        "g3",
                        "deleting or reshaping our kinds, or serving them by somebody else",
                        List.of(
                                new Resources(
                                        "apiextensions.k8s.io",
                                        List.of("customresourcedefinitions", "customresourcedefinitions/status"),
                                        List.of("CREATE", "UPDATE", "DELETE")),
                                new Resources(
                                        "apiregistration.k8s.io",
                                        List.of("apiservices", "apiservices/status"),
                                        List.of("CREATE", "UPDATE", "DELETE"))),
                        List.of(
                                // Which registers kinds that it serves itself, and says of each how it fares.
                                new Named("server", "request.userInfo.username == 'system:apiserver'"),
                                new Named("kind", "request.resource.resource == 'customresourcedefinitions'"),
                                new Named("status", "has(request.subResource) && request.subResource == 'status'")),
                        List.of(
                                new Validation(
                                        "request.operation != 'DELETE' || (variables.server && !variables.kind)",
                                        "holdpoint/G3: Holdpoint's CRDs and their APIService cannot be deleted, because"
                                                + " all stacks, locks and references to states would be lost. To remove"
                                                + " Holdpoint, see docs/install/uninstall.md."),
                                new Validation(
                                        "request.operation == 'DELETE' || (variables.server && (!variables.kind"
                                                + " || variables.status)) || (variables.kind && !variables.status && "
                                                + Cel.installer(values) + ") || " + Cel.unchanged(),
                                        "holdpoint/G3: Only the installer may change Holdpoint's CRDs, and only the API"
                                                + " server may serve the group holdpoint.dev. Ask the installer to upgrade"
                                                + " Holdpoint.")))
                .when(
                        "ours",
                        "oldObject != null && oldObject.spec.?group.orValue('') == 'holdpoint.dev'"
                                + " || object != null && object.spec.?group.orValue('') == 'holdpoint.dev'"
                                + " || (object == null && oldObject == null)");
    }
}
