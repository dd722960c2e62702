package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Resources;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.util.List;
import java.util.stream.Stream;

/**
 * Admission policy R4: restricts the workloads of Holdpoint's roles, because any pod with the attestor's service
 * account is the attestor.
 */
final class SystemRules {
    private static final List<String> WRITES = List.of("CREATE", "UPDATE");

    private SystemRules() {}

    static AdmissionPolicy workloads(PolicyValues values) {
        return AdmissionPolicy.always(
                        "r4",
                        "borrowing the identity of attestor or controller",
                        List.of(
                                new Resources(
                                        "apps",
                                        List.of(
                                                "deployments",
                                                "deployments/scale",
                                                "replicasets",
                                                "replicasets/scale",
                                                "statefulsets",
                                                "daemonsets"),
                                        WRITES),
                                new Resources("batch", List.of("jobs", "cronjobs"), WRITES),
                                new Resources("", List.of("pods", "replicationcontrollers"), WRITES),
                                new Resources("apps", List.of("deployments"), List.of("DELETE"))),
                        Stream.concat(
                                        origin(values),
                                        SystemShape.variables("variables.kind == 'pods' && !variables.same"))
                                .toList(),
                        Stream.concat(installed(values), SystemShape.validations(values))
                                .toList())
                .in(List.of(Cel.SYSTEM));
    }

    private static Stream<Named> origin(PolicyValues values) {
        return Stream.of(
                new Named("now", "object == null ? dyn({'metadata': {}}) : dyn(object)"),
                new Named("was", "oldObject == null ? dyn({}) : dyn(oldObject)"),
                new Named("kind", "request.resource.resource"),
                // Status and finalizers are the business of Kubernetes.
                new Named(
                        "same",
                        "request.operation == 'UPDATE' && variables.now.?spec == variables.was.?spec"
                                + " && variables.now.metadata.?ownerReferences =="
                                + " variables.was.?metadata.?ownerReferences"
                                // By its labels a pod is its ReplicaSet's, and whoever calls the desk finds it.
                                + " && (!(variables.kind in ['pods', 'replicasets']) || variables.now.metadata.?labels =="
                                + " variables.was.?metadata.?labels)"),
                new Named("made", """
                                variables.kind == 'replicasets' ? %s && %s
                                  : variables.kind == 'jobs' ? %s && %s
                                  : variables.kind == 'pods' ? (%s && %s) || (%s && %s)
                                  : false""".formatted(
                                Cel.system(values, "deployment-controller"),
                                Cel.ownedBy("variables.now", "Deployment"),
                                Cel.system(values, "cronjob-controller"),
                                Cel.ownedBy("variables.now", "CronJob"),
                                Cel.system(values, "replicaset-controller"),
                                Cel.ownedBy("variables.now", "ReplicaSet"),
                                Cel.system(values, "job-controller"),
                                Cel.ownedBy("variables.now", "Job"))));
    }

    private static Stream<Validation> installed(PolicyValues values) {
        return Stream.of(
                new Validation(
                        "!(variables.kind in ['deployments', 'cronjobs']) || variables.same || "
                                + Cel.installer(values),
                        "holdpoint/R4: Only the installer may create, change, scale or restart"
                                + " workloads in holdpoint-system. Ask the installer to make this change."),
                new Validation(
                        "request.operation != 'DELETE'",
                        "holdpoint/R4: Deployments in holdpoint-system cannot be deleted, even by the"
                                + " installer. The installer can stop one with `kubectl scale --replicas=0`. To"
                                + " remove Holdpoint, see docs/install/uninstall.md."),
                new Validation(
                        "variables.kind in ['deployments', 'cronjobs'] || variables.same || variables.made",
                        "holdpoint/R4: Only Kubernetes may create or change pods and their controllers"
                                + " in holdpoint-system, because a pod there could act as the attestor. Run your"
                                + " workload in another namespace."));
    }

    /** R4, the other way to somebody's pod: bring it onto a node of one's own. */
    static AdmissionPolicy placement(PolicyValues values) {
        return AdmissionPolicy.always(
                        "r4b",
                        "placing a pod of ours on a node of somebody's choice, which gets its token",
                        List.of(new Resources("", List.of("pods/binding", "bindings"), List.of("CREATE"))),
                        List.of(),
                        List.of(new Validation(
                                "request.userInfo.username in "
                                        + Cel.strings(List.of(ControlPlaneUsers.SCHEDULER, ControlPlaneUsers.FARGATE))
                                        + " || "
                                        + Cel.named(values.controlPlane().schedulers()),
                                "holdpoint/R4B: Only the scheduler may bind Holdpoint's pods to a node, because"
                                        + " that node gets their tokens. If this user is a scheduler, add it to the chart"
                                        + " value `schedulers`.")))
                .in(Cel.PODS);
    }
}
