package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A lift that a refused plan lacks. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class LiftStatus {
    @Size(max = 512)
    @JsonPropertyDescription("The address in the state.")
    public String address;

    @Size(max = 16)
    @JsonPropertyDescription("The guards that cover it. If there is none, any guard of the stack can have the lift.")
    public List<@Size(max = 253) String> guards;

    @Size(max = 6)
    @JsonPropertyDescription("The plan's effects on it.")
    public List<LiftEffectName> effects;

    @Size(max = 1024)
    @JsonPropertyDescription("Its identity in the cloud, or the state's serial if it has none that may be shown.")
    public String resource;

    @JsonPropertyDescription("Whether the lift needs `backup` or `dataNotNeeded`.")
    public Boolean needsBackup;

    @JsonPropertyDescription("Whether `dataNotNeeded` counts only after 24 hours.")
    public Boolean waits;

    @Size(min = 1, max = 64)
    @JsonPropertyDescription("The attributes that weaken it or delete its data.")
    public List<@Size(max = 256) String> attributes;

    @JsonPropertyDescription("Whether a key in the address is masked, so that the signer must supply it.")
    public Boolean masked;
}
