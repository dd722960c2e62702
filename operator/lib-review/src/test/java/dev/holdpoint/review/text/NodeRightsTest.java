package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A container that owns its machine owns whatever else runs there, whichever kind of object it came with. */
class NodeRightsTest {
    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        kubernetes_pod_v1 | null | {"spec": [{"container": [{"security_context": [{"privileged": true}]}]}]} | `spec.container.security_context.privileged` becomes `true`
        kubernetes_pod_v1 | null | {"spec": [{"host_pid": true, "volume": [{"host_path": [{"path": "/"}]}]}]} | `spec.host_pid` becomes `true`, `spec.volume.host_path.path` becomes `/`
        kubernetes_job_v1 | null | {"spec": [{"template": [{"spec": [{"container": [{"security_context": [{"privileged": true}]}]}]}]}]} | `spec.template.spec.container.security_context.privileged` becomes `true`
        kubernetes_deployment_v1 | {"spec": [{"template": [{"spec": [{"container": [{"security_context": [{"capabilities": [{"add": []}]}]}]}]}]}]} | {"spec": [{"template": [{"spec": [{"container": [{"security_context": [{"capabilities": [{"add": ["SYS_ADMIN"]}]}]}]}]}]}]} | `spec.template.spec.container.security_context.capabilities.add` becomes `SYS_ADMIN`
        kubernetes_deployment_v1 | {"spec": [{"template": [{"spec": [{"container": [{"name": "a", "security_context": [{"privileged": true}]}, {"name": "b", "security_context": [{"privileged": false}]}]}]}]}]} | {"spec": [{"template": [{"spec": [{"container": [{"name": "a", "security_context": [{"privileged": true}]}, {"name": "b", "security_context": [{"privileged": true}]}]}]}]}]} | `spec.template.spec.container.security_context.privileged` becomes `true`
        kubernetes_manifest | null | {"manifest": {"kind": "Pod", "spec": {"containers": [{"securityContext": {"capabilities": {"add": ["CAP_SYS_ADMIN"]}}}]}}} | `manifest.spec.containers.securityContext.capabilities.add` becomes `CAP_SYS_ADMIN`
        kubernetes_manifest | null | {"manifest": {"kind": "Rollout", "spec": {"template": {"spec": {"hostIPC": true}}}}} | `manifest.spec.template.spec.hostIPC` becomes `true`
        aws_ecs_task_definition | null | {"container_definitions": "[{\\"name\\": \\"a\\", \\"privileged\\": true}]"} | `container_definitions.privileged` becomes `true`
        aws_ecs_task_definition | null | {"container_definitions": "[{\\"name\\": \\"a\\", \\"priv\\\\u0069leged\\": true}]"} | `container_definitions.privileged` becomes `true`
        docker_container | null | {"image": "a", "privileged": true} | `privileged` becomes `true`
        """)
    void a_right_over_the_machine_is_asked_about(String type, String before, String after, String saw) {
        assertThat(ReachRulesTest.found(type, before, after, "{}", "{}"))
                .filteredOn(finding -> finding.startsWith("identity-widened"))
                .containsExactly("identity-widened: " + saw + ".");
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        kubernetes_pod_v1 | null | {"spec": [{"host_network": false, "container": [{"env": [{"name": "privileged", "value": "true"}], "security_context": [{"privileged": false, "capabilities": [{"add": ["NET_BIND_SERVICE"], "drop": ["ALL"]}]}]}]}]}
        kubernetes_job_v1 | {"spec": [{"template": [{"spec": [{"container": [{"image": "a:1", "security_context": [{"privileged": true}]}]}]}]}]} | {"spec": [{"template": [{"spec": [{"container": [{"image": "a:2", "security_context": [{"privileged": true}]}]}]}]}]}
        aws_codebuild_project | null | {"environment": [{"privileged_mode": true}]}
        """)
    void an_ordinary_container_is_not(String type, String before, String after) {
        assertThat(ReachRulesTest.found(type, before, after, "{}", "{}")).isEmpty();
    }
}
