package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** One commit of an ordinary pull request. Only the operator creates changes with this source. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class PullRequestSource {
    @Required
    @Min(1)
    @JsonPropertyDescription("The pull request's number on the forge.")
    public Long number;

    @Required
    @Pattern("^refs/(pull|merge-requests)/[0-9]+/head$")
    @Size(max = 64)
    @JsonPropertyDescription("The forge's ref for the pull request's head.")
    public String ref;

    @Required
    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("The commit whose edits are planned.")
    public String commit;

    @Size(max = 255)
    @JsonPropertyDescription(
            "The branch to which previews are pushed. Absent for a fork, which gets a linked pull request.")
    public String branch;

    @Size(max = 100)
    @JsonPropertyDescription("Forge ids of the accounts that pushed to the pull request. They cannot approve.")
    public List<Long> pushers;

    @Min(1)
    @JsonPropertyDescription(
            "Forge id of the approver who allowed this commit to be planned. Needed for a fork, and for an author or pusher who is not on the roster.")
    public Long allowedBy;

    @Required
    @Min(1)
    @JsonPropertyDescription("Counts the changes of this pull request, from 1.")
    public Integer sequence;

    @Size(max = 1000)
    @JsonPropertyDescription(
            "The edited files that this change plans and merges. Other edits stay in the pull request.")
    public List<@Size(max = 1024) String> paths;

    @Min(1)
    @JsonPropertyDescription("Id of the last command comment that was known when this change was created.")
    public Long command;

    @Size(min = 1, max = 128)
    @JsonPropertyDescription("The stacks that are planned together for this commit, each in a change with the same"
            + " number and sequence. Absent if this stack is planned alone.")
    public List<@Size(max = 63) String> stacks;

    @Min(1)
    @JsonPropertyDescription("Set if other stacks of the pull request were applied and merged without this one. Counts"
            + " the follow-ups, from 1.")
    public Integer followUp;

    @JsonPropertyDescription(
            "Set if the pull request belongs to an agent's change that was split into one change per stack.")
    public ParentChange parent;

    @JsonPropertyDescription(
            "True if the change was created while its stack only observed. Holdpoint pushes nothing to such a pull request.")
    public Boolean advice;
}
