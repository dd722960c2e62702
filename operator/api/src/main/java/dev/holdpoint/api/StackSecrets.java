package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The Kubernetes Secrets that a stack's runs receive. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class StackSecrets {
    @Size(max = 128)
    @JsonPropertyDescription("Input variables of the root module.")
    public List<SecretValue> variables;

    @Size(max = 128)
    @JsonPropertyDescription("Environment of plans, such as a read-only API token.")
    public List<SecretValue> planEnv;

    @Size(max = 128)
    @JsonPropertyDescription("Environment of applies.")
    public List<SecretValue> applyEnv;
}
