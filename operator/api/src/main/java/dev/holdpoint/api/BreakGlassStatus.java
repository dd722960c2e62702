package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** What became of it; the canary writes it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class BreakGlassStatus {
    @Size(max = 2048)
    @JsonPropertyDescription("Whether the exception was used, or why it does not count.")
    public String message;

    @Size(max = 16)
    @JsonPropertyDescription("Ready once the exception was used; Stalled if it came too early or too late.")
    public List<Condition> conditions;
}
