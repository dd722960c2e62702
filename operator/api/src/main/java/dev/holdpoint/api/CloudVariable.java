package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** One variable of the engine's environment by which a cloud's client is set up. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class CloudVariable {
    @Required
    @Pattern("^(AWS|GOOGLE|ARM|AZURE)_[A-Z0-9_]{1,60}$")
    @Size(max = 68)
    @JsonPropertyDescription(
            "A name that starts with AWS_, GOOGLE_, ARM_ or AZURE_. Names of keys, passwords and secrets"
                    + " are refused.")
    public String name;

    @Required
    @Pattern("^[ -~]*$")
    @Size(max = 512)
    @JsonPropertyDescription("The variable's value, which is not secret.")
    public String value;
}
