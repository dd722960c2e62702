package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The plan of the current round. Immutable within the round. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class PlanStatus {
    public static final int MAX_UNCOVERED = 1000;

    @Min(1)
    @JsonPropertyDescription("The round that the plan belongs to.")
    public Integer round;

    @Size(max = 63)
    @JsonPropertyDescription("Name of the InfrastructurePlan.")
    public String name;

    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription("SHA-256 of the plan that will be applied.")
    public String digest;

    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription("SHA-256 of REVIEW.md.")
    public String review;

    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription("SHA-256 of everything that the plan was made from, except the state.")
    public String inputs;

    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription("SHA-256 of the settings in force.")
    public String settings;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("The preview commit.")
    public String head;

    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription(
            "SHA-256 of the effects as the review shows them, without the number of unchanged resources.")
    public String effects;

    @Min(1)
    @JsonPropertyDescription(
            "The round in which these effects replaced other ones; absent if every round showed the same.")
    public Integer effectsSince;

    @Size(max = 64)
    @JsonPropertyDescription("Lineage of the state that the plan was made on; empty before the first apply.")
    public String lineage;

    @Min(0)
    @JsonPropertyDescription("Serial of that state.")
    public Long serial;

    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription("SHA-256 of that state.")
    public String stateDigest;

    @JsonPropertyDescription("Risk tier of the plan.")
    public TierName tier;

    @Min(0)
    @Max(16)
    @JsonPropertyDescription("Number of approvals required.")
    public Integer required;

    @Min(0)
    @Max(16)
    @JsonPropertyDescription("Number of those approvals that must be signed tags.")
    public Integer signedTags;

    @Size(max = 64)
    @JsonPropertyDescription(
            "People who cannot approve: the requester, the authors, and the owners of agents among them.")
    public List<@Size(max = 63) String> barred;

    @Size(max = 40)
    @JsonPropertyDescription("Addresses that each approver must type, because the plan destroys their data.")
    public List<@Size(max = 200) String> confirm;

    @JsonPropertyDescription("Number of planned effects of each kind.")
    public Counts counts;

    @Size(max = 40)
    @JsonPropertyDescription("When the review was pushed, in RFC 3339.")
    public String publishedAt;

    @Size(max = 40)
    @JsonPropertyDescription("When the round expires if it is undecided, in RFC 3339.")
    public String expires;

    @Size(max = 64)
    @JsonPropertyDescription("The lifts that this plan lacks. `holdpoint guard lift --for` signs them.")
    public List<LiftStatus> lifts;

    @Size(max = MAX_UNCOVERED)
    @JsonPropertyDescription(
            "Other stacks that use an edited file and are not planned with this change. Absent for an ordinary pull request.")
    public List<@Size(max = 63) String> uncoveredStacks;
}
