package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The recovery point of one resource that the plan destroys, as the attestor last saw it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RecoveryPointStatus {
    @Required
    @JsonPropertyDescription("The round whose plan destroys the resource.")
    public Integer round;

    @Required
    @Size(max = 512)
    @JsonPropertyDescription("Address of the resource.")
    public String address;

    @Required
    @JsonPropertyDescription("The apply starts only when every resource's state is Available.")
    public RecoveryPointState state;

    @Size(max = 512)
    @JsonPropertyDescription("ARN of the snapshot or backup.")
    public String arn;

    @Size(max = 20)
    @JsonPropertyDescription("The time of the data in the recovery point, in RFC 3339.")
    public String taken;

    @Size(max = 1024)
    @JsonPropertyDescription("Why no recovery point is available, and what happens next.")
    public String message;
}
