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
        message = "holdpoint/S1: a production stack cannot be disposable; remove disposable, or" + " set another stage")
@ValidationRule(
        value = "!has(self.moduleDownloads) || has(self.capabilities)",
        message =
                "holdpoint/S1: moduleDownloads needs capabilities, so that a person allows each new module source; add capabilities")
@ValidationRule(
        value = "!has(self.observe) || has(self.capabilities)",
        message =
                "holdpoint/S1: observe needs capabilities, so that the base branch does not count as reviewed; add capabilities")
public final class StackSpec {
    @Required
    @Min(1)
    @Max(1000000000)
    @JsonPropertyDescription("Version of these settings. Raise it by one with every edit.")
    public Long version;

    @Size(max = 32)
    @JsonPropertyDescription("SSH signatures over these settings. Add one with holdpoint settings sign.")
    public List<@Size(max = 4096) String> signatures;

    @Size(max = 64)
    @JsonPropertyDescription(
            "The installation for which this version is signed. Required by pull request, so that signatures for another installation do not count; the CLI sets it.")
    public String rosterPin;

    @Required
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
    @Size(max = 63)
    @JsonPropertyDescription("Name of the ChangeRepository.")
    public String repository;

    @Size(max = 512)
    @JsonPropertyDescription("Folder of the root module in the repository; empty for the root.")
    public String path;

    @Required
    @JsonPropertyDescription("The Terraform or OpenTofu version that runs use.")
    public EngineSpec engine;

    @Size(max = 32)
    @JsonPropertyDescription("The providers that runs may use.")
    public List<ProviderSpec> providers;

    @Size(max = 64)
    @JsonPropertyDescription("Git and registry modules that the configuration may call, each pinned to a commit.")
    public List<ModuleSpec> modules;

    @Required
    @JsonPropertyDescription("The stack's environment. Production raises the tier of most changes.")
    public Stage stage;

    @Required
    @Size(min = 1, max = 64)
    @JsonPropertyDescription("Kubernetes user names that may open changes. A name that ends in :* matches all service"
            + " accounts of a namespace.")
    public List<@Size(max = 253) String> requesters;

    @JsonPropertyDescription(
            "The service accounts of the stack's runs. Optional, because both must be named as the stack.")
    public AccountsSpec accounts;

    @Required
    @Size(min = 1, max = 8)
    @JsonPropertyDescription("Names of the ChangePolicies that apply. The strictest value wins.")
    public List<@Size(max = 63) String> policies;

    @JsonPropertyDescription("The cloud roles of plan and apply runs.")
    public CloudSpec cloud;

    @JsonPropertyDescription("Whether the configuration may run programs. With capabilities, both default to Ask.")
    public PermitsSpec permits;

    @JsonPropertyDescription("Timeouts and memory of runs.")
    public RunLimits limits;

    @Size(min = 1, max = 64)
    @JsonPropertyDescription(
            "Addresses, exact or with *, of resources that Holdpoint itself depends on, such as its keys"
                    + " and roles. Changing one is critical.")
    public List<@Size(max = 512) String> gate;

    @JsonPropertyDescription("Lets one approval destroy the stack, including its data. Not allowed in production.")
    public DisposableSpec disposable;

    @JsonPropertyDescription(
            "Makes Holdpoint check for a recovery point before an RDS database, a DynamoDB table or an S3"
                    + " bucket is destroyed. For these types it replaces the signed backup in a guard's lift.")
    public RecoveryPointsSpec recoveryPoints;

    @JsonPropertyDescription("Minimum requirements that no policy can lower.")
    public FloorSpec floor;

    @Size(max = 16)
    @JsonPropertyDescription("Remote states that the configuration may read, as backend type and address.")
    public List<@Size(max = 512) String> remoteStates;

    @Size(max = 32)
    @JsonPropertyDescription(
            "Folders outside path, from the repository's root, that a change may edit too, such as modules. An entry with an extension may name one file.")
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

