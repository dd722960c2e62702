package dev.holdpoint.testing;

import dev.holdpoint.api.SecretValue;
import dev.holdpoint.ports.run.SecretStore;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Kubernetes Secrets in memory. */
public final class MemorySecrets implements SecretStore {
    public boolean encrypts = true;
    private final Map<String, Map<String, byte[]>> secrets = new HashMap<>();

    /** Stores a value in the Secret {@code shop} and returns a stack's reference to it; the key is the name. */
    public SecretValue put(String name, String value) {
        return put(name, value.getBytes(StandardCharsets.UTF_8));
    }

    public SecretValue put(String name, byte[] value) {
        secrets.computeIfAbsent("shop", any -> new HashMap<>()).put(name, value);
        return reference(name, "shop", name);
    }

    public static SecretValue reference(String name, String secret, String key) {
        SecretValue reference = new SecretValue();
        reference.name = name;
        reference.secret = secret;
        reference.key = key;
        return reference;
    }

    @Override
    public Optional<Map<String, byte[]>> find(String name) {
        return Optional.ofNullable(secrets.get(name));
    }

    @Override
    public boolean encryptsPlans() {
        return encrypts;
    }
}
