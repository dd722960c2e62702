package dev.holdpoint.kubernetes.storage;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.SteadyClock;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.Plans;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * Plans in the cluster: one InfrastructurePlan per change and round. Its name is derived from both, so the first plan
 * stored for a round is the plan of that round, whatever arrives later.
 */
public final class KubePlans implements Plans {
    private static final String PLAN = "plan";
    public static final String CHANGE_LABEL = "holdpoint.dev/change-uid";

    private final KubernetesClient client;
    private final ByteSecrets bytes;
    private final Cipher cipher;
    private final PlanQuota room;

    /** With the room of a usual installation; {@code cipher} closes plans: they hold values that nobody else should know. */
    public KubePlans(KubernetesClient client, Cipher cipher) {
        this(client, cipher, PlanShare.of(Installation.USUAL_CUSTODY));
    }

    /** @param share what all plans together may take */
    public KubePlans(KubernetesClient client, Cipher cipher, PlanShare share) {
        this.client = client;
        this.cipher = cipher;
        this.room = new PlanQuota(client, share, new SteadyClock(), Thread::startVirtualThread);
        this.bytes = new ByteSecrets(client, Namespaces.STATE, "holdpoint.dev/plan");
    }

    /** The name of the plan of one round of one change. */
    public static String nameOf(String changeUid, int round) {
        return "plan-"
                + Sha256.of((changeUid + "/" + round).getBytes(StandardCharsets.UTF_8))
                        .shortName(26);
    }

    @Override
    public Optional<InfrastructurePlan> find(String changeUid, int round) {
        return Optional.ofNullable(KubeFailure.of(
                "read the plan of round " + round + " of " + changeUid,
                () -> client.resources(InfrastructurePlan.class)
                        .inNamespace(Namespaces.STATE)
                        .withName(nameOf(changeUid, round))
                        .get()));
    }

    @Override
    public InfrastructurePlan store(PlanSpec spec, byte[] plan) {
        spec.digest = Sha256.of(plan).hex();
        spec.size = (long) plan.length;
        String name = nameOf(spec.change.uid, spec.round);
        // No other plan has these Secrets, whatever it holds: they go with this one.
        spec.secrets = bytes.store(name, cipher.encrypt(plan, PLAN), Map.of(CHANGE_LABEL, spec.change.uid));
        InfrastructurePlan object = new InfrastructurePlan();
        object.setMetadata(new ObjectMetaBuilder()
                .withNamespace(Namespaces.STATE)
                .withName(name)
                .addToLabels(CHANGE_LABEL, spec.change.uid)
                .build());
        object.setSpec(spec);
        try {
            InfrastructurePlan stored = client.resource(object).create();
            room.took(stored);
            return stored;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw KubeFailure.of("store the plan of round " + spec.round, e);
            }
            return find(spec.change.uid, spec.round).orElseThrow(() -> e);
        }
    }

    @Override
    public Optional<String> full(long more) {
        return room.problem(more);
    }

    @Override
    public byte[] bytes(InfrastructurePlan plan) {
        Sha256 expected = Sha256.parse(plan.getSpec().digest);
        byte[] found = cipher.decrypt(bytes.read(plan.getSpec().secrets), PLAN);
        if (!Sha256.of(found).equals(expected)) {
            throw bytes.otherBytes(plan.getSpec().secrets, expected);
        }
        return found;
    }
}
