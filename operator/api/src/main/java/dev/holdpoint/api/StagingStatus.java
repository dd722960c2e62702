package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Reports the staging gate of one round. It permits no apply. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class StagingStatus {

    @Min(1)
    @JsonPropertyDescription("The round that this describes.")
    public Integer round;

    @Size(max = 63)
    @JsonPropertyDescription("Name of the staging stack.")
    public String stack;

    @JsonPropertyDescription("NotNeeded, Passed and Skipped let the plan be applied once it is approved.")
    public StagingState state;

    @Size(max = 1024)
    @JsonPropertyDescription("The state in a sentence.")
    public String message;

    @Size(max = 320)
    @JsonPropertyDescription("The change that applied the shared inputs in staging, as namespace/name.")
    public String change;

    @Size(max = 40)
    @JsonPropertyDescription("When staging applied them, in RFC 3339.")
    public String appliedAt;

    @Size(max = 40)
    @JsonPropertyDescription("When the soak ends, in RFC 3339.")
    public String soakEnds;

    @Size(max = 51)
    @JsonPropertyDescription("The first 50 changed inputs that staging does not use.")
    public List<@Size(max = 512) String> untested;

    @Size(max = 51)
    @JsonPropertyDescription("The first 50 destroys and replacements of this plan that staging did not have.")
    public List<@Size(max = 512) String> extraDestroys;

    @Size(max = 320)
    @JsonPropertyDescription(
            "Set if extraDestroys compares with the plan of this staging change, which is not applied yet.")
    public String comparedWith;

    @Size(max = 16)
    @JsonPropertyDescription("The people who signed to skip staging. Two are needed.")
    public List<@Size(max = 63) String> skippedBy;

    @Size(max = 16)
    @JsonPropertyDescription("Why tags to skip staging do not count.")
    public List<@Size(max = 512) String> ignoredSkips;
}
