package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A Secret in the namespace holdpoint-system, mounted by name and never read through the API. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class SecretName {
    @Required
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
    @Size(max = 63)
    @JsonPropertyDescription("Name of the Secret.")
    public String name;
}
