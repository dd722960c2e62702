package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** An auto-approval rule that has ended, or will within a week or ten uses. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class EndingRule {
    public static final String REMEDY = "sign the policy with a later `until` to renew the rule, or without the rule";

    @Size(max = 63)
    @JsonPropertyDescription("Name of the rule.")
    public String name;

    @Size(max = 40)
    @JsonPropertyDescription("When the rule expires, in RFC 3339.")
    public String until;

    @JsonPropertyDescription("Whether the rule has expired or is used up.")
    public Boolean ended;

    @Size(max = 256)
    @JsonPropertyDescription("The time and the uses that are left, for people.")
    public String message;

    /** The rules that a policy's status lists. */
    public static List<EndingRule> of(ChangePolicy policy) {
        return policy.getStatus() == null || policy.getStatus().endingRules == null
                ? List.of()
                : policy.getStatus().endingRules;
    }
}
