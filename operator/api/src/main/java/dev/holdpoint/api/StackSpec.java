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

/** A unit of infrastructure with one state, one engine, one lock. A signed document. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.disposable) || self.stage != 'Production'",
        message = "holdpoint/S1: production is never disposable; take the mark off, or say which other stage this is")
public final class StackSpec {
    /** Rises by one with every edit. */
    @Required
    @Min(1)
    @Max(1000000000)
    public Long version;

    /** SSHSIG signatures over the canonical JSON of kind, name, version and the spec without this field. */
    @Size(max = 32)
    public List<@Size(max = 4096) String> signatures;

    /** Name of a ChangeRepository. */
    @Required
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
    @Size(max = 63)
    public String repository;

    /** Folder in the repository; empty for the root. */
    @Size(max = 512)
    public String path;

    @Required
    public EngineSpec engine;

    /** The providers that runs may use. */
    @Size(max = 32)
    public List<ProviderSpec> providers;

    /** Modules from outside its folder that its configuration may call. */
    @Size(max = 64)
    public List<ModuleSpec> modules;

    @Required
    public Stage stage;

    /** User names that may ask; a name ending in :* stands for a whole namespace of service accounts. */
    @Required
    @Size(min = 1, max = 64)
    public List<@Size(max = 253) String> requesters;

    @Required
    public AccountsSpec accounts;

    /** ChangePolicies that apply; all of them. */
    @Required
    @Size(min = 1, max = 8)
    public List<@Size(max = 63) String> policies;

    /** As what its runs act in the cloud; without it the engine has no credential at all. */
    public CloudSpec cloud;

    public PermitsSpec permits;

    public RunLimits limits;

    /**
     * What the gate itself lives on, by address, exact or with `*`: where states and backups lie, its keys and its roles.
     * Whoever changes one of them is asked about at the highest tier.
     */
    @Size(min = 1, max = 64)
    public List<@Size(max = 512) String> gate;

    /** Its platform gives up what it holds: it may be destroyed with one approval. Never in production. */
    public DisposableSpec disposable;

    /** No policy asks for less than this on this stack. */
    public FloorSpec floor;

    /** Remote states that may be read, as backend type and address. */
    @Size(max = 16)
    public List<@Size(max = 512) String> remoteStates;

    @Size(max = 32)
    @JsonPropertyDescription(
            "Folders outside path, from the repository's root, that a change may edit too, such as modules.")
    public List<@Size(max = 512) String> sharedPaths;

    @Size(max = 16)
    @JsonPropertyDescription("Variable files, relative to path, in the order of -var-file flags.")
    public List<@Size(max = 512) String> varFiles;

    @Size(max = 128)
    @JsonPropertyDescription("Plain input variables. They override the variable files.")
    public List<StackVariable> variables;

    @Pattern("^[A-Za-z0-9][A-Za-z0-9._-]*$")
    @Size(max = 90)
    @JsonPropertyDescription("The value of terraform.workspace; default when absent.")
    public String workspace;

    @JsonPropertyDescription("Kubernetes Secrets as variables or environment. Requires encrypted plans and state.")
    public StackSecrets secrets;

    @Size(max = 16)
    @JsonPropertyDescription("X25519 public keys in base64. The stack's outputs, sensitive ones included, are published"
            + " encrypted to each key, for `holdpoint output --key`.")
    public List<@Size(max = 44) @Pattern("^[A-Za-z0-9+/]{43}=$") String> outputReaders;

    @JsonPropertyDescription("Where providers that name no image are downloaded from.")
    public ProviderDownloads providerDownloads;

    @JsonPropertyDescription(
            "Count makes the forge's Approve and Request changes buttons count. By default only signed tags do.")
    public ForgeReviews forgeReviews;
}
