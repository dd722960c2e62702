package dev.holdpoint.kubernetes;

import dev.holdpoint.ports.run.SecretStore;
import dev.holdpoint.ports.state.Cipher;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads a stack's Secrets one by one and caches none, so a rotated value takes effect with the next run. */
public final class KubeSecrets implements SecretStore {
    private final KubernetesClient client;
    private final Cipher cipher;

    /** @param cipher encrypts this installation's plans and states */
    public KubeSecrets(KubernetesClient client, Cipher cipher) {
        this.client = client;
        this.cipher = cipher;
    }

    @Override
    public Optional<Map<String, byte[]>> find(String name) {
        Secret secret = KubeFailure.of(
                "read the Secret " + NAMESPACE + "/" + name,
                () -> client.secrets().inNamespace(NAMESPACE).withName(name).get());
        return Optional.ofNullable(secret).map(KubeSecrets::data);
    }

    private static Map<String, byte[]> data(Secret secret) {
        Map<String, byte[]> data = new HashMap<>();
        secret.getData()
                .forEach((key, value) -> data.put(
                        key, value == null ? new byte[0] : Base64.getDecoder().decode(value)));
        return data;
    }

    @Override
    public boolean encryptsPlans() {
        return cipher.encrypts();
    }
}
