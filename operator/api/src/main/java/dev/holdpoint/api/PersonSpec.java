package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** One human. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class PersonSpec {
    @Required
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
    @Size(max = 63)
    @JsonPropertyDescription("Short name, used in tag names.")
    public String name;

    @Size(max = 200)
    @JsonPropertyDescription("Display name.")
    public String fullName;

    @Size(max = 8)
    @JsonPropertyDescription("Email addresses in this person's commits.")
    public List<@Size(max = 320) String> emails;

    @Size(max = 8)
    @JsonPropertyDescription("This person's Kubernetes user names.")
    public List<@Size(max = 253) String> accounts;

    @Size(min = 1, max = 8)
    @JsonPropertyDescription("SSH keys for signed tags and settings. A person who only reviews on a forge needs none.")
    public List<PersonKey> keys;

    @Size(min = 1, max = 8)
    @JsonPropertyDescription("Accounts whose pull request reviews count, on stacks with forgeReviews: Count.")
    public List<ForgeAccountSpec> forgeAccounts;

    @Size(max = 64)
    @JsonPropertyDescription("Stacks whose changes this person may approve; all when absent, none when empty.")
    public List<@Size(max = 63) String> stacks;

    @JsonPropertyDescription("The highest tier that this person may approve. Default: Critical.")
    public TierName maxTier;
}
