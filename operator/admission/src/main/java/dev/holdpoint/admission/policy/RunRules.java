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
                                                        "holdpoint/R1: Only the operator may create Jobs in this namespace, and the"
                                                                + " attestor those that render a plan. Propose a change to start a run, or use"
                                                                + " another namespace for your own Job."),
                                                new Validation(
                                                        "request.operation != 'UPDATE' || (object.spec == oldObject.spec"
                                                                + " && " + Cel.SAME_METADATA + " && "
                                                                + sameFinalizers(values) + ")",
                                                        "holdpoint/R1: A run's Job cannot be changed. To end the run, withdraw its"
                                                                + " change with `holdpoint cancel`, or see `holdpoint stop --help`."),
                                                new Validation(
                                                        "request.operation != 'UPDATE' || object.?status == oldObject.?status"
                                                                + " || " + Cel.system(values, "job-controller"),
                                                        "holdpoint/R1: Only the Job controller may update the status of a run's Job."
                                                                + " Wait for the run to finish."),
                                                new Validation(
                                                        "request.operation != 'DELETE' || variables.kind != 'apply'"
                                                                + " || variables.controller",
                                                        "holdpoint/R1: Only the operator may delete an apply's Job, which it does once"
                                                                + " the ledger has the outcome. To end the apply, see `holdpoint stop --help`."),
                                                new Validation(
                                                        """
                                                !variables.starts || (object.spec.?backoffLimit.orValue(6) == 0
                                                  && object.spec.?completions.orValue(1) == 1
                                                  && object.spec.?parallelism.orValue(1) == 1
                                                  && object.spec.?podReplacementPolicy.orValue('') == 'Failed'
                                                  && (variables.kind != 'apply' || !has(object.spec.activeDeadlineSeconds)))""",
                                                        "holdpoint/R1: A run's Job must have one pod and no retries, and an apply must"
                                                                + " have no deadline. Exclude Holdpoint's namespaces from any webhook that"
                                                                + " changes Jobs.")),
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
                                                        "holdpoint/R2: Only the Job controller may create pods in this namespace, for"
                                                                + " Holdpoint's Jobs. Propose a change to start a run, or use another namespace"
                                                                + " for your own pod."),
                                                new Validation(
                                                        "variables.starts || (object.spec == oldObject.spec && "
                                                                + Cel.SAME_METADATA + " && " + sameFinalizers(values)
                                                                + ")",
                                                        "holdpoint/R2: A run's pod cannot be changed. To end the run, withdraw its"
                                                                + " change with `holdpoint cancel`, or see `holdpoint stop --help`.")),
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
                                        "holdpoint/R2B: An apply is running in this pod, and deleting it could leave"
                                                + " resources that are in no state. To end the apply, comment `/holdpoint stop`"
                                                + " on its pull request, or see `holdpoint stop --help`."),
                                new Validation(
                                        "request.operation != 'UPDATE' || variables.kubernetes || (" + same + ")",
                                        "holdpoint/R2B: Only the node and Kubernetes controllers may update the status"
                                                + " of an apply's pod. If the pod is stuck, check its node.")))
                .in(List.of(Cel.RUNS_APPLY));
    }
}
