package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A rule of your own, in CEL, over each thing that a plan changes. It can ask or refuse; it never allows. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class OwnRule {
    @Required
    @Size(max = 63)
    @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
    @JsonPropertyDescription("Name of the rule in findings and reviews.")
    public String name;

    @Size(min = 1, max = 64)
    @JsonPropertyDescription("Resource types that the rule applies to, exact or with *; all types when absent.")
    public List<@Size(max = 128) String> types;

    @Required
    @Size(min = 1, max = 4096)
    @JsonPropertyDescription(
            "A CEL expression that is true for resources that violate the rule. See docs/policy/custom-rules.md.")
    public String when;

    @Required
    @JsonPropertyDescription("Ask requires approval; Refuse refuses the plan.")
    public RuleOutcome outcome;

    @JsonPropertyDescription("Tier for the outcome Ask. Default: Normal.")
    public TierName tier;

    @Required
    @Size(min = 1, max = 512)
    @JsonPropertyDescription("Text of the finding.")
    public String message;

    @Size(min = 1, max = 512)
    @JsonPropertyDescription("What to do instead.")
    public String remedy;
}
