package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The service accounts of the runs of this stack. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class AccountsSpec {
    @Required
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
    @Size(max = 63)
    @JsonPropertyDescription("Service account of plan runs, in holdpoint-runs-plan.")
    public String plan;

    @Required
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
    @Size(max = 63)
    @JsonPropertyDescription("Service account of apply runs, in holdpoint-runs-apply.")
    public String apply;
}
