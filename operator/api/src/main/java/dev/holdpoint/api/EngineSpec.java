package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** The engine of a stack: the OpenTofu in Holdpoint's image, a downloaded release, or a binary from another image. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value =
                "has(self.image) ? has(self.version) && has(self.sha256) : has(self.version) || (self.name == 'OpenTofu' && !has(self.sha256))",
        message = "holdpoint/S1: write {name: OpenTofu} for the bundled engine; any other engine needs version, and"
                + " an image needs sha256 too")
@ValidationRule(
        value = "!has(self.upgrades) || self.upgrades == 'Deny' || !has(self.sha256)",
        message = "holdpoint/S1: sha256 pins one release; remove it and image, or remove upgrades")
public final class EngineSpec {
    @Required
    @JsonPropertyDescription("OpenTofu or Terraform. OpenTofu without a version is the one in Holdpoint's image.")
    public EngineName name;

    @Pattern("^[0-9]+\\.[0-9]+\\.[0-9]+$")
    @Size(max = 32)
    @JsonPropertyDescription(
            "Exact version. Without an image, any release but the bundled OpenTofu is downloaded under providerDownloads.")
    public String version;

    @Pattern("^[^@ ]+@sha256:[0-9a-f]{64}$")
    @Size(max = 512)
    @JsonPropertyDescription(
            "Image, by digest, with the binary at /engine/tofu or /engine/terraform. Omit it for a bundled or downloaded engine.")
    public String image;

    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription(
            "SHA-256 of the binary, checked before each use. Required with image, optional for a download.")
    public String sha256;

    @JsonPropertyDescription(
            "Allow lets required_version or a version file select a newer release, which is downloaded under providerDownloads. Default: Deny.")
    public EngineUpgrades upgrades;
}
