package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** One test of a stack check. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class CheckResult {
    public static final int MAX_TEXT = 1024;

    @Required
    @JsonPropertyDescription("Unprotected means that changes work, with less protection.")
    public CheckOutcome outcome;

    @Required
    @Size(max = MAX_TEXT)
    @JsonPropertyDescription("What was tried, and what happened.")
    public String message;

    @Size(max = MAX_TEXT)
    @JsonPropertyDescription("What to do, unless the test passed.")
    public String remedy;

    @Size(max = 32)
    @JsonPropertyDescription("Set to backend on the test that plans cannot read the state object of spec.backend.")
    public String test;
}
