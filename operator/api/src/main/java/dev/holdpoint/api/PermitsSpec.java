package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** What code from a change may run. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class PermitsSpec {
    @JsonPropertyDescription(
            "Whether provisioners and actions are refused (Deny, the default) or require approval (Ask).")
    public Permission provisioners;

    @JsonPropertyDescription(
            "Whether the external data source and other local programs are refused (Deny, the default) or"
                    + " require approval (Ask).")
    public Permission external;
}
