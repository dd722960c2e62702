package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Makes a stack a Terragrunt unit. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class TerragruntSpec {

    @Required
    @Pattern("^(0\\.(79|[89][0-9])|[1-9][0-9]*\\.[0-9]+)\\.[0-9]+$")
    @Size(max = 32)
    @JsonPropertyDescription("Exact version of Terragrunt, 0.79.0 or later.")
    public String version;

    @Size(max = 64)
    @JsonPropertyDescription(
            "Plain environment variables for get_env, commands and hooks. The scan knows their values, so they may choose a source or an include.")
    public List<UnitVariable> env;
}
