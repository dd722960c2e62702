package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;

/** A change's entry in the plan queue. It schedules plans, and permits none. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class QueueStatus {
    @Size(max = 40)
    @JsonPropertyDescription("When the change joined the queue, in RFC 3339.")
    public String since;

    @Min(1)
    @JsonPropertyDescription(
            "Position among the waiting changes, where 1 is next. Absent unless the change waits for its turn.")
    public Integer position;

    @Size(max = 40)
    @JsonPropertyDescription("When the change's turn began, in RFC 3339. Absent unless it has its turn.")
    public String startedAt;

    @JsonPropertyDescription("True if the round before had an approval. Such a change is planned before the others.")
    public Boolean approvedBefore;
}
