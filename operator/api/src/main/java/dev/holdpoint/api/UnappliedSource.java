package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Commits on the base branch that no apply has covered. Only the operator creates changes with this source. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class UnappliedSource {
    @Required
    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("The newest commit of the base branch that changes the stack's inputs.")
    public String commit;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("The commit last applied to the stack. Absent if the base branch no longer contains it.")
    public String applied;
}
