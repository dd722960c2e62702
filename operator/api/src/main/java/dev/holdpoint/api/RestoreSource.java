package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;

/** The state that a change asks to restore: exactly one of a former version, a candidate and an outside state. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RestoreSource {
    /** The value of {@link #object} for a backend that has no state object. */
    public static final String ABSENT = "absent";

    @Min(0)
    @JsonPropertyDescription("Serial of the former version to restore.")
    public Long serial;

    @Pattern("^[a-z2-7]{20}$")
    @Size(max = 20)
    @JsonPropertyDescription("ID of the candidate to adopt: a state that an apply could not store.")
    public String candidate;

    @Pattern("^([0-9a-f]{64}|absent)$")
    @Size(max = 64)
    @JsonPropertyDescription("Makes the restore a take-in of a state that was written outside Holdpoint. SHA-256 of the"
            + " backend's state object, or `absent` if there is none.")
    public String object;

    @Min(0)
    @JsonPropertyDescription("For a take-in, the serial of the outside state. The new serial is above it.")
    public Long outsideSerial;

    @JsonPropertyDescription("For a take-in, keeps the cluster's state and gives up the outside state.")
    public Boolean discard;

    @Min(1)
    @JsonPropertyDescription("For a take-in, the number of the pull request with the edits that were applied outside."
            + " Only that pull request may apply until it merges or an approver resumes the stack.")
    public Long pullRequest;

    @JsonPropertyDescription(
            "For a take-in, skips the plan of the base branch against the new state, and raises the tier"
                    + " to critical.")
    public Boolean skipPlan;

    /** Whether this is a take-in, also one that discards. */
    public boolean takesIn() {
        return object != null;
    }

    /** Whether this is a take-in that keeps the cluster's state. */
    public boolean discards() {
        return takesIn() && Boolean.TRUE.equals(discard);
    }

    /** Whether this is a take-in whose review has no plan. */
    public boolean skipsPlan() {
        return takesIn() && Boolean.TRUE.equals(skipPlan);
    }

    /** The serial that the restore stores. It is above both states, so that no reader of either sees a serial fall. */
    public long nextSerial(long current) {
        return Math.max(current, takesIn() && outsideSerial != null ? outsideSerial : 0) + 1;
    }

    /** Such as "serial 7" or "candidate ID". */
    public String label() {
        if (takesIn()) {
            return discards() ? "the cluster's state" : "the outside state";
        }
        return candidate == null ? "serial " + serial : "candidate " + candidate;
    }
}
