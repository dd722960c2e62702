package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** One argument of a backend block. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class BackendArgument {
    @Required
    @Pattern("^[a-z][a-z0-9_]*([.][a-z][a-z0-9_]*)?$")
    @Size(max = 128)
    @JsonPropertyDescription("Name of the argument, such as bucket. A nested one has a dot, as in workspaces.name.")
    public String name;

    @Required
    @Pattern("^[^{}]*$")
    @Size(max = 512)
    @JsonPropertyDescription("Its literal value. Not for secrets.")
    public String value;
}
