package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;

/** The Job that works for this change now. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RunStatus {
    @Size(max = 16)
    @JsonPropertyDescription("One of plan, render and apply.")
    public String kind;

    @Size(max = 63)
    @JsonPropertyDescription("Name of the Job.")
    public String job;

    @Min(0)
    @Max(1000)
    @JsonPropertyDescription("Number of the attempt.")
    public Integer attempt;

    @Size(max = 40)
    @JsonPropertyDescription("When the run started, in RFC 3339.")
    public String startedAt;
}
