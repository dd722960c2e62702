package dev.holdpoint.ports;

import java.util.List;
import java.util.Map;

/**
 * The inputs of a plan or apply run: the stack's variables and secrets, and the change's replacements.
 *
 * @param varFiles relative to the stack's folder, in order
 * @param variables plain values, as after {@code -var NAME=}
 * @param secrets values from Kubernetes Secrets; an apply takes its secret variables from the {@link PlanBundle} instead
 * @param replace addresses that a plan run must replace; empty in an apply run
 */
public record RunInputs(
        List<String> varFiles, Map<String, String> variables, SecretValues secrets, List<String> replace) {
    public static final RunInputs NONE = new RunInputs(List.of(), Map.of(), SecretValues.NONE);

    public RunInputs {
        varFiles = List.copyOf(varFiles);
        variables = Map.copyOf(variables);
        replace = List.copyOf(replace);
    }

    /** Inputs without replacements. */
    public RunInputs(List<String> varFiles, Map<String, String> variables, SecretValues secrets) {
        this(varFiles, variables, secrets, List.of());
    }

    public RunInputs withSecrets(SecretValues values) {
        return new RunInputs(varFiles, variables, values, replace);
    }

    public RunInputs replacing(List<String> addresses) {
        return new RunInputs(varFiles, variables, secrets, addresses);
    }
}
