package dev.holdpoint.mcp;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.holdpoint.cli.follow.ChangeFollower;
import java.util.List;

/** The arguments of the tools. An argument that the agent leaves out is null. */
final class ToolArguments {
    private static final String CHANGE =
            "NAME or NAMESPACE/NAME, as propose_change returned it, or the number or URL of its pull request.";
    private static final String DIRECTORY = "A folder of the Git checkout. Default: the server's folder.";
    private static final String EXPECT =
            "The most that the plan may do, each as EFFECT=COUNT or EFFECT:TYPE=COUNT, such as"
                    + " delete:aws_instance=1. Effects: create, update, replace, delete, forget, import, move. Without this, a plan"
                    + " that deletes, replaces or forgets is refused. Once one effect is declared, all must be.";
    private static final String REPLACE = "Addresses of resources to replace, as for terraform plan -replace.";
    private static final String TARGETS =
            "For repairs: plan only these resources or modules. The edits are merged only after a revision without targets.";
    private static final String REFRESH_ONLY = "Only update the stack's state from the cloud, and change no resource.";
    private static final String NO_REFRESH =
            "Read no resource. Only for removed blocks, when a provider cannot read their resources.";
    private static final String DRAFT =
            "Plan without calling reviewers. It and its revisions stay drafts until ready_change.";
    private static final String SECONDS = "How long to wait, in seconds. Default 30, at most 45.";

    private ToolArguments() {}

    record NoArguments() {}

    record CheckArguments(
            @JsonProperty(required = true)
            @JsonPropertyDescription("Path of a file with the output of terraform show -json or tofu show -json.")
            String planFile) {}

    record ProposeArguments(
            @JsonProperty(required = true) @JsonPropertyDescription("One line, at most 200 characters.")
            String title,

            @JsonProperty(required = true) @JsonPropertyDescription("Why the change is needed. Reviewers read this.")
            String reason,

            @JsonPropertyDescription("Default: the stack that uses the edited files.")
            String stack,

            @JsonPropertyDescription(DRAFT) boolean draft,
            @JsonPropertyDescription(EXPECT) List<String> expect,
            @JsonPropertyDescription(REPLACE) List<String> replace,
            @JsonPropertyDescription(TARGETS) List<String> targets,
            @JsonPropertyDescription(REFRESH_ONLY) boolean refreshOnly,
            @JsonPropertyDescription(NO_REFRESH) boolean noRefresh,

            @JsonPropertyDescription("Propose no edits, and apply the base branch to the stack again to correct drift.")
            boolean reapply,

            @JsonPropertyDescription(DIRECTORY) String directory,
            @JsonPropertyDescription(SECONDS) Integer waitSeconds) {}

    record ReviseArguments(
            @JsonProperty(required = true) @JsonPropertyDescription(CHANGE)
            String change,

            @JsonPropertyDescription("Default: the earlier title.")
            String title,

            @JsonPropertyDescription("Default: the earlier reason.")
            String reason,

            @JsonPropertyDescription(DRAFT) boolean draft,
            @JsonPropertyDescription(EXPECT) List<String> expect,
            @JsonPropertyDescription(REPLACE) List<String> replace,
            @JsonPropertyDescription(TARGETS) List<String> targets,
            @JsonPropertyDescription(REFRESH_ONLY) boolean refreshOnly,
            @JsonPropertyDescription(NO_REFRESH) boolean noRefresh,
            @JsonPropertyDescription(DIRECTORY) String directory,
            @JsonPropertyDescription(SECONDS) Integer waitSeconds) {}

    record StatusArguments(
            @JsonProperty(required = true) @JsonPropertyDescription(CHANGE)
            String change) {}

    record ReadArguments(
            @JsonProperty(required = true) @JsonPropertyDescription(CHANGE)
            String change,

            @JsonPropertyDescription("An address: return only the diff of this resource or module.")
            String resource) {}

    record ReadyArguments(
            @JsonProperty(required = true) @JsonPropertyDescription(CHANGE)
            String change,

            @JsonPropertyDescription(SECONDS) Integer waitSeconds) {}

    record ResourcesArguments(
            @JsonProperty(required = true) String stack,

            @JsonPropertyDescription("Only resources whose address, id or name contains this.")
            String filter) {}

    record WaitArguments(
            @JsonProperty(required = true) @JsonPropertyDescription(CHANGE)
            String change,

            @JsonPropertyDescription("Default: applied. With planned, the wait also ends when people must approve.")
            ChangeFollower.Until until,

            @JsonPropertyDescription(SECONDS) Integer waitSeconds) {}

    record WithdrawArguments(
            @JsonProperty(required = true) @JsonPropertyDescription(CHANGE)
            String change,

            @JsonProperty(required = true) @JsonPropertyDescription("Why the change is no longer wanted.")
            String reason) {}
}
