package dev.holdpoint.core.flow;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What a change waits for. The reason is for display, and never permits anything. */
public enum WaitReason {
    NOTHING("Nothing"),
    /** A step of Holdpoint's own is under way. */
    PROGRESS("Progress"),
    OUTAGE("Outage"),
    PLAN_QUEUE("PlanQueue"),
    PLAN_POD("PlanPod"),
    RENDER_POD("RenderPod"),
    STATE_IMPORT("StateImport"),
    PERMISSION("Permission"),
    DRAFT("Draft"),
    REVISION("Revision"),
    REJECTION("Rejection"),
    APPROVALS("Approvals"),
    /** The plan has its own stack's approvals, and affects a resource of another stack. */
    OTHER_APPROVER("OtherApprover"),
    /** An unapproved plan is made again after the stack's approved changes. */
    OUTDATED_PLAN("OutdatedPlan"),
    /** Another change of the stack has an order, or is applied and not merged. */
    OTHER_CHANGE("OtherChange"),
    LOCK("Lock"),
    LINE("Line"),
    /** The other stacks of the pull request. */
    GROUP("Group"),
    /** The plan would destroy a resource that another stack has. */
    OTHER_STACK("OtherStack"),
    PAUSE("Pause"),
    /** The pull request that a take-in named is not merged. */
    TAKE_IN("TakeIn"),
    WINDOW("Window"),
    STAGING("Staging"),
    BRANCH_RULES("BranchRules"),
    /** The stack's S3 backend is not current, or not under Holdpoint's lock. */
    BACKEND("Backend"),
    STATE_COPY("StateCopy"),
    RECOVERY_POINT("RecoveryPoint"),
    /** The attestor numbers and grants the order. */
    ORDER("Order"),
    CAPACITY("Capacity"),
    APPLY_POD("ApplyPod"),
    MERGE("Merge"),
    SETTINGS("Settings"),
    ALARM("Alarm"),
    /** Any other fault that an administrator must correct. */
    ADMINISTRATOR("Administrator");

    private static final Set<WaitReason> AFTER_APPROVAL = EnumSet.of(
            LINE,
            GROUP,
            OTHER_STACK,
            PAUSE,
            TAKE_IN,
            WINDOW,
            STAGING,
            BRANCH_RULES,
            BACKEND,
            STATE_COPY,
            RECOVERY_POINT,
            ORDER,
            CAPACITY,
            APPLY_POD,
            MERGE);

    private final String word;

    WaitReason(String word) {
        this.word = word;
    }

    /** The value of {@code status.waiting.reason}. */
    public String word() {
        return word;
    }

    /** Empty for a reason of a later release. */
    public static Optional<WaitReason> named(String word) {
        return Stream.of(values()).filter(it -> it.word.equals(word)).findFirst();
    }

    /** The reason of a step that names no more specific one. */
    public static WaitReason of(Actor next) {
        return switch (next) {
            case REQUESTER -> REVISION;
            case APPROVERS -> APPROVALS;
            case PLATFORM -> ADMINISTRATOR;
            case HOLDPOINT -> PROGRESS;
            case NOBODY -> NOTHING;
        };
    }

    /** Whether a published plan that waits for this has all its approvals. */
    public boolean followsApproval() {
        return AFTER_APPROVAL.contains(this);
    }

    public WaitCause cause() {
        return new WaitCause(this, Optional.empty(), Optional.empty(), Optional.empty(), List.of());
    }
}