    @Size(max = 2)
    @JsonPropertyDescription(
            "Events for which Holdpoint opens a change itself. PullRequest: an ordinary pull request edits the stack's inputs. BaseBranch: the base branch has commits that were never applied.")
    public List<StackTrigger> triggers;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription(
            "For a stack with secrets and the trigger BaseBranch: an unapplied commit of the base branch whose use of secrets the signers have reviewed. Plans may use secrets as that commit does.")
    public String reviewedCommit;

    @JsonPropertyDescription("Lets programs, network reads, computed paths and provider settings run if the commit last"
            + " applied has them unchanged. A person must allow new or altered ones to be planned.")
    public CapabilitiesSpec capabilities;

    @JsonPropertyDescription(
            "Lets Holdpoint download registry and Git modules that modules does not list. Needs capabilities.")
    public ModuleDownloads moduleDownloads;

    @JsonPropertyDescription("An image with the programs that the configuration starts.")
    public ToolsSpec tools;

    @Size(max = 32)
    @JsonPropertyDescription("Other stacks whose outputs the configuration reads.")
    public List<UpstreamSpec> upstreams;

    @Size(max = 256)
    @JsonPropertyDescription("Names of the stacks that may read this stack's outputs.")
    public List<@Size(max = 63) String> outputConsumers;

    @JsonPropertyDescription("The stack that must apply shared files, modules and provider versions before this one.")
    public StagingSpec staging;

    @JsonPropertyDescription("Plans the stack on a schedule with its read-only identity, and reports drift.")
    public DriftSpec drift;

    @JsonPropertyDescription("Set if path is a Terragrunt unit.")
    public TerragruntSpec terragrunt;

    @JsonPropertyDescription("For an attribute that is sensitive only because jsonencode or yamlencode got a secret:"
            + " Diff shows the changed parts that no secret flows into. By default the whole attribute is masked.")
    public EncodedValues encodedValues;

    @JsonPropertyDescription(
            "Publishes each plan in Git as redacted JSON in the engine's format, for tools such as Conftest and"
                    + " Checkov. Unlike the review, the file has the unchanged attributes of the resources that change.")
    public Boolean publishPlanJson;

    @Size(max = 512)
    @JsonPropertyDescription("Where the stack's state was before Holdpoint, such as a file or a backend's address."
            + " While Holdpoint stores no state for the stack, it plans only a state import.")
    public String existingState;

    @JsonPropertyDescription(
            "Makes the stack only plan, against the state in this backend. Reviews are advice, and nothing is approved, applied or merged.")
    public ObserveSpec observe;

    @JsonPropertyDescription(
            "The team's S3 backend. The attestor writes each final state to it and keeps its lock. With observe, it writes the last state and unlocks.")
    public BackendSpec backend;

    @JsonPropertyDescription("Allows drafts: changes that are planned without calling reviewers.")
    public DraftsSpec drafts;

    @JsonPropertyDescription(
            "Publishes the stack's resources and the names of its outputs, redacted, in a StackInventory that all agents can read.")
    public Boolean publishInventory;

    @Size(max = 512)
    @JsonPropertyDescription(
            "The folder of the root module before it was renamed. Until the rename is merged, the stack reads and edits that folder.")
    public String movedFrom;

    @JsonPropertyDescription(
            "Stops all plans. The stack keeps its last state and its guards, and its folder may be deleted.")
    public Boolean retired;

    @Size(max = 32)
    @JsonPropertyDescription(
            "Guards without which a pull request does not put this stack in force. The CLI sets it for a new stack.")
    public List<@Size(max = 63) String> requiredGuards;

    /** Whether the stack is not retired. */
    public boolean active() {
        return !Boolean.TRUE.equals(retired);
    }

    /** Whether the stack only plans. */
    public boolean observes() {
        return observe != null;
    }
}
