package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A release of Holdpoint that people signed for, as {@code holdpoint settings release} prints it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class SignedRelease {
    @Required
    @Pattern("^[^@ ]+@sha256:[0-9a-f]{64}$")
    @Size(max = 512)
    @JsonPropertyDescription("Holdpoint's image, by digest.")
    public String image;

    @Required
    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription("SHA-256 of the admission policies and CRDs, as holdpoint settings release prints it.")
    public String rules;
}
