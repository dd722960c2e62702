package dev.holdpoint.core.flow.pullrequest;

/** Why a command was not carried out. */
public enum CommandProblem {
    SEVERAL_STACKS(
            "Targets and refresh modes are for one stack, and this pull request edits several. Repair that stack with `holdpoint propose` and `--stack`."),
    NO_REPLACE(
            "`-replace` names resources of one stack, and this pull request edits several. Replace them in a pull request of its own."),
    NO_OPTIONS(
            "This change applies the whole base branch. For targets or a refresh mode, run `holdpoint propose` and `--stack`."),
    UNKNOWN("Holdpoint does not understand this command."),
    EDITED("Holdpoint ignores edited comments, because others can edit them. Post the command as a new comment."),
    NO_APPROVAL(
            "No comment approves or applies. Approve as the plan's comment describes; Holdpoint then applies and merges."),
    ONLY_OBSERVED(
            "Holdpoint only observes here: its review is advice, and nothing can be approved. Merge and apply as usual."),
    TOO_MANY(
            "A change can replace at most 64 resources and have 32 targets, with addresses of at most 512 characters."),
    NOT_YOURS("Only the pull request's author and the stack's approvers can do this."),
    OTHER_COMMIT("This is not the pull request's current commit in full. Copy all 40 digits from Holdpoint's comment."),
    NO_CHANGE("This pull request has no change: Holdpoint has not planned any of its commits."),
    NO_STACK("This pull request edits no stack that plans pull requests, so there is nothing to plan."),
    TAKEN_BACK(
            "This branch takes back applied edits in a way that Git cannot see. Run the commands in Holdpoint's comment."),
    TOO_LATE(
            "The change cannot be withdrawn: its apply has started, or it has ended. An approver can interrupt a running apply with `/holdpoint stop`."),
    NOTHING_TO_STOP(
            "No apply was queued or running here. To keep the change from being applied, comment `/holdpoint cancel`."),
    MAY_NOT_STOP("Only a person who may approve this stack can stop its apply."),
    AUTOMATIC(
            "Holdpoint plans this change again by itself when its inputs change. For other edits or options, or after a lift, its requester runs `holdpoint propose` again."),
    NOTHING_UNAPPLIED("The base branch has no unapplied commits for this stack any more."),
    NOTHING_TO_ALLOW("No commit is waiting for permission here."),
    NOT_ELIGIBLE("Only a person who may approve this change can allow it. See Holdpoint's comment."),
    TAG_ONLY(
            "This stack does not count the forge's reviews at tier high, so only a signed tag can allow a commit. See Holdpoint's comment."),
    ON_ORIGINAL("Post this command on the original pull request."),
    NOT_ALLOWED(
            "This commit is planned only after an approver who neither wrote nor pushed it allows it. See Holdpoint's comment.");

    private final String text;

    CommandProblem(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}
