package dev.holdpoint.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.testing.KubeServer;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VpcCniFindingsTest {
    private final KubeServer kube = new KubeServer();

    @AfterEach
    void close() {
        kube.close();
    }

    @ParameterizedTest
    @CsvSource({
        "false, strict, enableNetworkPolicy",
        "true, standard, hop limit of 1",
        "true, strict, from a pod's start"
    })
    void the_add_on_is_judged_by_its_flag_and_its_mode(boolean enabled, String mode, String expected) {
        kube.client()
                .resource(new DaemonSetBuilder()
                        .withNewMetadata()
                        .withNamespace("kube-system")
                        .withName("aws-node")
                        .endMetadata()
                        .withNewSpec()
                        .withNewTemplate()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("aws-node")
                        .addNewEnv()
                        .withName("NETWORK_POLICY_ENFORCING_MODE")
                        .withValue(mode)
                        .endEnv()
                        .endContainer()
                        .addNewContainer()
                        .withName("aws-eks-nodeagent")
                        .withArgs("--enable-network-policy=" + enabled)
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build())
                .create();

        assertThat(VpcCniFindings.of(kube.client())).singleElement().asString().contains(expected);
    }

    @Test
    void another_cluster_has_no_finding_unless_it_cannot_be_read() {
        assertThat(VpcCniFindings.of(kube.client())).isEmpty();

        kube.whenFailing(request -> 403);

        assertThat(VpcCniFindings.of(kube.client())).singleElement().asString().contains("was not checked");
    }
}
