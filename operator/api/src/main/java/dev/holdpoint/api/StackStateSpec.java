package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Whose state this is. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class StackStateSpec {
    @Required
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
    @Size(max = 63)
    @JsonPropertyDescription("Name of the stack. Immutable.")
    public String stack;

    @Required
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
    @Size(max = 63)
    @JsonPropertyDescription("The service account in holdpoint-runs-apply that may take the lock. Immutable.")
    public String applyAccount;
}
