package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The stack that must apply shared inputs before this one does. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class StagingSpec {

    @Required
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
    @Size(max = 63)
    @JsonPropertyDescription("Name of an InfrastructureStack of the same repository.")
    public String stack;

    @Pattern("^([1-9][0-9]{0,2}[sm]|([1-9][0-9]?|[12][0-9]{2})h|([1-9]|1[0-4])d)$")
    @Size(max = 4)
    @JsonPropertyDescription("How long the inputs must have been applied there: one number and a unit, such as 30m, 12h"
            + " or 2d. At most 14d. Default: no wait.")
    public String soak;
}
