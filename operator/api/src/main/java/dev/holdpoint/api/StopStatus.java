package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;

/** A person's request to end the apply, as the ledger has it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class StopStatus {
    @Min(1)
    @JsonPropertyDescription("The round whose apply is stopped.")
    public Integer round;

    @Size(max = 320)
    @JsonPropertyDescription("Who stopped the apply or killed its engine, and why.")
    public String message;

    @JsonPropertyDescription("True if the engine is killed. Otherwise it is interrupted.")
    public Boolean kill;
}
