package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A plain environment variable of a Terragrunt unit. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class UnitVariable {
    @Required
    @Pattern("^[A-Za-z_][A-Za-z0-9_]*$")
    @Size(max = 128)
    @JsonPropertyDescription(
            "Name of the variable. Not PATH, HOME or TMPDIR, and none that starts with TF_, TG_, TERRAGRUNT_ or HOLDPOINT_.")
    public String name;

    @Required
    @Size(max = 1024)
    @JsonPropertyDescription("Its value. Not for secrets.")
    public String value;
}
