package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.Kubeconfig;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.Pods;
import dev.holdpoint.devtools.cluster.ProcFs;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The process node on a real API server. A shell script takes the place of Holdpoint's JVM. */
class ProcessNodeTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    @TempDir
    private static Path folder;

    private static NativeCluster cluster;
    private static KubernetesClient client;
    private static String image;

    @BeforeAll
    static void start() {
        Cache cache = Cache.ofThisMachine();
        cluster = new NativeCluster(NativeCluster.Options.withProcessNode(
                Path.of(System.getProperty("holdpoint.root", ".")),
                cache,
                OwnClusters.name("processes"),
                new Progress(System.err, cache)));
        cluster.up();
        client = Kubeconfig.client(cluster.adminKubeconfig());
        // It runs the container's last argument.
        Path shell = TextFile.script(folder.resolve("shell"), "#!/bin/bash\neval \"${@: -1}\"\n");
        image = ((Pods.AsProcesses) cluster.pods())
                .images()
                .add("localhost/shell", Map.of(), List.of(shell.toString()));
        Wait.until(
                "the default service account exists",
                SOON,
                () -> client.serviceAccounts()
                                .inNamespace("default")
                                .withName("default")
                                .get()
                        != null);
    }

    @AfterAll
    static void stop() {
        client.close();
        cluster.down();
        FileTree.delete(Cache.ofThisMachine().folder("clusters", OwnClusters.name("processes")));
    }

    @Test
    void a_sidecar_starts_first_and_ends_last_and_a_container_takes_its_children_with_it() {
        create("order", """
                initContainers:
                - name: sidecar
                  image: IMAGE
                  restartPolicy: Always
                  args: ['trap "echo sidecar >>OUT/order; exit" TERM; touch work/up; while sleep 0.1; do :; done']
                  volumeMounts: [{name: work, mountPath: /work}]
                - {name: init, image: IMAGE, args: ['until [ -e work/up ]; do sleep 0.1; done; echo init >>OUT/order']}
                containers:
                - {name: main, image: IMAGE, args: ['env -i sleep 600 & echo $! >OUT/child; echo main >>OUT/order; exit 3']}
                volumes: [{name: work, emptyDir: {}}]
                """);

        Pod pod = await("order", it -> "Failed".equals(it.getStatus().getPhase()));

        assertThat(folder.resolve("order")).hasContent("init\nmain\nsidecar");
        assertThat(pod.getStatus()
                        .getContainerStatuses()
                        .getFirst()
                        .getState()
                        .getTerminated()
                        .getExitCode())
                .isEqualTo(3);
        assertThat(ProcFs.startTime(Long.parseLong(read("child")))).isEmpty();
    }

    @Test
    void a_container_gets_a_token_of_its_pod_and_no_variable_of_the_user() {
        create("token", """
                containers:
                - {name: main, image: IMAGE, args: ['env >OUT/env; cp var/run/secrets/kubernetes.io/serviceaccount/token OUT/']}
                """);

        Pod pod = await("token", it -> "Succeeded".equals(it.getStatus().getPhase()));

        assertThat(new String(Base64.getUrlDecoder().decode(read("token").split("\\.")[1]), StandardCharsets.UTF_8))
                .contains(pod.getMetadata().getUid());
        assertThat(read("env").lines())
                .contains("HOSTNAME=token")
                .doesNotContain("HOME=" + System.getenv("HOME"))
                .noneMatch(line -> line.startsWith("HOLDPOINT_"));
    }

    @Test
    void a_deleted_pod_that_ignores_sigterm_is_killed_after_its_grace_period() {
        create("stubborn", """
                terminationGracePeriodSeconds: 1
                containers: [{name: main, image: IMAGE, args: ['trap "" TERM; echo $$ >OUT/stubborn; sleep 600']}]
                """);
        await("stubborn", it -> !read("stubborn").isEmpty());

        client.pods().inNamespace("default").withName("stubborn").delete();

        await("stubborn", Objects::isNull);
        assertThat(ProcFs.startTime(Long.parseLong(read("stubborn")))).isEmpty();
    }

    @Test
    void a_pod_ends_at_its_deadline() {
        create("late", """
                activeDeadlineSeconds: 1
                containers: [{name: main, image: IMAGE, args: ['sleep 600']}]
                """);

        assertThat(await("late", it -> "Failed".equals(it.getStatus().getPhase()))
                        .getStatus()
                        .getReason())
                .isEqualTo("DeadlineExceeded");
    }

    @ParameterizedTest
    @CsvSource({
        "image, busybox, '', ErrImageNeverPull",
        "command, IMAGE, '/bin/touch, OUT/touched', CreateContainerConfigError"
    })
    void another_image_or_command_is_refused(String name, String of, String command, String reason) {
        create(name, "containers: [{name: main, image: %s, command: [%s]}]".formatted(of, command));

        await(
                name,
                pod -> pod.getStatus().getContainerStatuses().stream()
                        .map(status -> status.getState().getWaiting())
                        .anyMatch(waiting -> waiting != null && reason.equals(waiting.getReason())));
        assertThat(folder.resolve("touched")).doesNotExist();
    }

    private static void create(String name, String spec) {
        client.resource("apiVersion: v1\nkind: Pod\nmetadata: {namespace: default, name: " + name
                        + "}\nspec:\n  restartPolicy: Never\n"
                        + spec.replace("IMAGE", image)
                                .replace("OUT", folder.toString())
                                .indent(2))
                .create();
    }

    private static Pod await(String name, Predicate<Pod> condition) {
        PodResource pod = client.pods().inNamespace("default").withName(name);
        Wait.until("the pod " + name + " is as expected", SOON, () -> condition.test(pod.get()));
        return pod.get();
    }

    private static String read(String file) {
        return TextFile.readIfThere(folder.resolve(file)).orElse("").strip();
    }
}
