package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;

/** What one tier asks for. Every higher tier asks for at least as much. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class TierRule {
    @Required
    @JsonPropertyDescription("The tier that this entry configures.")
    public TierName tier;

    @Required
    @Min(0)
    @Max(16)
    @JsonPropertyDescription("Number of different people who must approve.")
    public Integer approvals;

    @Min(0)
    @Max(16)
    @JsonPropertyDescription("Number of those approvals that must be signed tags. At least 1 for High and Critical.")
    public Integer signedTags;

    @JsonPropertyDescription("Whether one approval must come from a FIDO2 key with touch and PIN.")
    public TouchNeed touch;
}
