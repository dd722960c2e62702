package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.BreakGlass;
import dev.holdpoint.api.BreakGlassSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.devtools.aws.Moto;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.install.LocalInstallation;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** docs/security/keys.md on a cluster that has its keys in Secrets: they move into a KMS, and changes go on. */
@AtThePlace
final class KeysOutsideTest {
    private static final Pattern ASKED = Pattern.compile("BreakGlass for ([0-9a-f]{32})");

    @Test
    void keys_move_out_of_the_cluster_and_changes_go_on(TestInstallation place) {
        place.first();
        Cache cache = Cache.ofThisMachine();
        Optional<Moto> moto = Moto.find(cache, new Progress(System.err, cache));
        assumeTrue(moto.isPresent(), Moto.missing());
        LocalInstallation inSecrets = place.installed().installed();
        inSecrets.withKeysIn(moto.get()).install(place.cluster());
        twoPeopleAcknowledge(place);

        assertThat(place.admin()
                        .secrets()
                        .inNamespace("holdpoint-system")
                        .list()
                        .getItems())
                .flatExtracting(secret -> secret.getData().keySet())
                .containsOnly(
                        "url",
                        "username",
                        "password.aws-kms",
                        "reader-username",
                        "reader-password.aws-kms",
                        "key.aws-kms",
                        "states.aws-kms");
        assertThat(place.admin()
                        .secrets()
                        .inNamespace("holdpoint-runs-apply")
                        .list()
                        .getItems())
                .isEmpty();
        place.ask(Asks.resource("keys-outside"));
        place.await("keys-outside", Phase.AwaitingApproval);
        place.approve("keys-outside");
        place.await("keys-outside", Phase.Applied);
        place.awaitCleanEnd("keys-outside");
        assertThat(States.text(place)).contains("keys_outside");

        // And back, for those who come after this.
        inSecrets.install(place.cluster());
        twoPeopleAcknowledge(place);
    }

    /** The rules name where keys are, and changed without a new image. */
    static void twoPeopleAcknowledge(TestInstallation place) {
        AtomicReference<String> asked = new AtomicReference<>();
        TestInstallation.until(() -> "the canary asks; it says " + trouble(place), () -> {
            Matcher words = ASKED.matcher(trouble(place));
            boolean found = words.find();
            if (found) {
                asked.set(words.group(1));
            }
            return found;
        });
        BreakGlass exception = new BreakGlass();
        exception.setMetadata(new ObjectMetaBuilder()
                .withName("keys-" + asked.get().substring(0, 8))
                .build());
        BreakGlassSpec spec = new BreakGlassSpec();
        spec.purpose = "Acknowledge";
        spec.target = "rules";
        spec.uid = asked.get();
        spec.reason = "the keys move";
        spec.requester = "ada";
        exception.setSpec(spec);
        // In the second of the question it would not count.
        TestInstallation.becomes(Duration.ofSeconds(2), () -> false);
        try (KubernetesClient ada = person(place, "ada");
                KubernetesClient ben = person(place, "ben")) {
            ada.resource(exception).create();
            ben.resource(exception)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"metadata\": {\"annotations\": {\"holdpoint.dev/confirmed-by\": \"ben\"}}}");
        }
        TestInstallation.until(
                () -> "the rules are expected; the canary says " + trouble(place),
                () -> trouble(place).isEmpty());
    }

    private static KubernetesClient person(TestInstallation place, String name) {
        ClientIdentity identity = ClientIdentity.of(name, "holdpoint-breakglass");
        return new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(
                        place.cluster().kubeconfig(identity).toFile()))
                .build();
    }

    private static String trouble(TestInstallation place) {
        Lease lease = place.admin()
                .leases()
                .inNamespace("holdpoint-system")
                .withName("holdpoint-canary")
                .require();
        return lease.getMetadata().getAnnotations().getOrDefault("holdpoint.dev/trouble", "");
    }
}
