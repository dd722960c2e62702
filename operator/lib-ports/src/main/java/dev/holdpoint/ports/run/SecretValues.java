package dev.holdpoint.ports.run;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Values read from Kubernetes Secrets for one run.
 *
 * @param variables input variables of the root module, by name
 * @param environment environment variables of the engine, by name
 */
public record SecretValues(Map<String, String> variables, Map<String, String> environment) {
    public static final SecretValues NONE = new SecretValues(Map.of(), Map.of());

    /** Most bytes of one value. Linux allows one environment variable twice as much. */
    public static final int MAX_BYTES = 64 << 10;

    public SecretValues {
        variables = Map.copyOf(variables);
        environment = Map.copyOf(environment);
    }

    public boolean isEmpty() {
        return variables.isEmpty() && environment.isEmpty();
    }

    /** All values, together with other texts that must be masked. */
    public Set<String> and(Set<String> others) {
        Set<String> all = new HashSet<>(others);
        all.addAll(variables.values());
        all.addAll(environment.values());
        return all;
    }

    /** Names only, so that logging an assignment reveals nothing. */
    @Override
    public String toString() {
        return "SecretValues[variables=" + new TreeSet<>(variables.keySet()) + ", environment="
                + new TreeSet<>(environment.keySet()) + "]";
    }
}
