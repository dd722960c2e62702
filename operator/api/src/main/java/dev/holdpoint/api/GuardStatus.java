package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** What a guard really protects. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class GuardStatus extends SettingsStatus {
    @JsonPropertyDescription("Number of resources in the current state that the guard covers.")
    public Integer covered;

    @Size(max = 64)
    @JsonPropertyDescription("Covered resources for which the guard is currently lifted.")
    public List<@Size(max = 512) String> lifted;

    @Size(max = 64)
    @JsonPropertyDescription("Entries of addresses, types and holds that match nothing in the current state.")
    public List<@Size(max = 512) String> missing;
}
