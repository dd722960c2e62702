package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The forge on which Holdpoint opens a pull request for each change. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ForgeSpec {
    @Required
    @JsonPropertyDescription("The forge's software.")
    public ForgeType type;

    @Pattern("^https://[^ @?#]+$")
    @Size(max = 512)
    @JsonPropertyDescription(
            "The repository's web page. Needed when spec.url is an ssh URL, and for a GitLab under a path, whose end is marked by two slashes: https://HOST/PATH//GROUP/NAME.")
    public String url;
}
