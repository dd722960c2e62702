package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/**
 * What a stack keeps for itself, whatever policies are loosened to: counted like one more policy. Tiers that it does not
 * name keep their usual quorum.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class FloorSpec {
    @Size(max = 5)
    @JsonPropertyDescription("Minimum approvals per tier. Tiers that are not listed keep their default.")
    public List<TierRule> tiers;

    @JsonPropertyDescription("Limits on mass destruction that no policy can raise.")
    public MassDestroySpec massDestroy;
}
