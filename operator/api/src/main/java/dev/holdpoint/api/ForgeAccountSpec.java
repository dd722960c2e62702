package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A person's or agent's account on a forge. Accounts are named by id, because a user name can be changed or taken over. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ForgeAccountSpec {
    @Required
    @Pattern("^[a-z0-9][-a-z0-9.]*(:[0-9]+)?(/[-A-Za-z0-9._~]+)*$")
    @Size(max = 253)
    @JsonPropertyDescription("The forge's address without https://, such as git.example.com.")
    public String forge;

    @Required
    @Min(1)
    @JsonPropertyDescription("The account's numeric id on that forge.")
    public Long id;
}
