package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/** A version of settings that is merged and not in force. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class UndeliveredSettings {
    @Size(max = 1000)
    @JsonPropertyDescription("The document or file, and why it is not in force.")
    public String message;

    @Size(max = 64)
    @JsonPropertyDescription("For a signed version that waits 24 hours: its fingerprint.")
    public String fingerprint;

    @Size(max = 32)
    @JsonPropertyDescription("The end of that wait, in RFC 3339.")
    public String until;
}
