package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/** The latest drift check of a stack. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class DriftStatus {
    /** The type of the stack's condition. */
    public static final String CONDITION = "Drifted";

    @JsonPropertyDescription("The result of the latest check.")
    public DriftResult result;

    @Size(max = 32)
    @JsonPropertyDescription("When the latest check ended, in RFC 3339 format.")
    public String checkedAt;

    @JsonPropertyDescription("The generation that was checked.")
    public Long observedGeneration;

    @JsonPropertyDescription("The stack's last order at that time.")
    public Long order;

    @JsonPropertyDescription("How many checks in a row have failed.")
    public Integer failures;

    @JsonPropertyDescription("The findings of the latest check that did not fail.")
    public DriftReport report;

    @JsonPropertyDescription("The issue on the forge.")
    public DriftIssueStatus issue;
}
