package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** One vote, as the attestor saw it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class VoteStatus {
    @Required
    @Size(max = 63)
    @JsonPropertyDescription("Name of the person on the roster.")
    public String person;

    @Size(max = 16)
    @JsonPropertyDescription("One of approve, reject and withdraw; none if the vote does not count.")
    public String decision;

    @Size(max = 255)
    @JsonPropertyDescription("Name of the Git tag.")
    public String tag;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("Object ID of the Git tag.")
    public String object;

    @Min(1)
    @JsonPropertyDescription("The id of the pull request review, for an approval or rejection made on the forge.")
    public Long review;

    @Size(max = 512)
    @JsonPropertyDescription("Why the vote does not count.")
    public String finding;

    @Min(1)
    @JsonPropertyDescription("The earlier round in which this approval was given, if the policy keeps it.")
    public Integer keptFrom;
}
