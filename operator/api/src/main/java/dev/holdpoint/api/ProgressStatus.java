package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The progress of an apply by resource. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ProgressStatus {
    public static final int MAX_RESOURCES = 100;

    @Required
    @Size(max = 40)
    @JsonPropertyDescription("When this was reported, in RFC 3339.")
    public String reportedAt;

    @JsonPropertyDescription("True if this is the final report. If false on a change that has ended, the apply may"
            + " have gone further than reported.")
    public boolean ended;

    @Min(0)
    @JsonPropertyDescription("Number of resources that have failed.")
    public int failed;

    @Min(0)
    @JsonPropertyDescription("Number of resources that were started and not finished when the engine exited.")
    public int incomplete;

    @Min(0)
    @JsonPropertyDescription("Number of resources in progress.")
    public int inProgress;

    @Min(0)
    @JsonPropertyDescription("Number of resources that are done.")
    public int done;

    @Min(0)
    @JsonPropertyDescription("Number of resources that the running engine has not started yet.")
    public int pending;

    @Min(0)
    @JsonPropertyDescription("Number of resources that were not started when the engine exited.")
    public int notStarted;

    @Required
    @Size(max = MAX_RESOURCES)
    @JsonPropertyDescription("The resources, grouped by state. Of more than 100, some of each state are listed.")
    public List<ResourceProgress> resources;
}
