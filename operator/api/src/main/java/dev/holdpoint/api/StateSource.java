package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** An uploaded state that a change asks to import, or a stored state that it asks to restore. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class StateSource {
    @JsonPropertyDescription(
            "SHA-256 of the state as UTF-8. Approvals are bound to this digest. For a former version or a"
                    + " candidate, SHA-256 of the Secrets' bytes as they are stored.")
    @Required
    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    public String digest;

    @JsonPropertyDescription("Names of the Secrets in holdpoint-state that contain the state, in order.")
    @Required
    @Size(min = 1, max = 96)
    public List<@Size(max = 253) String> secrets;

    @JsonPropertyDescription(
            "Makes the change a restore of a former version, a candidate or an outside state, instead of an import. Set"
                    + " by `holdpoint state restore`.")
    public RestoreSource restore;
}
