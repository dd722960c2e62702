package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** The engine of a stack: the OpenTofu in Holdpoint's image, or a binary from another image. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value =
                "has(self.image) ? has(self.version) && has(self.sha256) : self.name == 'OpenTofu' && !has(self.sha256)",
        message = "holdpoint/S1: write {name: OpenTofu} for the bundled engine; any other engine needs version, image"
                + " and sha256")
public final class EngineSpec {
    @Required
    @JsonPropertyDescription("OpenTofu or Terraform. Only OpenTofu is bundled.")
    public EngineName name;

    @Pattern("^[0-9]+\\.[0-9]+\\.[0-9]+$")
    @Size(max = 32)
    @JsonPropertyDescription(
            "Exact version. Optional for the bundled OpenTofu; if set, it must be the bundled version.")
    public String version;

    @Pattern("^[^@ ]+@sha256:[0-9a-f]{64}$")
    @Size(max = 512)
    @JsonPropertyDescription(
            "Image, by digest, with the binary at /engine/tofu or /engine/terraform. Omit it for the bundled OpenTofu.")
    public String image;

    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription("SHA-256 of the binary in that image, checked before each use.")
    public String sha256;
}
