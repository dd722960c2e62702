package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** Lifts a guard for one thing, for a while. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class GuardLift {
    @Required
    @Size(min = 1, max = 512)
    @JsonPropertyDescription("The exact address in the state, with instance keys. Wildcards are not expanded.")
    public String address;

    @Required
    @Size(max = 20)
    @Pattern("^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}Z$")
    @ValidationRule(
            value = "timestamp(self).getFullYear() >= 2026",
            message = "holdpoint/S1: a lift's until must be a valid time; give one in the future")
    @JsonPropertyDescription(
            "End of the lift, in RFC 3339. It ends seven days after this version came into force at the" + " latest.")
    public String until;

    @JsonPropertyDescription(
            "A tested backup. Required to destroy a resource that contains data, keys or secrets, unless `dataNotNeeded` is set.")
    public BackupRecord backup;

    @Size(min = 1, max = 6)
    @JsonPropertyDescription(
            "The only effects that the lift allows. With this and `resource`, the lift serves one apply. Destroy includes a replacement.")
    public List<LiftEffectName> effects;

    @Size(min = 1, max = 1024)
    @JsonPropertyDescription(
            "The only resource that the lift applies to, as `status.plan.lifts` of the refused change names it.")
    public String resource;

    @Size(min = 1, max = 200)
    @JsonPropertyDescription(
            "States that no backup exists, and why the data is not needed. Requires `effects`, `resource` and the policy option `maintenance`.")
    public String dataNotNeeded;

    @Size(min = 1, max = 64)
    @JsonPropertyDescription(
            "The only attributes that Unprotect and DeleteData apply to, as `status.plan.lifts` of the refused change names them. Without this, they apply to all attributes in edition 1, and to none in edition 2.")
    public List<@Size(max = 256) String> attributes;
}
