package dev.holdpoint.devtools.node;

import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.ProcessImages;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.ResourceNotFoundException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Takes one pod through its life, in a kubelet's order: volumes, init containers and sidecars, containers, deletion. */
final class PodWorker implements Runnable {
    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration REFRESH = Duration.ofSeconds(30);

    private final NodeContext node;
    private final PodFolder folder;
    private final VolumeFiles files;
    private final int port;
    private final List<ContainerProcess> init;
    private final List<ContainerProcess> main;
    private final Instant started = Instant.now();
    private final Semaphore changed = new Semaphore(0);
    private volatile Pod pod;
    private volatile boolean removed;
    private Optional<Instant> mounted = Optional.empty();
    private Optional<Instant> killAt = Optional.empty();
    private boolean overdue;
    private boolean initialized;
    private PodReport reported;
    private String lastFailure = "";

    PodWorker(NodeContext node, Pod pod) {
        this.node = node;
        this.pod = pod;
        this.folder = new PodFolder(node.newPodFolder(), pod.getSpec());
        this.files = new VolumeFiles(node.client(), pod, folder);
        boolean listens = pod.getSpec().getContainers().stream()
                .anyMatch(it -> !it.getPorts().isEmpty());
        this.port = listens ? node.newPorts() : 0;
        this.init =
                pod.getSpec().getInitContainers().stream().map(this::process).toList();
        this.main = pod.getSpec().getContainers().stream().map(this::process).toList();
    }

    private ContainerProcess process(Container container) {
        return new ContainerProcess(container, node.log(pod, container), port);
    }

    void update(Pod now) {
        pod = now;
        changed.release();
    }

    /** The API server no longer has the pod. */
    void removed() {
        removed = true;
        changed.release();
    }

    @Override
    public void run() {
        try {
            while (!removed || containers().anyMatch(ContainerProcess::isRunning)) {
                step();
                if (changed.tryAcquire(TICK.toMillis(), TimeUnit.MILLISECONDS)) {
                    changed.drainPermits();
                }
            }
            FileTree.delete(folder.root());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void step() {
        containers().forEach(ContainerProcess::observe);
        if (killAt.isEmpty()) {
            Long limit = pod.getSpec().getActiveDeadlineSeconds();
            overdue = limit != null && Instant.now().isAfter(started.plusSeconds(limit));
            if (overdue || removed || pod.isMarkedForDeletion() || isFinished()) {
                killAt = Optional.of(Instant.now().plusSeconds(graceSeconds()));
            }
        }
        attempt(this::mount);
        killAt.ifPresentOrElse(this::stop, this::start);
        if (!removed) {
            attempt(this::report);
        }
    }

    private long graceSeconds() {
        return Objects.requireNonNullElse(
                pod.getMetadata().getDeletionGracePeriodSeconds(), pod.getSpec().getTerminationGracePeriodSeconds());
    }

    private boolean restarts() {
        return "Always".equals(pod.getSpec().getRestartPolicy());
    }

    private boolean isFinished() {
        return !restarts()
                && (main.stream().allMatch(ContainerProcess::hasEnded)
                        || init.stream().anyMatch(it -> !it.isSidecar() && it.hasEnded() && !it.hasSucceeded()));
    }

    private boolean isOver() {
        return killAt.isPresent() && containers().noneMatch(ContainerProcess::isRunning);
    }

    /** The node may read a pod's Secrets a moment after it sees the pod, so the first attempt often fails. */
    private void mount() {
        if (removed
                || isOver()
                || mounted.filter(at -> Instant.now().isBefore(at.plus(REFRESH)))
                        .isPresent()) {
            return;
        }
        try {
            folder.create();
            files.write();
            mounted = Optional.of(Instant.now());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void start() {
        if (mounted.isEmpty()) {
            return;
        }
        for (ContainerProcess container : init) {
            if (container.isSidecar() || !container.hasSucceeded()) {
                launch(container);
                if (!initialized && !(container.isSidecar() && container.isRunning())) {
                    return;
                }
            }
        }
        initialized = true;
        main.stream().filter(container -> restarts() || !container.hasEnded()).forEach(this::launch);
    }

    private void launch(ContainerProcess container) {
        if (!container.mayStart()) {
            return;
        }
        Optional<ProcessImages.Image> image =
                node.images().find(container.spec().getImage());
        if (image.isEmpty()) {
            container.cannotStart(
                    "ErrImageNeverPull", "the process node runs only the images of the local installation");
            return;
        }
        try {
            container.start(
                    new ContainerCommand(
                                    pod,
                                    container.spec(),
                                    image.get(),
                                    folder,
                                    port,
                                    node.client().getMasterUrl())
                            .builder(),
                    changed::release);
        } catch (IOException | IllegalStateException e) {
            container.cannotStart("CreateContainerConfigError", e.getMessage());
        }
    }

    /** Sidecars are stopped last, because the other containers report to them. */
    private void stop(Instant deadline) {
        boolean onlySidecars = containers().filter(ContainerProcess::isRunning).allMatch(ContainerProcess::isSidecar);
        containers().filter(it -> onlySidecars || !it.isSidecar()).forEach(it -> it.stop(deadline));
    }

    private void report() {
        PodReport now = new PodReport(
                phase(),
                overdue ? "DeadlineExceeded" : null,
                initialized,
                init.stream().map(ContainerProcess::status).toList(),
                main.stream().map(ContainerProcess::status).toList());
        // The node controller clears Ready while the machine is suspended.
        if (!now.equals(reported) || (now.isReady() && !Readiness.isPodReady(pod))) {
            now.send(node.client(), pod, started);
            reported = now;
        }
        if (isOver() && pod.isMarkedForDeletion() && graceSeconds() > 0) {
            node.client().resource(pod).withGracePeriod(0).delete();
        }
    }

    private String phase() {
        if (isOver()) {
            return !overdue && main.stream().allMatch(ContainerProcess::hasSucceeded) ? "Succeeded" : "Failed";
        }
        return initialized && main.stream().allMatch(it -> it.isRunning() || it.hasEnded()) ? "Running" : "Pending";
    }

    /** The next step tries again. */
    private void attempt(Runnable work) {
        try {
            work.run();
        } catch (KubernetesClientException
                | ResourceNotFoundException
                | UncheckedIOException
                | IllegalStateException e) {
            String failure = String.valueOf(e.getMessage());
            if (!failure.equals(lastFailure)) {
                System.err.println("pod=" + pod.getMetadata().getName() + " will retry: " + failure);
            }
            lastFailure = failure;
        }
    }

    private Stream<ContainerProcess> containers() {
        return Stream.concat(init.stream(), main.stream());
    }
}
