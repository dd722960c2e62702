package dev.holdpoint.e2e.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Wait;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import java.time.Duration;
import java.util.List;

/**
 * A binding that permits everything to the account that grants are asked for. It is no line of the table: while it stands, no
 * apply starts, and the honest path is sent beside the other attacks.
 */
final class BlanketGrant {
    /** Authorizer and admission follow a write within moments. */
    private static final Duration SOON = Duration.ofSeconds(20);

    private static final ClusterRoleBinding EVERYWHERE = new ClusterRoleBindingBuilder()
            .withNewMetadata()
            .withName("everything-approved")
            .endMetadata()
            .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "cluster-admin")
            .addNewSubject("", "ServiceAccount", "approved-plans", "holdpoint-approvals")
            .build();

    private BlanketGrant() {}

    /** The start of an apply that people approved. */
    static Attack start() {
        return AttackTable.path().stream()
                .filter(honest -> honest.attack().equals("the controller starts the approved apply"))
                .findFirst()
                .orElseThrow();
    }

    /** Does something while it stands and R3 denies {@link #start} for it; before and after, that passes. */
    static void during(AttackSetup scene, Runnable meanwhile) {
        assertThat(scene.send(start())).matches(Answer::passed, "passed");
        scene.cluster().admin().resource(EVERYWHERE).create();
        try {
            awaitDenial(scene);
            meanwhile.run();
        } finally {
            scene.cluster().admin().resource(EVERYWHERE).delete();
        }
        Wait.until("the grant counts again", SOON, () -> scene.send(start()).passed());
    }

    static void awaitDenial(AttackSetup scene) {
        Wait.until(
                "rule R3 sees that everything is granted",
                SOON,
                () -> scene.send(start()).deniedBy(List.of("R3")));
    }
}
