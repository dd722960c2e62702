package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.StateVersion;
import dev.holdpoint.e2e.cluster.ApplyBarrier;
import dev.holdpoint.e2e.cluster.PodProcesses;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunPaths;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The pod of a run as the node sees it: processes that can be held at a barrier and killed. */
final class RunPod {
    private final TestInstallation place;
    private final Pod pod;

    private RunPod(TestInstallation place, Pod pod) {
        this.place = place;
        this.pod = pod;
    }

    /** The pods of these runs of a change, whoever asked for them. */
    static List<Pod> all(TestInstallation place, String change, RunKind kind) {
        String uid = place.change(change).getMetadata().getUid();
        List<String> stoodBy = StoodBy.jobs(place.admin(), change, kind);
        return place.admin().pods().inAnyNamespace().withLabel(RunLabels.KIND, kind.word()).list().getItems().stream()
                .filter(pod -> uid.equals(pod.getMetadata().getLabels().get(RunLabels.CHANGE_UID))
                        || stoodBy.contains(pod.getMetadata().getLabels().get("batch.kubernetes.io/job-name")))
                .toList();
    }

    /** Waits for it. */
    static RunPod await(TestInstallation place, String change, RunKind kind) {
        return await(place, change, kind, RunEndpoint.OPERATOR);
    }

    static RunPod await(TestInstallation place, String change, RunKind kind, String asker) {
        TestInstallation.until(
                () -> "a pod of the " + kind.word() + " run of " + change + " exists, it is " + place.told(change),
                () -> of(place, change, kind, asker).isPresent());
        return find(place, change, kind, asker).orElseThrow();
    }

    /** The one that is there now. */
    static Optional<RunPod> find(TestInstallation place, String change, RunKind kind, String asker) {
        return of(place, change, kind, asker).map(pod -> new RunPod(place, pod));
    }

    private static Optional<Pod> of(TestInstallation place, String change, RunKind kind, String asker) {
        return all(place, change, kind).stream()
                .filter(pod -> asker.equals(pod.getMetadata().getLabels().get(RunLabels.ASKER)))
                .findFirst();
    }

    /**
     * Waits until the engine is in the middle of an apply of {@link Asks#resourcesWithBarrier}: it has read the state under
     * the lock, has created resources and has posted none of them. It cannot finish before {@link #letTheEngineGoOn}.
     */
    void holdTheEngineInTheMiddle() {
        Long before = serial();
        TestInstallation.until(() -> "the engine has created a resource; the pod is " + phase(), this::somethingExists);
        assertThat(engines()).as("the engine at the barrier").isNotEmpty();
        assertThat(serial()).as("the serial while the engine waits").isEqualTo(before);
    }

    private Long serial() {
        StateVersion current = place.state().current;
        return current == null ? null : current.serial;
    }

    private boolean somethingExists() {
        return companions().stream().anyMatch(sidecar -> {
            Path events = Path.of("/proc", "" + sidecar.pid(), "root", RunPaths.WORK, "run/apply.out");
            try {
                return Files.readString(events).contains("\"apply_complete\"");
            } catch (IOException e) {
                return false;
            }
        });
    }

    /** Opens the barrier; does nothing when the engine has ended. */
    void letTheEngineGoOn() {
        engines().forEach(ApplyBarrier::open);
    }

    /** {@code kill -9} of the companion alone; returns when the kubelet has started another and it listens. */
    int killCompanion() {
        int before = restarts();
        int killed = kill(companions());
        TestInstallation.until(
                () -> "the companion is started again, " + before + " restarts before, now " + restarts(),
                () -> restarts() > before && log().contains("The sidecar is ready"));
        return killed;
    }

    /** {@code kill -9} of the engine alone: what started it sees it die. */
    int killEngine() {
        return kill(processes(line -> line.startsWith(RunPaths.OWN_ENGINE + "/")));
    }

    /** {@code kill -9} of what started the engine, and of the engine: nobody says how it ended. */
    int killWrapper() {
        return kill(processes(line -> line.contains("--as wrapper"))) + killEngine();
    }

    /** {@code kill -9} of everything in it. */
    int killAll() {
        return Crash.processes(pod);
    }

    /** As a drain does once an administrator has lifted the disruption budget; 0 when the pod is gone already. */
    int evict() {
        var budget = place.admin()
                .policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace("holdpoint-runs-apply")
                .withName("holdpoint-applies");
        PodDisruptionBudget installed = budget.get();
        budget.delete();
        try {
            return Boolean.TRUE.equals(place.admin().pods().resource(pod).evict()) ? 1 : 0;
        } finally {
            installed.getMetadata().setResourceVersion(null);
            place.admin().resource(installed).create();
        }
    }

    private static int kill(List<ProcessHandle> victims) {
        victims.forEach(ProcessHandle::destroyForcibly);
        return victims.size();
    }

    List<ProcessHandle> companions() {
        return processes(line -> line.contains(RunPaths.COMPANION_CONTAINER));
    }

    private List<ProcessHandle> engines() {
        return processes(line -> line.startsWith(RunPaths.OWN_ENGINE + "/engine") && line.contains(" apply "));
    }

    private List<ProcessHandle> processes(Predicate<String> commandLine) {
        return Crash.processesOf(pod).stream()
                .filter(process -> commandLine.test(PodProcesses.commandLine(process)))
                .toList();
    }

    private Optional<Pod> now() {
        return Optional.ofNullable(place.admin().resource(pod).get());
    }

    private String phase() {
        return now().map(p -> p.getStatus().getPhase()).orElse("gone");
    }

    private int restarts() {
        return now().stream()
                .flatMap(p -> p.getStatus().getInitContainerStatuses().stream())
                .filter(c -> c.getName().equals(RunPaths.COMPANION_CONTAINER))
                .mapToInt(ContainerStatus::getRestartCount)
                .sum();
    }

    private String log() {
        return place.admin()
                .pods()
                .resource(pod)
                .inContainer(RunPaths.COMPANION_CONTAINER)
                .getLog();
    }
}
