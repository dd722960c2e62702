package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;

/** A rejection that concerns the change. For display only. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RejectionStatus {
    @Size(max = 63)
    @JsonPropertyDescription("Name of the person on the roster.")
    public String person;

    @Size(max = 253)
    @JsonPropertyDescription("The other change that was rejected; absent for this change.")
    public String change;

    @Min(1)
    @JsonPropertyDescription("The round that was rejected.")
    public Integer round;

    @JsonPropertyDescription("True for a signed tag, which only another signed tag ends.")
    public Boolean signed;

    @JsonPropertyDescription("False if it is only named, and prevents auto-approval.")
    public Boolean blocks;

    @Size(max = 253)
    @JsonPropertyDescription("The stack whose plan was rejected.")
    public String stack;

    @JsonPropertyDescription("The number of the pull request that was rejected.")
    public Long pullRequest;

    @JsonPropertyDescription("True if the rejected plan was of other edits than the current one.")
    public Boolean revised;

    @Size(max = 2000)
    @JsonPropertyDescription("How the current plan differs from the rejected one.")
    public String difference;

    @JsonPropertyDescription("True if it is of a separate change that acted on the same resources.")
    public Boolean separate;

    @JsonPropertyDescription("True if that separate change's edit is on the base branch, and this plan contains it.")
    public Boolean contained;

    @Size(max = 4000)
    @JsonPropertyDescription("Shell commands that revert the rejected edit, if it is on the base branch.")
    public String revert;

    @JsonPropertyDescription("True if those commands push to this pull request, because a take-in holds all others.")
    public Boolean revertHere;

    @JsonPropertyDescription("True if the person is no longer on the roster.")
    public Boolean leftRoster;

    @Size(max = 2048)
    @JsonPropertyDescription("The people who overruled it for this revision, separated by commas.")
    public String overruledBy;

    @JsonPropertyDescription("How many people must approve after the rejection to overrule it.")
    public Integer toOverrule;

    @JsonPropertyDescription("How many people on the roster could take part in that.")
    public Integer mayOverrule;
}
