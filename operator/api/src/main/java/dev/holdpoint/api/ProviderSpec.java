package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** One provider that runs may use. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ProviderSpec {
    @Required
    @Size(max = 253)
    @JsonPropertyDescription("Source address, such as hashicorp/aws.")
    public String source;

    @Size(max = 128)
    @JsonPropertyDescription("Allowed versions, written as in required_providers, such as ~> 6.0. Any version when"
            + " absent. Must be one exact version if h1 or image is set.")
    public String version;

    @Pattern("^h1:[A-Za-z0-9+/=]{44}$")
    @Size(max = 64)
    @JsonPropertyDescription("The package's h1 hash for the nodes' platform. Required with image, optional otherwise.")
    public String h1;

    @Size(max = 512)
    @JsonPropertyDescription("Image, by digest, with /bin/cp and the unpacked package in"
            + " /providers/HOST/NAMESPACE/TYPE/VERSION/OS_ARCH. Omit it to download the provider.")
    public String image;
}
