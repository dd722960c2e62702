package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;

/** How many resources have which effect. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class Counts {
    @Min(0)
    @JsonPropertyDescription("Resources to create.")
    public Integer create;

    @Min(0)
    @JsonPropertyDescription("Resources to update in place.")
    public Integer update;

    @Min(0)
    @JsonPropertyDescription("Resources to replace.")
    public Integer replace;

    @Min(0)
    @JsonPropertyDescription("Resources to destroy.")
    public Integer delete;

    @Min(0)
    @JsonPropertyDescription("Resources to remove from the state without destroying them.")
    public Integer forget;

    @Min(0)
    @JsonPropertyDescription("Data sources to read during the apply.")
    public Integer read;

    @Min(0)
    @JsonPropertyDescription("Unchanged resources.")
    public Integer noop;

    @Min(0)
    @JsonPropertyDescription("Resources to import.")
    public Integer imports;

    @Min(0)
    @JsonPropertyDescription("Resources that get another address.")
    public Integer move;
}
