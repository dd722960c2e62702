package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The findings of a drift check that produced a plan. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class DriftReport {
    public static final int MAX_LISTED = 50;
    public static final int LONGEST_OUTSIDE_WRITES = 1000;

    @Size(max = 32)
    @JsonPropertyDescription("The time of the check, in RFC 3339 format.")
    public String checkedAt;

    @Size(max = 64)
    @JsonPropertyDescription("The commit that was planned: the one last applied to the stack.")
    public String commit;

    @JsonPropertyDescription("The number of resources that differ.")
    public Integer total;

    @Size(max = MAX_LISTED)
    @JsonPropertyDescription("The first 50 of them, those changed outside Holdpoint first.")
    public List<DriftedResource> resources;

    @JsonPropertyDescription("What an apply would do to all of them.")
    public Counts counts;

    @JsonPropertyDescription("Later commits of the base branch that change the stack's inputs. They are not drift.")
    public Integer unappliedCommits;

    @Size(max = LONGEST_OUTSIDE_WRITES)
    @JsonPropertyDescription(
            "The outside writes and take-ins since that commit was applied, in words. The commit lacks their edits.")
    public String outsideWrites;
}
