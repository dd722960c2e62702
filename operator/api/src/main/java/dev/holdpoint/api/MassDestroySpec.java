package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** When destroying counts as mass destruction. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class MassDestroySpec {
    @Min(1)
    @Max(1000)
    @JsonPropertyDescription("A plan that destroys more resources than this is refused. Default: 5.")
    public Integer count;

    @Min(1)
    @Max(100)
    @JsonPropertyDescription("A plan that destroys a larger share of the stack than this is refused. Default: 20.")
    public Integer percent;

    @Min(1)
    @Max(1000)
    @JsonPropertyDescription("The percentage applies only to plans that destroy at least this many resources."
            + " Default: 2 if percent is set, otherwise 3.")
    public Integer minCount;
}
