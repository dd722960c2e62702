package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A time-boxed, single-use exception that two people make. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class BreakGlassSpec {
    @Required
    @Pattern("^Acknowledge$")
    @Size(max = 16)
    @JsonPropertyDescription("Must be Acknowledge: accepts that the admission policies were changed.")
    public String purpose;

    @Required
    @Size(max = 320)
    @JsonPropertyDescription("Must be rules.")
    public String target;

    @Required
    @Size(max = 36)
    @JsonPropertyDescription("The 32-digit fingerprint that the canary reports.")
    public String uid;

    @Required
    @Size(min = 10, max = 1024)
    @JsonPropertyDescription("Why the policies were changed.")
    public String reason;

    @Required
    @Size(max = 253)
    @JsonPropertyDescription("Kubernetes user name of the person who creates this object.")
    public String requester;
}
