package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/** A stack's drift issue on the forge. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class DriftIssueStatus {
    @JsonPropertyDescription("The issue's number; absent if there never was one.")
    public Long number;

    @Size(max = 1024)
    @JsonPropertyDescription("The issue's web page.")
    public String url;

    @JsonPropertyDescription("Whether Holdpoint left the issue open.")
    public Boolean open;

    @JsonPropertyDescription("True until the forge shows the latest check.")
    public Boolean pending;

    @Size(max = 1024)
    @JsonPropertyDescription("Why the issue could not be written. Holdpoint retries.")
    public String problem;
}
