package dev.holdpoint.ports;

import java.util.List;
import java.util.Map;

/**
 * The variables and secrets that a stack's settings give to a plan or apply run.
 *
 * @param varFiles relative to the stack's folder, in order
 * @param variables plain values, as after {@code -var NAME=}
 * @param secrets values from Kubernetes Secrets; an apply takes its secret variables from the {@link PlanBundle} instead
 */
public record RunInputs(List<String> varFiles, Map<String, String> variables, SecretValues secrets) {
    public static final RunInputs NONE = new RunInputs(List.of(), Map.of(), SecretValues.NONE);

    public RunInputs {
        varFiles = List.copyOf(varFiles);
        variables = Map.copyOf(variables);
    }
}
