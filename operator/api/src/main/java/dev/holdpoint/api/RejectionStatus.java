package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;

/** A rejection that has not ended. For display only. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RejectionStatus {
    @Size(max = 63)
    @JsonPropertyDescription("Name of the person on the roster.")
    public String person;

    @Size(max = 253)
    @JsonPropertyDescription("The earlier revision that was rejected; absent for this change.")
    public String change;

    @Min(1)
    @JsonPropertyDescription("The round that was rejected.")
    public Integer round;

    @JsonPropertyDescription("True for a signed tag, which only another signed tag ends.")
    public Boolean signed;

    @JsonPropertyDescription("False if the edits and effects are other ones now. It then only prevents auto-approval.")
    public Boolean blocks;
}
