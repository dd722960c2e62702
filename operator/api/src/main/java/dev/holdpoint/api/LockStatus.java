package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Who holds the stack. Absent when free. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class LockStatus {
    @Required
    @Size(max = 36)
    @JsonPropertyDescription("UID of the pod that has the lock.")
    public String holder;

    @Required
    @Min(1)
    @JsonPropertyDescription("The fencing token of this lock.")
    public Long fence;

    @Required
    @Min(1)
    @JsonPropertyDescription("The order that is being applied.")
    public Long order;

    @Size(max = 320)
    @JsonPropertyDescription("The change that is being applied, as namespace/name.")
    public String change;

    @Size(max = 40)
    @JsonPropertyDescription("When the lock was taken, in RFC 3339.")
    public String since;
}
