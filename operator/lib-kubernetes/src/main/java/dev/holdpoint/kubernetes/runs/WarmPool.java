package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunRequest;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Starts plan and render pods before a change needs them, and deletes the unused ones. Most of the time from a request
 * to its review is the startup of these two pods, so a revised change gets its review without that delay.
 */
final class WarmPool {
    private final KubernetesClient client;
    private final RunJob shape;
    private final RunEndpoint desk;
    private final OwnJobs own;
    private final int stacks;
    private final AtomicInteger number = new AtomicInteger();

    /** @param stacks for how many of them runs stand by; 0 for none */
    WarmPool(KubernetesClient client, RunJob shape, RunEndpoint desk, OwnJobs own, int stacks) {
        this.client = client;
        this.shape = shape;
        this.desk = desk;
        this.own = own;
        this.stacks = stacks;
    }

    int stacks() {
        return stacks;
    }

    /** Has a run stand by for the next order like this one. */
    void standBy(RunRequest like) {
        if (stacks == 0) {
            return;
        }
        own.warmPool().want(like);
        if (!own.warmPool().has(like)) {
            Job job = shape.standby(like, number.incrementAndGet());
            Job created = KubeFailure.of(
                    "start " + job.getMetadata().getName(),
                    () -> client.resource(job).create());
            own.add(created);
            own.warmPool().add(created, like);
        }
    }

    /** Those that work or worked for a round of a change, as they are now. */
    List<Job> of(RunKind kind, String asker, String changeUid, int round) {
        Map<String, String> labels = Map.of(RunLabels.ASKER, asker, RunLabels.ROUND, Integer.toString(round));
        return own.warmPool().of(kind, changeUid).stream()
                .flatMap(job -> now(job).stream())
                .flatMap(job -> own.warmPool().seen(job).stream())
                .filter(job -> job.getMetadata().getLabels().entrySet().containsAll(labels.entrySet()))
                .toList();
    }

    private Optional<Job> now(Job job) {
        return Optional.ofNullable(KubeFailure.of(
                        "read " + job.getMetadata().getName(),
                        () -> client.resource(job).get()))
                .filter(now ->
                        now.getMetadata().getUid().equals(job.getMetadata().getUid()));
    }

    /** Removes those that worked for a change. */
    void discard(RunKind kind, String changeUid) {
        for (Job job : own.warmPool().of(kind, changeUid)) {
            end(job);
            own.warmPool().forget(job);
        }
    }

    /** Ends all that stand by. */
    void dismiss() {
        own.warmPool().free().forEach(this::end);
    }

    /** Ends those that nobody needs, and what an earlier process of this role left standing. */
    void standDown(BiPredicate<RunKind, Predicate<Job>> mayHave) {
        own.warmPool().superfluous(stacks).forEach(this::end);
        for (RunKind kind : List.of(RunKind.PLAN, RunKind.RENDER)) {
            if (!mayHave.test(
                    kind,
                    job -> job.getMetadata().getLabels().containsKey(RunLabels.STANDBY)
                            && !own.warmPool().knows(job))) {
                continue;
            }
            KubeFailure.of(
                            "read the warm pool's runs",
                            () -> client.batch()
                                    .v1()
                                    .jobs()
                                    .inNamespace(RunNames.namespace(kind))
                                    .withLabels(Map.of(RunLabels.ASKER, desk.asker()))
                                    .withLabel(RunLabels.STANDBY)
                                    .list()
                                    .getItems())
                    .stream()
                    .filter(job -> !own.warmPool().knows(job))
                    .forEach(this::end);
        }
    }

    private void end(Job job) {
        KubeFailure.of(
                "remove " + job.getMetadata().getName(),
                () -> client.resource(job)
                        .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                        .delete());
    }
}
