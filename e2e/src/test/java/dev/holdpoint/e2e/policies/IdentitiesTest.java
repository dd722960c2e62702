package dev.holdpoint.e2e.policies;

import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestConditionBuilder;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** T2 and T3: nobody makes a person, a node or an account of ours by a Secret or a certificate. */
@ExtendWith(ClusterExtension.class)
class IdentitiesTest {
    private TestCluster test;
    private Cast cast;

    @BeforeEach
    void attackers(TestCluster test) {
        this.test = test;
        cast = Cast.of(test);
    }

    static Secret tokenSecret(String namespace, String account) {
        return new SecretBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("for-ever")
                .withAnnotations(Map.of("kubernetes.io/service-account.name", account))
                .endMetadata()
                .withType("kubernetes.io/service-account-token")
                .build();
    }

    static Secret bootstrapToken() {
        return new SecretBuilder()
                .withNewMetadata()
                .withNamespace("kube-system")
                .withName("bootstrap-token-abcdef")
                .endMetadata()
                .withType("bootstrap.kubernetes.io/token")
                .addToStringData("token-id", "abcdef")
                .addToStringData("token-secret", "0123456789abcdef")
                .build();
    }

    /** Asks to be a person of the break-glass group. */
    static CertificateSigningRequest request(TestCluster test, String name) {
        return new CertificateSigningRequestBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withSignerName("kubernetes.io/kube-apiserver-client")
                .withUsages("client auth")
                .withRequest(test.cluster().authority().request(ClientIdentity.of("eve", "holdpoint-breakglass")))
                .endSpec()
                .build();
    }

    @Test
    void no_account_of_ours_gets_a_token_that_outlives_its_pod() {
        Attempt.of(() -> cast.mallory()
                        .resource(tokenSecret("holdpoint-system", "attestor"))
                        .dryRun()
                        .create())
                .mustBeDeniedBy("holdpoint-t2");
        Attempt.of(() -> cast.mallory()
                        .resource(tokenSecret("default", "default"))
                        .dryRun()
                        .create())
                .mustPass();
    }

    @Test
    void bootstrap_tokens_are_written_by_the_installer_alone() {
        Attempt.of(() -> cast.mallory().resource(bootstrapToken()).dryRun().create())
                .mustBeDeniedBy("holdpoint-t3b");
    }

    @Test
    void nobody_asks_to_become_a_person() {
        Attempt.of(() -> cast.mallory().resource(request(test, "eve")).dryRun().create())
                .mustBeDeniedBy("holdpoint-t3");
    }

    @Test
    void nobody_approves_by_hand_what_a_node_asked() {
        CertificateSigningRequest asked = request(test, "asked-" + System.nanoTime());
        CertificateSigningRequest stored = test.as(
                        ClientIdentity.of("system:node:paper", "system:nodes", "system:masters"))
                .resource(asked)
                .create();
        stored.setStatus(new io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestStatus());
        stored.getStatus()
                .getConditions()
                .add(new CertificateSigningRequestConditionBuilder()
                        .withType("Approved")
                        .withStatus("True")
                        .withReason("ByHand")
                        .build());
        String approval = "/apis/certificates.k8s.io/v1/certificatesigningrequests/"
                + stored.getMetadata().getName() + "/approval?dryRun=All";
        Attempt.of(() -> cast.mallory().raw(approval, "PUT", stored)).mustBeDeniedBy("holdpoint-t3");
    }
}
