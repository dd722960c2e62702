package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** One public key of one person. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class PersonKey {
    @Required
    @Size(max = 2048)
    @JsonPropertyDescription("An OpenSSH public key line, without options.")
    public String publicKey;

    @Required
    @Size(max = 40)
    @JsonPropertyDescription(
            "When the key was added, in RFC 3339. It counts from then on, and at tier critical 24 hours" + " later.")
    public String added;
}
