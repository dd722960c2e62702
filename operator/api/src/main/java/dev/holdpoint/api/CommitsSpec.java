package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;

/** How Holdpoint writes its commits, for a forge that has rules about them. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class CommitsSpec {
    @Pattern("^[-+._0-9A-Za-z]+@[-.0-9A-Za-z]+$")
    @Size(max = 254)
    @JsonPropertyDescription(
            "The address of the author and committer of the operator's commits. Default: addresses in holdpoint.invalid.")
    public String operatorEmail;

    @Pattern("^[-+._0-9A-Za-z]+@[-.0-9A-Za-z]+$")
    @Size(max = 254)
    @JsonPropertyDescription("The same for the attestor's commits to the ledger.")
    public String attestorEmail;

    @Pattern("^[!-~]([ -~]*[!-~])?$")
    @Size(max = 40)
    @JsonPropertyDescription("Starts the subject of every commit, such as chore: or a ticket number.")
    public String messagePrefix;
}
