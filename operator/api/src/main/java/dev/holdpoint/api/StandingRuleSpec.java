package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** Harmless changes for which nobody is asked, until a day and so many times; docs/policy/auto-approval.md says what never is. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "self.effects.exists(e, e == 'Update') == has(self.attributes)",
        message = "holdpoint/S1: an auto-approval rule needs attributes with the effect Update,"
                + " and cannot have them without it; set both or neither")
public final class StandingRuleSpec {
    @Required
    @Size(max = 63)
    @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
    @JsonPropertyDescription("Name of the rule in reviews and the ledger.")
    public String name;

    @Required
    @Size(max = 20)
    @Pattern("^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}Z$")
    @ValidationRule(
            value = "timestamp(self).getFullYear() >= 2026",
            message = "holdpoint/S1: an auto-approval rule's until must be a valid time; give one in" + " the future")
    @JsonPropertyDescription("End of the rule, in RFC 3339. It ends 90 days after it came into force at the latest.")
    public String until;

    @Required
    @Size(min = 1, max = 16)
    @ValidationRule(
            value = "self.all(type, type.matches('^[a-z][a-z0-9_]*$'))",
            message = "holdpoint/S1: an auto-approval rule cannot use wildcards in types; list each"
                    + " type in full, without *")
    @JsonPropertyDescription(
            "Exact resource types. Types that contain data, keys, secrets or identities are never covered.")
    public List<@Size(max = 128) String> types;

    @Required
    @Size(min = 1, max = 2)
    @JsonPropertyDescription("The effects that need no approval.")
    public List<HarmlessEffect> effects;

    @Size(min = 1, max = 32)
    @JsonPropertyDescription("The only attributes that an Update may change, including anything nested in them.")
    public List<@Size(max = 128) String> attributes;

    @Size(min = 1, max = 32)
    @JsonPropertyDescription(
            "Exact addresses, or patterns with * and without instance keys; all addresses when absent.")
    public List<@Size(max = 512) String> addresses;

    @Required
    @Min(1)
    @Max(20)
    @JsonPropertyDescription("Maximum number of resources in one plan.")
    public Integer atMost;

    @Required
    @Min(1)
    @Max(200)
    @JsonPropertyDescription("Maximum number of plans per repository, until the rule is signed with another end.")
    public Integer uses;
}
