package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A plain input variable of the root module. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class StackVariable {
    @Required
    @Pattern("^[A-Za-z_][A-Za-z0-9_-]*$")
    @Size(max = 128)
    @JsonPropertyDescription("Name of the variable.")
    public String name;

    @Required
    @Size(max = 8192)
    @JsonPropertyDescription("Its value, written as after -var NAME= on the command line. Not for secrets.")
    public String value;
}
