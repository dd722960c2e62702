package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/** An approved change's place in the line of its stack. It schedules plans and applies, and permits none. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class LineStatus {
    @Size(max = 40)
    @JsonPropertyDescription("When this change had all its approvals, in RFC 3339.")
    public String approvedAt;

    @Size(max = 40)
    @JsonPropertyDescription("When all stacks of its pull request had them, which orders the line. Absent until then.")
    public String since;

    @Size(max = 40)
    @JsonPropertyDescription("From when later changes may pass, because this one waits for people, checks or time.")
    public String yieldsAt;
}
