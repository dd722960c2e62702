package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The pull request of a change. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class PullRequestStatus {
    @Min(1)
    @JsonPropertyDescription("Its number on the forge; absent until it is opened.")
    public Long number;

    @Size(max = 1024)
    @JsonPropertyDescription("Its web page.")
    public String url;

    @Size(max = 255)
    @JsonPropertyDescription(
            "Its branch, if Holdpoint opened it. A revision keeps the branch of the change that it supersedes.")
    public String branch;

    @JsonPropertyDescription("Open until Holdpoint has made its last update to the pull request.")
    public PullRequestState state;

    @Min(1)
    @JsonPropertyDescription("The id of the comment that shows the plan.")
    public Long comment;

    @Min(1)
    @JsonPropertyDescription("The last round for which reviewers were requested.")
    public Integer reviewersRound;

    @Size(max = 40)
    @JsonPropertyDescription(
            "When an author's pull request first showed a plan of this change, in RFC 3339. Earlier approvals do not count.")
    public String planShownAt;

    @Size(max = 1024)
    @JsonPropertyDescription(
            "Why the change was withdrawn on the forge, for example because its pull request was closed.")
    public String withdrawal;

    @Size(max = 1024)
    @JsonPropertyDescription("Why the pull request is not up to date.")
    public String problem;

    @Size(max = 64)
    @JsonPropertyDescription("Who must act on the problem: platform or, while retries go on, holdpoint.")
    public String nextActor;

    @JsonPropertyDescription("True if Holdpoint could not push to the source pull request, and opened its own instead.")
    public Boolean linked;

    @JsonPropertyDescription("True while Holdpoint has marked its own pull request as a draft.")
    public Boolean draft;

    @Size(max = 40)
    @JsonPropertyDescription("The last change commit that a comment allowed to be planned.")
    public String allowedCommit;

    @Size(max = 63)
    @JsonPropertyDescription("The person who wrote that comment.")
    public String allowedBy;

    @Size(max = 20)
    @JsonPropertyDescription("The newest reviews and comments by people on the roster, oldest first.")
    public List<FeedbackStatus> feedback;

    @Min(1)
    @JsonPropertyDescription("The outdated round for which somebody commented /holdpoint plan.")
    public Integer replanRound;
}
