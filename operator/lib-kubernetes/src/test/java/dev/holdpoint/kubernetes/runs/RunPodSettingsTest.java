package dev.holdpoint.kubernetes.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.OutboundSettings;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RunPodSettingsTest {
    private static final OutboundSettings OUTBOUND =
            new OutboundSettings("http://proxy:3128", List.of(), List.of("AAAA"));

    private static RunJob jobs(String json) {
        Installation plain = Orders.INSTALLATION;
        return new RunJob(
                new Installation(plain.image(), plain.pullPolicy(), plain.rosterPin(), 1, "", json, OUTBOUND),
                Orders.DESK);
    }

    private static List<Container> containers(String json, RunRequest order) {
        PodSpec pod = jobs(json).of(order).getSpec().getTemplate().getSpec();
        return Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
                .toList();
    }

    private static ResourceRequirements resources(String json, RunRequest order, String name) {
        return containers(json, order).stream()
                .filter(one -> one.getName().equals(name))
                .findFirst()
                .orElseThrow()
                .getResources();
    }

    @ParameterizedTest
    @EnumSource(RunKind.class)
    void every_run_takes_the_installations_settings_and_keeps_its_own_labels(RunKind kind) {
        RunJob jobs = jobs("""
                {"nodeSelector": {"pool": "runs"}, "priorityClassName": "platform", "imagePullSecrets": [{"name": "registry"}],
                 "tolerations": [{"key": "runs", "operator": "Exists"}], "podAnnotations": {"owner": "platform"},
                 "podLabels": {"team": "platform", "holdpoint.dev/stack": "other"},
                 "affinity": {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 7}]}}}""");
        RunRequest order = Orders.order(kind);
        PodTemplateSpec pod = (kind == RunKind.RENDER ? jobs.standby(order, 1) : jobs.of(order))
                .getSpec()
                .getTemplate();

        assertThat(pod.getSpec().getNodeSelector()).containsOnlyKeys("pool");
        assertThat(pod.getSpec().getPriorityClassName()).isEqualTo("platform");
        assertThat(pod.getSpec().getImagePullSecrets().getFirst().getName()).isEqualTo("registry");
        assertThat(pod.getSpec().getTolerations().getFirst().getKey()).isEqualTo("runs");
        assertThat(pod.getSpec().getAffinity().getNodeAffinity().getPreferredDuringSchedulingIgnoredDuringExecution())
                .hasSize(1);
        assertThat(pod.getMetadata().getAnnotations()).containsEntry("owner", "platform");
        assertThat(pod.getMetadata().getLabels())
                .containsEntry("team", "platform")
                .containsEntry("holdpoint.dev/stack", "shop");
    }

    @ParameterizedTest
    @CsvSource({"PLAN, engine-run", "RENDER, ''", "APPLY, companion engine-run"})
    void only_containers_that_leave_the_cluster_get_the_proxy(RunKind kind, String names) {
        assertThat(String.join(
                        " ",
                        containers("", Orders.order(kind)).stream()
                                .filter(one -> one.getEnv().stream()
                                        .anyMatch(variable -> variable.getName().equals(OutboundSettings.PROXY)))
                                .map(Container::getName)
                                .toList()))
                .isEqualTo(names);
    }

    @Test
    void every_container_of_an_apply_requests_its_memory_limit_and_some_storage() {
        String json = """
                {"resources": {"requests": {"memory": "300Mi"}, "limits": {"memory": "1Gi"}},
                 "sidecarResources": {"limits": {"memory": "900Mi"}}}""";
        for (String settings : List.of("", json)) {
            assertThat(containers(settings, Orders.order(RunKind.APPLY)))
                    .hasSize(4)
                    .allSatisfy(one -> assertThat(one.getResources().getRequests())
                            .containsEntry(
                                    "memory", one.getResources().getLimits().get("memory"))
                            .containsKey("ephemeral-storage"));
        }
        assertThat(resources(json, Orders.order(RunKind.APPLY), "companion").getRequests())
                .containsEntry("memory", new Quantity("900Mi"));
        assertThat(resources(json, Orders.order(RunKind.PLAN), "engine-run").getRequests())
                .containsEntry("memory", new Quantity("300Mi"));
    }

    @Test
    void the_stacks_limit_wins_and_no_request_exceeds_its_limit() {
        RunRequest order = Orders.order(RunKind.PLAN);
        order.spec().limits.engineMemoryMiB = 800;
        ResourceRequirements engine = resources("""
                {"resources": {"requests": {"memory": "2Gi"}, "limits": {"memory": "4Gi", "cpu": 0.1}}}""", order, "engine-run");

        assertThat(engine.getLimits()).containsEntry("memory", new Quantity("800Mi"));
        assertThat(engine.getRequests())
                .containsEntry("memory", new Quantity("800Mi"))
                .containsEntry("cpu", new Quantity("100m"));
    }

    @ParameterizedTest
    @EnumSource(RunKind.class)
    void a_request_above_a_default_limit_raises_the_limit(RunKind kind) {
        String json = """
                {"resources": {"requests": {"memory": "6Gi"}}, "sidecarResources": {"requests": {"memory": "6Gi"}}}""";
        for (String container : List.of("engine-run", "companion")) {
            ResourceRequirements resources = resources(json, Orders.order(kind), container);
            assertThat(resources.getRequests()).containsEntry("memory", new Quantity("6Gi"));
            assertThat(resources.getLimits()).containsEntry("memory", new Quantity("6Gi"));
        }
    }

    @Test
    void the_settings_cannot_undo_the_opt_out_from_a_mesh() {
        var pod =
                jobs("""
                {"podLabels": {"sidecar.istio.io/inject": "true"}, "podAnnotations": {"linkerd.io/inject": "enabled"}}""").of(Orders.order(RunKind.PLAN)).getSpec().getTemplate().getMetadata();

        assertThat(pod.getLabels()).containsEntry("sidecar.istio.io/inject", "false");
        assertThat(pod.getAnnotations()).containsEntry("linkerd.io/inject", "disabled");
    }

    @Test
    void a_storage_request_of_zero_removes_it_from_every_container() {
        assertThat(containers(
                        "{\"resources\": {\"requests\": {\"ephemeral-storage\": 0}}}", Orders.order(RunKind.APPLY)))
                .allSatisfy(one -> assertThat(one.getResources().getRequests()).containsOnlyKeys("cpu", "memory"));
    }

    @Test
    void an_unknown_setting_is_named() {
        assertThatThrownBy(() -> containers("{\"nodeName\": \"mine\"}", Orders.order(RunKind.PLAN)))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("HOLDPOINT_RUN_PODS", "runs.nodeName is unknown");
    }
}
