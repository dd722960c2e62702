package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A variable or environment variable whose value is stored in a Kubernetes Secret. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class SecretValue {
    @Required
    @Pattern("^[A-Za-z_][A-Za-z0-9_-]*$")
    @Size(max = 128)
    @JsonPropertyDescription("Name of the variable or environment variable.")
    public String name;

    @Required
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
    @Size(max = 253)
    @JsonPropertyDescription("Name of a Secret in the namespace holdpoint-secrets.")
    public String secret;

    @Required
    @Pattern("^[-._A-Za-z0-9]+$")
    @Size(max = 253)
    @JsonPropertyDescription("Key in the Secret.")
    public String key;
}
