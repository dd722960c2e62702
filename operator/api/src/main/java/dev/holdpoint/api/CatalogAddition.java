package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Describes a resource type, or the resources at certain addresses. Only {@link #routine} can silence a finding. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class CatalogAddition {
    @Size(max = 128)
    @JsonPropertyDescription("Resource type.")
    public String type;

    @Size(max = 512)
    @JsonPropertyDescription("Exact address, or a pattern with * within one name.")
    public String address;

    @Required
    @JsonPropertyDescription("What the resource contains.")
    public HoldsKind holds;

    @Size(max = 16)
    @JsonPropertyDescription("Paths of attributes that must stay true.")
    public List<@Size(max = 128) String> protections;

    @Size(max = 64)
    @JsonPropertyDescription(
            "Paths of attributes whose update keeps the data, with everything below them. Silences only the finding guarded-update.")
    public List<@Size(max = 128) String> routine;
}
