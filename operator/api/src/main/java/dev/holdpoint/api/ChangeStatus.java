package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** What became of a change. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ChangeStatus {
    public static final int LONGEST_DIFF = 65_536;

    @JsonPropertyDescription("The generation that this status describes.")
    public Long observedGeneration;

    @JsonPropertyDescription("Current phase of the change.")
    public Phase phase;

    @Min(1)
    @Max(1000)
    @JsonPropertyDescription("Number of the current round. Each new plan starts a new round.")
    public Integer round;

    @JsonPropertyDescription("Set while an approved plan waits for the other stacks of its pull request.")
    public GroupStatus group;

    @Size(max = 63)
    @JsonPropertyDescription("Name of the stack.")
    public String stack;

    @JsonPropertyDescription("True if the stack only observes, so that this round's review is advice.")
    public Boolean observed;

    @JsonPropertyDescription("True if this round's plan or refusal was reported for a draft.")
    public Boolean draft;

    @Size(max = 64)
    @JsonPropertyDescription("Planned effects, as +create ~update -delete.")
    public String summary;

    @JsonPropertyDescription("Risk tier of the current plan.")
    public TierName tier;

    @Size(max = 16)
    @JsonPropertyDescription("Approvals counted and required, as in 1/2.")
    public String approvals;

    @Size(max = 64)
    @JsonPropertyDescription("Who must act next.")
    public String nextActor;

    @Size(max = 2048)
    @JsonPropertyDescription("What the change is waiting for, or how it ended.")
    public String message;

    @JsonPropertyDescription("The reason for the message, for programs. Absent once nobody has to act.")
    public WaitStatus waiting;

    @JsonPropertyDescription("Set while a run cannot start or end. The message has the cause.")
    public ObstacleName obstacle;

    @JsonPropertyDescription(
            "Set by the attestor while an approved plan waits for its branch to be updated, or for a required check to start.")
    public BranchWaitStatus branchWait;

    @JsonPropertyDescription("The change's Git branch.")
    public BranchStatus branch;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription(
            "Set once, for inline edits without spec.source.baseCommit: the commit that they are based on.")
    public String baseCommit;

    @JsonPropertyDescription("The pull request, where the repository names a forge.")
    public PullRequestStatus pullRequest;

    @Size(max = 1024)
    @JsonPropertyDescription("Where to review the change: the pull request's URL, or without a forge the branch.")
    public String reviewAt;

    @JsonPropertyDescription("Set if the change has capabilities that a person must allow before it is planned.")
    public PermissionStatus permission;

    @JsonPropertyDescription("Set by the attestor if the stack names a staging stack.")
    public StagingStatus staging;

    @Size(max = 256)
    @JsonPropertyDescription(
            "Set if the edits affect several stacks. Each then has a change of its own, and this one has no plan.")
    public List<MemberStatus> members;

    @JsonPropertyDescription("The plan of the current round.")
    public PlanStatus plan;

    @Size(max = LONGEST_DIFF)
    @JsonPropertyDescription("The plan's diff, redacted as in the review. Removed when the change has ended.")
    public String diff;

    @JsonPropertyDescription("Why there is a new round, and how its plan differs from the one before.")
    public PreviousRound previousRound;

    @JsonPropertyDescription("Set by the attestor when the quorum is reached.")
    public ApprovalStatus approval;

    @Size(max = 64)
    @JsonPropertyDescription(
            "Recovery points of the databases, tables and buckets that the plan destroys. Set by the attestor.")
    public List<RecoveryPointStatus> recoveryPoints;

    @JsonPropertyDescription("Set by the apply pod when it takes the lock.")
    public OrderStatus order;

    @JsonPropertyDescription("Set by the attestor when a person has stopped the apply.")
    public StopStatus stop;

    @JsonPropertyDescription("Progress of the apply by resource. Set by the apply pod.")
    public ProgressStatus progress;

    @JsonPropertyDescription("Result of the apply.")
    public OutcomeStatus outcome;

    @JsonPropertyDescription("Reserved. Holdpoint does not set this field.")
    public RunStatus run;

    @JsonPropertyDescription("Set while the change waits in the plan queue or is being planned.")
    public QueueStatus queue;

    @Size(max = 16)
    @JsonPropertyDescription("When each step of the current round was completed. Set by the operator and the attestor.")
    public List<StepTiming> timings;

    @Size(max = 50)
    @JsonPropertyDescription("Findings of the rules, most severe first.")
    public List<FindingStatus> findings;

    @Size(max = 64)
    @JsonPropertyDescription("Approvals and rejections in this round, including those that do not count.")
    public List<VoteStatus> votes;

    @Min(1)
    @JsonPropertyDescription("The last round whose approvals the attestor has counted.")
    public Integer countedRound;

    @Size(max = 32)
    @JsonPropertyDescription("Rejections of this pull request, and of separate changes of the same resources.")
    public List<RejectionStatus> rejections;

    @JsonPropertyDescription("Set once the change has its approvals, also while it is planned again.")
    public LineStatus line;

    @Size(max = 40)
    @JsonPropertyDescription(
            "Set while an outdated plan waits for the line of its stack before it is made again, in RFC 3339.")
    public String outdatedSince;

    @Size(max = 40)
    @JsonPropertyDescription("When the requester last pushed other edits or marked the draft ready, in RFC 3339.")
    public String revisedAt;

    @JsonPropertyDescription(
            "Set while the apply's Job is replaced: Requested by the operator, then Confirmed by the attestor, which releases no pod of that Job.")
    public RequeueState requeue;

    @Size(max = 16)
    @JsonPropertyDescription("Conditions that follow kstatus.")
    public List<Condition> conditions;
}
