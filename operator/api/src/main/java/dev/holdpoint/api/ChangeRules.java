package dev.holdpoint.api;

/**
 * Transition rules of a change as CEL (F1 to F4 of the enforcement page). They live here as constants so that the kind
 * stays readable; the API server evaluates them inside the write.
 */
final class ChangeRules {
    /** F1: the spec never changes, except that a withdrawal is added once, and a draft is marked ready once. */
    static final String SPEC_IMMUTABLE = "self.spec.title == oldSelf.spec.title"
            + " && self.spec.reasoning == oldSelf.spec.reasoning"
            + " && self.spec.stacks == oldSelf.spec.stacks"
            + " && has(self.spec.baseBranch) == has(oldSelf.spec.baseBranch)"
            + " && (!has(self.spec.baseBranch) || self.spec.baseBranch == oldSelf.spec.baseBranch)"
            + " && self.spec.source == oldSelf.spec.source"
            + " && has(self.spec.replace) == has(oldSelf.spec.replace)"
            + " && (!has(self.spec.replace) || self.spec.replace == oldSelf.spec.replace)"
            + " && has(self.spec.targets) == has(oldSelf.spec.targets)"
            + " && (!has(self.spec.targets) || self.spec.targets == oldSelf.spec.targets)"
            + " && has(self.spec.refresh) == has(oldSelf.spec.refresh)"
            + " && (!has(self.spec.refresh) || self.spec.refresh == oldSelf.spec.refresh)"
            + " && has(self.spec.intent) == has(oldSelf.spec.intent)"
            + " && (!has(self.spec.intent) || self.spec.intent == oldSelf.spec.intent)"
            + " && self.spec.requester == oldSelf.spec.requester"
            + " && has(self.spec.supersedes) == has(oldSelf.spec.supersedes)"
            + " && (!has(self.spec.supersedes) || self.spec.supersedes == oldSelf.spec.supersedes)"
            + " && has(self.spec.draft) == has(oldSelf.spec.draft)"
            + " && (!has(self.spec.draft) || !self.spec.draft || oldSelf.spec.draft)"
            + " && (!has(oldSelf.spec.withdrawal) || (has(self.spec.withdrawal)"
            + " && self.spec.withdrawal == oldSelf.spec.withdrawal))";

    /** F1: a spec has a source or names a resource to replace. */
    static final String ASKS_FOR_WORK = "has(self.source.git) || has(self.source.files) || has(self.source.state)"
            + " || has(self.source.pullRequest) || has(self.source.unapplied)"
            + " || (has(self.source.reapply) && self.source.reapply)"
            + " || (has(self.replace) && size(self.replace) > 0)";

    /** F2: legal edges only, starting at Pending; ends stay. */
    static final String LEGAL_EDGES = "!has(self.status) || !has(self.status.phase)"
            + " ? (!has(oldSelf.status) || !has(oldSelf.status.phase))"
            + " : (!has(oldSelf.status) || !has(oldSelf.status.phase)) ? self.status.phase == 'Pending'"
            + " : self.status.phase == oldSelf.status.phase || self.status.phase in {"
            + "'Pending': ['Open', 'Refused', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],"
            + "'Open': ['Planning', 'Refused', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],"
            + "'Planning': ['AwaitingApproval', 'Reviewed', 'Drafted', 'Refused', 'Failed', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],"
            + "'Refused': ['Planning', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],"
            + "'Drafted': ['Planning', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],"
            + "'Reviewed': ['Planning', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],"
            + "'AwaitingApproval': ['Approved', 'Rejected', 'Planning', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],"
            + "'Rejected': ['AwaitingApproval', 'Planning', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],"
            + "'Approved': ['Applying', 'Failed', 'Planning', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],"
            + "'Applying': ['Applied', 'Failed'],"
            + "'Applied': [], 'Failed': [], 'Withdrawn': [], 'Superseded': [], 'Expired': [], 'Merged': []}[oldSelf.status.phase]";

    /** F2: rounds only rise; Holdpoint itself begins the next one. */
    static final String ROUND_RISES = "!has(oldSelf.status) || !has(oldSelf.status.round)"
            + " || (has(self.status) && has(self.status.round) && self.status.round >= oldSelf.status.round)";

    /** F2: what was written stays written. */
    static final String NO_REMOVAL = "!has(oldSelf.status) || (has(self.status)"
            + " && (!has(oldSelf.status.branch) || has(self.status.branch))"
            + " && (!has(oldSelf.status.baseCommit)"
            + " || (has(self.status.baseCommit) && self.status.baseCommit == oldSelf.status.baseCommit))"
            + " && (!has(oldSelf.status.plan) || has(self.status.plan))"
            + " && (!has(oldSelf.status.approval) || has(self.status.approval))"
            + " && (!has(oldSelf.status.order) || has(self.status.order))"
            + " && (!has(oldSelf.status.outcome) || has(self.status.outcome)))";

    /** F3: approved means: this plan, this head, this round, enough distinct people, none of them barred, and no draft. */
    static final String APPROVAL_FITS = "!has(self.status) || !has(self.status.phase)"
            + " || !(self.status.phase in ['Approved', 'Applying', 'Applied'])"
            + " || (has(self.status.plan) && has(self.status.approval)"
            + " && !(has(self.spec.draft) && self.spec.draft)"
            + " && has(self.status.plan.digest) && has(self.status.plan.head) && has(self.status.plan.barred)"
            + " && has(self.status.approval.planDigest) && has(self.status.approval.head)"
            + " && has(self.status.approval.round) && has(self.status.approval.required)"
            + " && has(self.status.approval.approvers) && has(self.status.approval.order)"
            + " && self.status.approval.planDigest == self.status.plan.digest"
            + " && self.status.approval.head == self.status.plan.head"
            + " && self.status.approval.round == self.status.round"
            + " && self.status.plan.round == self.status.round"
            + " && size(self.status.approval.approvers) >= self.status.approval.required"
            + " && self.status.approval.approvers.all(a, self.status.approval.approvers.exists_one(b, b == a)"
            + " && !(a in self.status.plan.barred)))";

    /** F4: within a round a plan never changes. A draft that is marked ready gets a new review of the same plan. */
    static final String PLAN_FIXED = "!has(oldSelf.status) || !has(oldSelf.status.plan) || !has(self.status)"
            + " || !has(self.status.plan) || self.status.plan == oldSelf.status.plan"
            + " || self.status.plan.round > oldSelf.status.plan.round"
            + " || (has(self.spec.draft) && has(oldSelf.status.draft) && oldSelf.status.phase == 'Planning'"
            + " && self.status.plan.round == oldSelf.status.plan.round && self.status.plan.digest == oldSelf.status.plan.digest)";

    /** F4: within a round an approval never changes. */
    static final String APPROVAL_FIXED = "!has(oldSelf.status) || !has(oldSelf.status.approval) || !has(self.status)"
            + " || !has(self.status.approval) || self.status.approval == oldSelf.status.approval"
            + " || self.status.approval.round > oldSelf.status.approval.round";

    private ChangeRules() {}
}
