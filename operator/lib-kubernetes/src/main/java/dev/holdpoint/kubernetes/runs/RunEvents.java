package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Wakes a change when a Job or a pod of one of its runs makes progress.  */
public final class RunEvents implements AutoCloseable {
    private static final long PAGE = 50;

    private final JobInformers jobs;
    private final Map<RunKind, SharedIndexInformer<Pod>> pods = new EnumMap<>(RunKind.class);

    /** @param asker operator or attestor */
    public RunEvents(KubernetesClient client, String asker, JobInformers jobs) {
        this.jobs = jobs;
        JobInformers.followedBy(asker)
                .forEach((kind, starter) -> pods.put(
                        kind,
                        client.pods()
                                .inNamespace(RunNames.namespace(kind))
                                .withLabel(RunLabels.ASKER, starter)
                                .withLimit(PAGE)
                                .runnableInformer(0)));
    }

    /**
     * Returns when all pods are listed.
     *
     * @param own knows which change a run from the warm pool serves
     * @param wake gets a change's namespace and name; must not block
     */
    public void start(OwnJobs own, BiConsumer<String, String> wake) {
        Consumer<HasMetadata> wakeChange = run -> change(own, run)
                .map(change -> change.split("/", 2))
                .filter(name -> name.length == 2)
                .ifPresent(name -> wake.accept(name[0], name[1]));
        jobs.addEventHandler(new Progress<>(RunEvents::progress, wakeChange));
        pods.values()
                .forEach(informer -> informer.addEventHandler(new Progress<>(RunEvents::progress, wakeChange))
                        .run());
    }

    private static Optional<String> change(OwnJobs own, HasMetadata run) {
        return Optional.ofNullable(run.getMetadata().getAnnotations().get(RunLabels.CHANGE))
                .or(() -> Stream.concat(
                                Stream.of(run.getMetadata().getUid()),
                                run.getMetadata().getOwnerReferences().stream().map(OwnerReference::getUid))
                        .flatMap(job -> own.warmPool().change(job).stream())
                        .findFirst());
    }

    static List<?> progress(Job job) {
        return job.getStatus() == null
                ? List.of()
                : job.getStatus().getConditions().stream()
                        .map(JobCondition::getType)
                        .toList();
    }

    /** The facts that a reconcile decides on or reports. A pod's other updates, such as its address, wake nobody. */
    static List<?> progress(Pod pod) {
        PodStatus status = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
        return Arrays.asList(
                pod.getSpec().getNodeName(),
                pod.getMetadata().getDeletionTimestamp(),
                status.getPhase(),
                status.getConditions().stream()
                        .filter(it -> "PodScheduled".equals(it.getType()))
                        .map(PodCondition::getMessage)
                        .filter(Objects::nonNull)
                        .toList(),
                Stream.concat(status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
                        .flatMap(container -> trouble(container).stream())
                        .toList());
    }

    private static Optional<String> trouble(ContainerStatus container) {
        return Optional.ofNullable(container.getState())
                .map(state -> state.getTerminated() != null
                                && state.getTerminated().getExitCode() != 0
                        ? state.getTerminated().getReason()
                        : state.getWaiting() == null || state.getWaiting().getMessage() == null
                                ? null
                                : state.getWaiting().getReason());
    }

    private record Progress<T extends HasMetadata>(Function<T, List<?>> facts, Consumer<HasMetadata> wake)
            implements ResourceEventHandler<T> {
        @Override
        public void onAdd(T run) {
            wake.accept(run);
        }

        @Override
        public void onUpdate(T before, T after) {
            if (!facts.apply(before).equals(facts.apply(after))) {
                wake.accept(after);
            }
        }

        @Override
        public void onDelete(T run, boolean finalStateUnknown) {
            wake.accept(run);
        }
    }

    Stream<Pod> stored(RunKind kind) {
        return pods.get(kind).getStore().list().stream();
    }

    /** For the health probes. */
    public List<SharedIndexInformer<?>> informers() {
        return List.copyOf(pods.values());
    }

    @Override
    public void close() {
        pods.values().forEach(SharedIndexInformer::close);
    }
}
