package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** What a change waits for. It is for display, and permits nothing. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class WaitStatus {
    public static final int LONGEST_TEXT = 1024;
    public static final int MOST_UNMET = 32;

    @Size(max = 64)
    @JsonPropertyDescription("The kind of wait, such as Approvals, Line or Pause. Later releases may add reasons.")
    public String reason;

    @Size(max = 320)
    @JsonPropertyDescription("The change that goes first, as namespace/name.")
    public String blockedBy;

    @Size(max = LONGEST_TEXT)
    @JsonPropertyDescription("The pull request of that change, or the extra pull request that must be merged.")
    public String url;

    @Size(max = LONGEST_TEXT)
    @JsonPropertyDescription("The command that ends the wait, unless it follows from the rest of the status.")
    public String command;

    @Size(max = MOST_UNMET)
    @JsonPropertyDescription("The branch rules that are not met.")
    public List<@Size(max = LONGEST_TEXT) String> unmet;
}
