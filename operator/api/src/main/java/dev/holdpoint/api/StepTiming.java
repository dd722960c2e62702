package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** When a change completed one step. For display only: no decision depends on it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class StepTiming {
    @Required
    @Size(max = 32)
    @JsonPropertyDescription("Name of the step.")
    public String step;

    @Required
    @Size(max = 40)
    @JsonPropertyDescription("When the step was completed, in RFC 3339 with milliseconds.")
    public String at;
}
