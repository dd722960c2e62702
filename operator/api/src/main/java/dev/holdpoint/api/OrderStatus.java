package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;

/** The apply run of the approved plan. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class OrderStatus {
    @Min(1)
    @JsonPropertyDescription("Position in the stack's apply queue.")
    public Long number;

    @Size(max = 36)
    @JsonPropertyDescription("UID of the pod that claimed the order.")
    public String podUid;

    @Min(1)
    @JsonPropertyDescription("The fencing token that the pod got.")
    public Long fence;

    @Size(max = 40)
    @JsonPropertyDescription("When the pod took the lock, in RFC 3339.")
    public String claimedAt;
}
