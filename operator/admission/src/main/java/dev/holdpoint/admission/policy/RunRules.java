package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Resources;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Admission policies R1 and R2: who may start runs, and what may happen to their pods. {@link RunShape} defines a valid
 * run. It is checked on the Job, and again on its pod after all mutating webhooks.
 */
final class RunRules {
    private static final List<Resources> JOBS = List.of(
            new Resources("batch", List.of("jobs"), List.of("CREATE", "UPDATE", "DELETE")),
            new Resources("batch", List.of("jobs/status"), List.of("UPDATE")));

    /**
     * The job controller counts a pod's end while its finalizer is there: without it, it starts another pod for the same order.
     * One of somebody else's would keep the pod, or the Job, for ever. Kubernetes itself puts one on and takes it off where somebody
     * deletes in the foreground.
     */
    private static String sameFinalizers(PolicyValues values) {
        return "(object.metadata.?finalizers == oldObject.metadata.?finalizers || "
                + Cel.system(values, "job-controller", "generic-garbage-collector") + ")";
    }

    private RunRules() {}

    /** R1: Jobs. */
    static AdmissionPolicy jobs(PolicyValues values) {
        return AdmissionPolicy.always(
                        "r1",
                        "borrowing a run's identity by a Job of one's own, or by another one's",
                        JOBS,
                        Stream.concat(
                                        Stream.of(
                                                Cel.controller(),
                                                Cel.attestor(),
                                                new Named("starts", "request.operation == 'CREATE'")),
                                        RunShape.variables("variables.starts", "object.spec.template", values))
                                .toList(),
                        Stream.concat(
                                        Stream.of(
                                                new Validation(
                                                        "!variables.starts || variables.controller"
                                                                + " || (variables.attestor && variables.kind == 'render')",
                                                        "holdpoint/R1: runs are started by the controller, and render runs"
                                                                + " by the attestor as well; open an InfrastructureChange"),
                                                new Validation(
                                                        "request.operation != 'UPDATE' || (object.spec == oldObject.spec"
                                                                + " && " + Cel.SAME_METADATA + " && "
                                                                + sameFinalizers(values) + ")",
                                                        "holdpoint/R1: a run never changes; the next attempt is another"
                                                                + " Job"),
                                                new Validation(
                                                        "request.operation != 'UPDATE' || object.?status == oldObject.?status"
                                                                + " || " + Cel.system(values, "job-controller"),
                                                        "holdpoint/R1: how a run fares is said by the job controller; wait for it"),
                                                new Validation(
                                                        "request.operation != 'DELETE' || variables.kind != 'apply'"
                                                                + " || variables.controller",
                                                        "holdpoint/R1: an apply run is removed by the controller, when"
                                                                + " its end is in the ledger; withdraw the change instead"),
                                                new Validation(
                                                        """
                                                !variables.starts || (object.spec.?backoffLimit.orValue(6) == 0
                                                  && object.spec.?completions.orValue(1) == 1
                                                  && object.spec.?parallelism.orValue(1) == 1
                                                  && object.spec.?podReplacementPolicy.orValue('') == 'Failed'
                                                  && (variables.kind != 'apply' || !has(object.spec.activeDeadlineSeconds)))""",
                                                        "holdpoint/R1: a run is one pod, tried once, and an apply has no deadline; open a change, and the controller starts its runs")),
                                        RunShape.validations("R1", values))
                                .toList())
                .in(Cel.RUNS);
    }

    /** R2: pods at their birth, and that they stay what they were born as. */
    static AdmissionPolicy pods(PolicyValues values) {
        return AdmissionPolicy.always(
                        "r2",
                        "borrowing a run's identity by a pod of one's own, or by changing one's image",
                        List.of(new Resources("", List.of("pods", "pods/status"), List.of("CREATE", "UPDATE"))),
                        Stream.concat(
                                        Stream.of(new Named("starts", "request.operation == 'CREATE'")),
                                        RunShape.variables("variables.starts", "object", values))
                                .toList(),
                        Stream.concat(
                                        Stream.of(
                                                new Validation(
                                                        "!variables.starts || (" + Cel.system(values, "job-controller")
                                                                + " && " + Cel.ownedBy("object", "Job") + ")",
                                                        "holdpoint/R2: pods of runs are made by the job controller, for"
                                                                + " Jobs that the controller started; open a change"),
                                                new Validation(
                                                        "variables.starts || (object.spec == oldObject.spec && "
                                                                + Cel.SAME_METADATA + " && " + sameFinalizers(values)
                                                                + ")",
                                                        "holdpoint/R2: the pod of a run never changes; withdraw the change to end it")),
                                        RunShape.validations("R2", values))
                                .toList())
                .in(Cel.RUNS);
    }

    /**
     * R2, the pod's life. Asked to end, an apply ends what it is doing: its pod has the time for it. Killed, it leaves things
     * that no state knows.
     */
    static AdmissionPolicy life(PolicyValues values) {
        String same = Stream.of("phase", "containerStatuses", "initContainerStatuses")
                .map(field -> "variables.now.?status.?" + field + " == variables.was.?status.?" + field)
                .collect(Collectors.joining(" && "));
        return AdmissionPolicy.always(
                        "r2b",
                        "killing an apply at work, and saying of one that works that it has ended",
                        List.of(
                                new Resources("", List.of("pods"), List.of("DELETE")),
                                new Resources("", List.of("pods/eviction"), List.of("CREATE")),
                                new Resources("", List.of("pods/status"), List.of("UPDATE"))),
                        List.of(
                                Cel.attestor(),
                                new Named(
                                        "kubernetes",
                                        Cel.NODES + " || "
                                                + Cel.system(
                                                        values,
                                                        "job-controller",
                                                        "pod-garbage-collector",
                                                        "generic-garbage-collector")),
                                new Named("was", "oldObject == null ? dyn({}) : dyn(oldObject)"),
                                new Named("now", "object == null ? dyn({}) : dyn(object)"),
                                new Named(
                                        "hurries",
                                        "request.operation == 'DELETE'"
                                                + " ? dyn(request).?options.?gracePeriodSeconds.hasValue()"
                                                + " : variables.now.?deleteOptions.?gracePeriodSeconds.hasValue()"),
                                new Named(
                                        "ended",
                                        "variables.was.?status.?phase.orValue('') in ['Succeeded', 'Failed']")),
                        List.of(
                                new Validation(
                                        "request.operation == 'UPDATE' || !variables.hurries || variables.ended"
                                                + " || variables.attestor || variables.kubernetes",
                                        "holdpoint/R2B: an apply is running in this pod, and deleting it could leave resources that are in no state."
                                                + " To end the apply, comment `/holdpoint stop` on its pull request, or see `holdpoint stop --help`"),
                                new Validation(
                                        "request.operation != 'UPDATE' || variables.kubernetes || (" + same + ")",
                                        "holdpoint/R2B: how an apply's pod fares is said by its node; look at the node")))
                .in(List.of(Cel.RUNS_APPLY));
    }
}
