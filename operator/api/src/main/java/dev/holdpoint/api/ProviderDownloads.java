package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Where Holdpoint downloads the providers that name no image. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ProviderDownloads {
    @Size(max = 16)
    @JsonPropertyDescription("Hosts that downloads may contact, redirects included.")
    public List<@Size(max = 260) String> hosts;
}
