package dev.holdpoint.cli.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.cli.folder.ChartValues;
import dev.holdpoint.testing.KubeServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NodeCheckTest {
    private final KubeServer kube = new KubeServer();

    @AfterEach
    void close() {
        kube.close();
    }

    private void node(String name, String architecture, String memory, String spec) {
        kube.client().resource("""
                apiVersion: v1
                kind: Node
                metadata: {name: %s, labels: {kubernetes.io/arch: %s}}
                spec: %s
                status: {allocatable: {memory: %s}}
                """.formatted(name, architecture, spec, memory)).create();
    }

    private void pod(String name, String node, String memory, String phase, String labels) {
        kube.client().resource("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: default, labels: %s}
                spec:
                  nodeName: %s
                  containers: [{name: main, resources: {requests: {memory: %s}}}, {name: small}]
                status: {phase: %s}
                """.formatted(name, labels, node, memory, phase)).create();
    }

    private NodeCheck check(String values) throws IOException {
        return new NodeCheck(kube.client(), new ChartValues(Path.of("values.yaml"), new YAMLMapper().readTree(values)));
    }

    private Optional<String> room(String values) throws IOException {
        NodeCheck check = check(values);
        return check.roomForApplies(check.values().tree().path("runs").toString());
    }

    @Test
    void the_requests_of_other_pods_count_against_a_node() throws IOException {
        node("a", "amd64", "8Gi", "{}");
        pod("done", "a", "4Gi", "Succeeded", "{}");
        pod("warm", "a", "4Gi", "Running", "{holdpoint.dev/kind: plan}");
        pod("elsewhere", "b", "4Gi", "Running", "{}");
        assertThat(room("{}")).isEmpty();

        pod("shop", "a", "3584Mi", "Running", "{}");
        assertThat(room("{}").orElseThrow()).contains("requests 5.0 GiB", "more than 4.5 GiB", "runs.resources");
        assertThat(room("runs: {resources: {limits: {memory: 1536Mi}}}")).isEmpty();
        assertThat(room("runs: {sidecarResources: {limits: {memory: 4Gi}}}").orElseThrow())
                .contains("requests 7.0 GiB");
        assertThat(room("runs: {resources: {requests: {memory: 6Gi}}}").orElseThrow())
                .contains("requests 8.0 GiB");
    }

    @Test
    void only_nodes_that_take_runs_count() throws IOException {
        node("other", "arm64", "64Gi", "{}");
        node("cordoned", "amd64", "64Gi", "{unschedulable: true}");
        node("tainted", "amd64", "64Gi", "{taints: [{key: pool, value: runs, effect: NoSchedule}]}");
        String selector = "nodeSelector: {kubernetes.io/arch: amd64}";

        assertThat(room("runs: {" + selector + "}")).isPresent();
        assertThat(room("runs: {" + selector + ", tolerations: [{key: pool, value: other}]}"))
                .isPresent();
        assertThat(room("runs: {" + selector + ", tolerations: [{key: pool, value: runs}]}"))
                .isEmpty();
    }

    @Test
    void a_selector_that_matches_no_node_is_named() throws IOException {
        node("a", "arm64", "8Gi", "{}");

        assertThat(check(
                                "{nodeSelector: {kubernetes.io/arch: arm64}, runs: {nodeSelector: {kubernetes.io/arch: amd64}}}")
                        .selectors())
                .singleElement()
                .asString()
                .contains("no node matches runs.nodeSelector", "amd64");
    }

    @Test
    void an_installer_who_may_not_read_nodes_is_not_stopped() throws IOException {
        kube.whenFailing(request -> 403);

        assertThat(check("nodeSelector: {a: b}").selectors()).isEmpty();
        assertThat(room("{}")).isEmpty();
    }
}
