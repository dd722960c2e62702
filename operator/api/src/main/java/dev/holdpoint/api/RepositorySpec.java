package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A Git repository and what proves it is the right one. A signed document. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RepositorySpec {
    @Required
    @Min(1)
    @Max(1000000000)
    @JsonPropertyDescription("Version of these settings. Raise it by one with every edit.")
    public Long version;

    @Size(max = 32)
    @JsonPropertyDescription("SSH signatures over these settings. Add one with holdpoint settings sign.")
    public List<@Size(max = 4096) String> signatures;

    @Required
    @Pattern("^(https|ssh)://.+$")
    @Size(max = 1024)
    @JsonPropertyDescription("The repository's https or ssh URL, without a user.")
    public String url;

    @Size(max = 65536)
    @JsonPropertyDescription("PEM certificates of the CA that signed an https server.")
    public String caBundle;

    @Size(max = 4096)
    @JsonPropertyDescription("The public key of an ssh server, as TYPE BASE64. No other key is accepted.")
    public String hostKey;

    @Required
    @Size(min = 1, max = 200)
    @JsonPropertyDescription("The branch that changes are planned against and merged into.")
    public String baseBranch;

    @Required
    @Size(max = 2048)
    @JsonPropertyDescription("The OpenSSH public key that signs the operator's commits.")
    public String operatorKey;

    @Required
    @Size(max = 2048)
    @JsonPropertyDescription("The OpenSSH public key that signs the ledger.")
    public String attestorKey;

    @JsonPropertyDescription("The states with which a new cluster takes over. Written by holdpoint recover --prepare.")
    public RecoverySpec recovery;

    @JsonPropertyDescription("The forge that hosts the repository. With it, every change gets a pull request.")
    public ForgeSpec forge;

    @JsonPropertyDescription(
            "The addresses and the message prefix of Holdpoint's commits, for a forge with rules about them.")
    public CommitsSpec commits;

    @JsonPropertyDescription(
            "A bucket for encrypted copies of the stacks' states. With it, no apply starts until the current state is copied.")
    public StateCopiesSpec stateCopies;

    @Size(max = 64)
    @Pattern("^\\.holdpoint/settings[-a-z0-9]*$")
    @JsonPropertyDescription(
            "The folder of the base branch from which Holdpoint puts signed rosters, policies, guards and stacks in force, such as .holdpoint/settings.")
    public String settingsPath;
}
