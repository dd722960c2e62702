package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Optional;

/** The takeover of a repository by a new cluster or after the loss of ledger entries, and the states that it starts from. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RecoverySpec {

    @Required
    @Size(max = 2000)
    @JsonPropertyDescription("The stacks that had a state or an approved plan in the former cluster.")
    public List<RecoveredStack> stacks;

    @JsonPropertyDescription(
            "Set if the ledger has lost entries. The takeover then ends all open changes, voids lifts and auto-approval rules, and pauses applies.")
    public GapSpec gap;

    /** The entry of one stack. */
    public Optional<RecoveredStack> stack(String name) {
        return stacks.stream().filter(stack -> stack.name.equals(name)).findFirst();
    }
}
