package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** What the requester expects the plan to do. Nothing declared means: no delete, replace or forget. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class DeclaredIntent {
    @JsonPropertyDescription("Purpose of the change. Decommission declares that the whole stack is to be destroyed.")
    public IntentKind kind;

    @Size(max = 32)
    @JsonPropertyDescription("Expected effects. A plan that does more is refused.")
    public List<DeclaredEffect> effects;
}
