package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Which change. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ChangeRef {
    @Required
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
    @Size(max = 63)
    @JsonPropertyDescription("Namespace of the change.")
    public String namespace;

    @Required
    @Size(max = 253)
    @JsonPropertyDescription("Name of the change.")
    public String name;

    @Required
    @Size(max = 36)
    @JsonPropertyDescription("UID of the change.")
    public String uid;
}
