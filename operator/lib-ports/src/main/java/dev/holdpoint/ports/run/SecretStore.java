package dev.holdpoint.ports.run;

import dev.holdpoint.ports.Stalled;
import java.util.Map;
import java.util.Optional;

/** The Kubernetes Secrets that stacks may name. They have a namespace of their own, apart from keys and states. */
public interface SecretStore {
    String NAMESPACE = "holdpoint-secrets";

    /** A store without Secrets, for a process that reads none. */
    SecretStore NONE = new SecretStore() {
        @Override
        public Optional<Map<String, byte[]>> find(String name) {
            return Optional.empty();
        }

        @Override
        public boolean encryptsPlans() {
            return false;
        }
    };

    /**
     * The current data of a Secret, by key; empty if there is no such Secret.
     *
     * @throws Stalled if this process may not read it
     */
    Optional<Map<String, byte[]>> find(String name);

    /** Whether this installation encrypts plans and states, where secret values end up. */
    boolean encryptsPlans();
}
