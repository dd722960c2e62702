package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** One kind of effect that the requester expects, with the most of it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class DeclaredEffect {
    @Required
    @JsonPropertyDescription("The expected effect.")
    public EffectName effect;

    @Size(max = 128)
    @JsonPropertyDescription("Resource type; all types when absent.")
    public String type;

    @Required
    @Min(0)
    @Max(100000)
    @JsonPropertyDescription("Maximum number of resources with this effect.")
    public Integer atMost;
}
