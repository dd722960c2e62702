package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.api.RunLimits;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.RunVariables;
import dev.holdpoint.review.derive.StackEngine;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the Job of a run: one pod, no retries, never updated, without an owner whose deletion would remove it, and
 * kept until its result has been read.
 */
final class RunJob {
    /** User and group of our image, as distroless images number it. */
    private static final long USER = 65532;

    /** For starting the pod and handing over, on top of what the engine may take. */
    private static final int AROUND_SECONDS = 120;

    private static final long GRACE_SECONDS = 30;

    /** {@code kubectl logs} then shows the sidecar, which says what an apply is doing. */
    private static final String DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container";

    /** Asks the identity webhook of EKS to leave foreign images alone; rule R2 refuses the pod otherwise. */
    private static final String WITHOUT_IDENTITY = "eks.amazonaws.com/skip-containers";

    private final Installation installation;
    private final RunEndpoint desk;
    private final RunPodSettings settings;

    RunJob(Installation installation, RunEndpoint desk) {
        this.installation = installation;
        this.desk = desk;
        this.settings = RunPodSettings.of(installation);
    }

    /** @throws IllegalArgumentException if the order lacks what its kind needs, or another role asks */
    Job of(RunRequest order) {
        check(
                order.asker().equals(desk.asker()),
                "the run endpoint of " + desk.asker() + " takes nothing for " + order.asker());
        check(order.kind() != RunKind.APPLY || order.plan().isPresent(), "an apply needs the digest of its plan");
        check(order.kind() != RunKind.APPLY || order.order().isPresent(), "an apply needs the number of its order");
        check(order.kind() != RunKind.APPLY || order.attempt() == 1, "an apply has only one attempt");
        Map<String, String> annotations = annotations(order);
        annotations.put(RunLabels.CHANGE, change(order));
        order.plan().ifPresent(plan -> annotations.put(RunLabels.PLAN_DIGEST, plan.hex()));
        order.order().ifPresent(number -> annotations.put(RunLabels.ORDER, Long.toString(number)));
        String name = RunNames.job(order.kind(), order.asker(), order.change().uid, order.round(), order.attempt());
        return job(order, name, labels(order), annotations, deadline(order));
    }

    /**
     * The same Job for nobody's change yet.
     *
     * @param like of which only kind, stack and settings count
     * @param number of this process, from 1
     * @throws IllegalArgumentException for an apply, which never starts before its order
     */
    Job standby(RunRequest like, int number) {
        check(like.kind() != RunKind.APPLY, "the warm pool takes no apply runs");
        Map<String, String> labels = own(like);
        labels.put(RunLabels.STANDBY, Integer.toString(number));
        long deadline = WarmPoolRegistry.WANTED.toSeconds() + deadline(like);
        return job(like, RunNames.standby(like.kind(), desk, number), labels, annotations(like), deadline);
    }

    private Job job(
            RunRequest order, String name, Map<String, String> labels, Map<String, String> annotations, Long deadline) {
        return settings.applyTo(new JobBuilder()
                .withNewMetadata()
                .withNamespace(RunNames.namespace(order.kind()))
                .withName(name)
                .withLabels(labels)
                .withAnnotations(annotations)
                .endMetadata()
                .withNewSpec()
                .withBackoffLimit(0)
                .withCompletions(1)
                .withParallelism(1)
                .withPodReplacementPolicy("Failed")
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(labels)
                .withAnnotations(annotations)
                .endMetadata()
                .withSpec(pod(order, deadline))
                .endTemplate()
                .endSpec()
                .build());
    }

    private static void check(boolean ok, String otherwise) {
        if (!ok) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** @param deadline counts from when a node has the pod: a Job's own would count the time in which others have the room */
    private PodSpec pod(RunRequest order, Long deadline) {
        StackEngine.demandAvailable(order.spec());
        RunContainers containers = new RunContainers(order, installation);
        return new PodSpecBuilder()
                .withRestartPolicy("Never")
                .withActiveDeadlineSeconds(deadline)
                .withServiceAccountName(account(order))
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withTerminationGracePeriodSeconds(grace(order))
                .withNewSecurityContext()
                .withRunAsNonRoot(true)
                .withRunAsUser(USER)
                .withRunAsGroup(USER)
                .withFsGroup(USER)
                .withNewSeccompProfile(null, "RuntimeDefault")
                .endSecurityContext()
                .withInitContainers(containers.init())
                .withContainers(containers.main())
                .withVolumes(new RunVolumes(order).all())
                .build();
    }

    static String account(RunRequest order) {
        return switch (order.kind()) {
            case PLAN, APPLY -> order.stack();
            case RENDER -> RunNames.RENDER_ACCOUNT;
        };
    }

    /** None for an apply: a deadline would kill it, and a killed apply orphans what it was making. */
    private static Long deadline(RunRequest order) {
        return switch (order.kind()) {
            case PLAN -> (long) seconds(order) + AROUND_SECONDS;
            // It may have been started beside its plan run, whose deadline comes first.
            case RENDER -> 2L * (seconds(order) + AROUND_SECONDS);
            case APPLY -> null;
        };
    }

    /** A node that drains asks the pod to end: an apply may finish first. */
    static long grace(RunRequest order) {
        return order.kind() == RunKind.APPLY ? (long) seconds(order) + AROUND_SECONDS : GRACE_SECONDS;
    }

    private static int seconds(RunRequest order) {
        RunLimits limits = order.spec().limits == null ? new RunLimits() : order.spec().limits;
        Integer said = order.kind() == RunKind.APPLY ? limits.applySeconds : limits.planSeconds;
        int unsaid = order.kind() == RunKind.APPLY ? RunLimits.APPLY_SECONDS : RunLimits.PLAN_SECONDS;
        return said == null ? unsaid : said;
    }

    /** What a run is, whoever it works for. */
    private static Map<String, String> own(RunRequest order) {
        return new TreeMap<>(Map.of(
                RunLabels.KIND, order.kind().word(),
                RunLabels.ASKER, order.asker(),
                RunLabels.STACK, order.stack()));
    }

    static Map<String, String> labels(RunRequest order) {
        Map<String, String> all = own(order);
        all.put(RunLabels.CHANGE_UID, order.change().uid);
        all.put(RunLabels.ROUND, Integer.toString(order.round()));
        all.put(RunLabels.ATTEMPT, Integer.toString(order.attempt()));
        return all;
    }

    /** In the words of its annotation. */
    static String change(RunRequest order) {
        return ChangeIds.of(order.change()).toString();
    }

    private Map<String, String> annotations(RunRequest order) {
        Map<String, String> all = new TreeMap<>(Map.of(
                RunLabels.DESK, desk.address().toString(),
                RunLabels.DESK_PIN, desk.pin().hex(),
                RunLabels.SETTINGS, order.settings().hex()));
        all.put(WITHOUT_IDENTITY, String.join(",", RunContainers.bringers(order)));
        if (new RunVolumes(order).hasTools()) {
            all.put(RunLabels.TOOLS, RunVariables.toolsDigest(order.spec().tools));
        }
        if (order.kind() == RunKind.APPLY) {
            all.putAll(DisruptionOptOut.ANNOTATIONS);
            all.put(DEFAULT_CONTAINER, RunPaths.COMPANION_CONTAINER);
        }
        return all;
    }
}
