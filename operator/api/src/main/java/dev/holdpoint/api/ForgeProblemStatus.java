package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/** A setting to change on a forge. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ForgeProblemStatus {
    @JsonPropertyDescription("True if doctor --strict fails because of this problem; false for a warning.")
    public Boolean fatal;

    @JsonPropertyDescription("True if changes work despite this fatal problem, with less protection.")
    public Boolean beforeProduction;

    @JsonPropertyDescription("True if the forge would refuse the merge of an applied change because of this problem.")
    public Boolean blocksMerge;

    @Size(max = 1024)
    @JsonPropertyDescription("The problem.")
    public String message;

    @Size(max = 1024)
    @JsonPropertyDescription("The steps that fix the problem.")
    public String remedy;
}
