package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Lets a stack run reviewed code that the scan would otherwise refuse. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class CapabilitiesSpec {

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("A commit of the base branch that the signers have reviewed. It is the baseline until a"
            + " later commit is applied. Without it, a person must allow the first plan.")
    public String baseline;

    @Size(max = 32)
    @JsonPropertyDescription("More files or folders, from the repository's root, that runs need and that the scan"
            + " cannot find, such as those that a script reads.")
    public List<@Size(max = 512) String> inputs;

    @JsonPropertyDescription(
            "Ask lets a person allow a provider that providers does not list. It is downloaded under providerDownloads. Default: Deny.")
    public Permission newProviders;

    @JsonPropertyDescription(
            "Called lets a change add and edit the local modules and Terragrunt includes that the configuration loads. Default: Listed, only those in path and sharedPaths.")
    public LocalModules localModules;
}
