package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** The limits of a stack's drafts. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class DraftsSpec {
    public static final int USUAL_MAX_OPEN = 5;
    public static final int USUAL_HOURS = 72;

    @Min(1)
    @Max(100)
    @JsonPropertyDescription("How many open drafts each requester may have on this stack; 5 when absent.")
    public Integer maxOpen;

    @Min(1)
    @Max(336)
    @JsonPropertyDescription(
            "Hours from a draft's creation until it expires; 72 when absent, or from edition 2 of the policies 30 idle days.")
    public Integer hours;
}
