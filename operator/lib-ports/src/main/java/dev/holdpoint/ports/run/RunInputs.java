package dev.holdpoint.ports.run;

import dev.holdpoint.ports.state.UpstreamStates;
import java.util.List;
import java.util.Map;

/**
 * The inputs of a plan or apply run: the stack's variables and secrets, and the change's options.
 *
 * @param varFiles relative to the stack's folder, in order
 * @param variables plain values, as after {@code -var NAME=}
 * @param secrets values from Kubernetes Secrets; an apply takes its secret variables from the {@link PlanBundle} instead
 * @param planFlags the engine's options for replacements, targets and the refresh; empty in an apply run
 * @param upstreams outputs of other stacks for a plan run; an apply takes them from the {@link PlanBundle} instead
 */
public record RunInputs(
        List<String> varFiles,
        Map<String, String> variables,
        SecretValues secrets,
        List<String> planFlags,
        UpstreamStates upstreams) {
    public static final RunInputs NONE = new RunInputs(List.of(), Map.of(), SecretValues.NONE);

    public RunInputs {
        varFiles = List.copyOf(varFiles);
        variables = Map.copyOf(variables);
        planFlags = List.copyOf(planFlags);
    }

    /** Inputs without upstreams. */
    public RunInputs(
            List<String> varFiles, Map<String, String> variables, SecretValues secrets, List<String> planFlags) {
        this(varFiles, variables, secrets, planFlags, UpstreamStates.NONE);
    }

    /** Inputs without options. */
    public RunInputs(List<String> varFiles, Map<String, String> variables, SecretValues secrets) {
        this(varFiles, variables, secrets, List.of());
    }

    public RunInputs withSecrets(SecretValues values) {
        return new RunInputs(varFiles, variables, values, planFlags, upstreams);
    }

    public RunInputs withPlanFlags(List<String> flags) {
        return new RunInputs(varFiles, variables, secrets, flags, upstreams);
    }

    public RunInputs withUpstreams(UpstreamStates states) {
        return new RunInputs(varFiles, variables, secrets, planFlags, states);
    }
}
