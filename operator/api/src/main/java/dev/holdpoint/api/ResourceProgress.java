package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** One resource in an apply. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ResourceProgress {
    public static final int MAX_ADDRESS = 256;
    public static final int MAX_ERROR = 512;

    @Required
    @Size(max = MAX_ADDRESS)
    @JsonPropertyDescription("Address of the resource instance, redacted as in the review.")
    public String address;

    @Required
    @JsonPropertyDescription("The planned action: Create, Update, Replace or Delete.")
    public EffectName action;

    @Required
    @JsonPropertyDescription("Incomplete means that the action was started, and the engine exited before its end.")
    public ResourceState state;

    @JsonPropertyDescription("The finished half of an unfinished replacement: Create or Delete.")
    public EffectName completedStep;

    @Min(0)
    @JsonPropertyDescription("Time spent on the resource, as the engine last reported it.")
    public Long elapsedSeconds;

    @Size(max = MAX_ERROR)
    @JsonPropertyDescription("The engine's error, redacted. Set when the apply has ended.")
    public String error;
}
