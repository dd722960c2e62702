package dev.holdpoint.reconcile.branch;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.PlanAllowance;
import dev.holdpoint.core.approval.SignedAutoApprovalRule;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.scan.ModuleUpdates;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.reconcile.CommitSignatures;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.edits.EditsOfChange;
import dev.holdpoint.reconcile.edits.PlaceholderCommit;
import dev.holdpoint.reconcile.edits.RequesterChecks;
import dev.holdpoint.reconcile.edits.SharedEdits;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import dev.holdpoint.reconcile.modules.ModulePins;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.derive.RoundSources;
import dev.holdpoint.review.text.RosterNames;
import dev.holdpoint.settings.AutoApprovalHistory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads and verifies a change's edits and its branch. The change commit is a function of the change and the base
 * commit, so the branch is valid exactly when rebuilding gives the same commit.
 */
public final class ChangeBranch {
    private static final String MOVED = "somebody moved the branch ";

    private final EditsOfChange edits;
    private final CommitSignatures signatures;
    private final ChangeChecks checks;

    public ChangeBranch(EditsOfChange edits, CommitSignatures signatures, RoundDerivation derivation) {

        this.edits = edits;
        this.signatures = signatures;
        this.checks = new ChangeChecks(derivation);
    }

    /** What was found: how it stands, and the commit when it stands. */
    public record Found(SourceStatus source, Optional<Standing> standing) {
        /** Where there is no branch to work with. */
        public static Found only(SourceStatus source) {
            return new Found(source, Optional.empty());
        }
    }

    /**
     * A branch that holds exactly the edits.
     *
     * @param head what the branch points at: the change commit, or a commit on top of it
     * @param tree of the stack at the change commit
     * @param baseTree of the stack at its baseline (see {@link Baselines}); empty where it cannot be read
     * @param emails of those who wrote what was pushed, and the unapplied commits
     * @param shared effects of the edits outside this stack
     * @param unapplied commits below the change commit whose edits the plan includes
     * @param capabilities finds what is new since the baseline
     * @param differences finds the commits that the review names
     * @param credentials in the lines that the change commit and the unapplied commits add
     */
    public record Standing(
            String changeCommit,
            String base,
            String head,
            Optional<String> sourceCommit,
            Tree tree,
            Optional<Tree> baseTree,
            Set<String> emails,
            SharedEdits shared,
            UnappliedCommits unapplied,
            CapabilityBaselines capabilities,
            BaseDifferences differences,
            List<ScanFinding> credentials) {

        /** The inputs of a round's derivation. Each component passes the bytes that it has read and verified itself. */
        public RoundSources sources(
                ChangeContext context,
                InfrastructurePlan plan,
                byte[] planFile,
                byte[] planJson,
                Optional<byte[]> state,
                Optional<byte[]> replaced) {
            return new RoundSources(
                    context.change(),
                    context.settings(),
                    context.lifts(plan),
                    context.earlierOrders(plan).on(differences.of(context, this, plan)),
                    rules(context, plan),
                    remarks(context, plan),
                    RosterNames.of(
                            context.rosterAt(plan), context.change().getSpec().askedBy()),
                    plan,
                    planFile,
                    planJson,
                    tree,
                    baseTree,
                    base,
                    changeCommit,
                    state,
                    new StateView(context.state()).established(),
                    findings(context, plan),
                    replaced);
        }

        /** The remarks of the review: on unapplied commits, on other stacks, on downloaded modules, and on the roster. */
        public List<String> remarks(ChangeContext context, InfrastructurePlan plan) {
            List<String> remarks =
                    new ArrayList<>(unapplied.remarks(context.settings().roster()));
            remarks.addAll(shared.remarks(context, plan));
            if (!remarks.isEmpty() && !context.standing(plan).isEmpty()) {
                remarks.add("Auto-approval rules do not apply, because the plan "
                        + (unapplied.isEmpty()
                                ? "does not show all effects of this change"
                                : "includes unapplied commits"));
            }
            baseTree.ifPresent(before -> remarks.addAll(ModuleUpdates.between(before, tree, context.stackPath())));
            remarks.addAll(0, StagingRemarks.of(context, this, plan));
            remarks.addAll(context.remarks(plan));
            return remarks;
        }

        /** The auto-approval rules that may cover the plan. A rule judges the plan alone, so none covers effects outside it. */
        public List<SignedAutoApprovalRule> rules(ChangeContext context, InfrastructurePlan plan) {
            List<SignedAutoApprovalRule> rules = context.standing(plan);
            return rules.isEmpty()
                            || (unapplied.isEmpty()
                                    && altered(context, plan).isEmpty()
                                    && shared.remarks(context, plan).isEmpty())
                    ? rules
                    : List.of();
        }

        /** Findings for the verdict that neither the plan nor the files show. */
        public List<ScanFinding> findings(ChangeContext context, InfrastructurePlan plan) {
            return Stream.of(
                            unapplied.findings(context, plan),
                            CapabilityBaselines.forVerdict(context, altered(context, plan)),
                            credentials)
                    .flatMap(List::stream)
                    .toList();
        }

        /** The capabilities that a person must allow before a plan is made now. */
        public List<ScanFinding> altered(ChangeContext context) {
            return capabilities
                    .altered(context, this, context.history().proven())
                    .findings();
        }

        /** The same as of the plan, so that a later apply does not change a published review. */
        private List<ScanFinding> altered(ChangeContext context, InfrastructurePlan plan) {
            Optional<Sha256> head = Optional.ofNullable(plan.getSpec().ledger).flatMap(Sha256::tryParse);
            return capabilities
                    .altered(
                            context,
                            this,
                            AutoApprovalHistory.upTo(context.history().proven(), head))
                    .findings();
        }

        /** The sources of the providers that need a person's permission. */
        public List<String> newProviders(ChangeContext context) {
            return capabilities
                    .altered(context, this, context.history().proven())
                    .providers();
        }

        /** Decides who may allow this commit. */
        public PlanAllowance allowance(ChangeContext context) {
            return new PlanAllowance(
                    context.settings().roster(),
                    context.stack(),
                    new Origin(context.change().getSpec().requester, emails),
                    changeCommit,
                    context.id(),
                    context.settings().toApply(Tier.HIGH));
        }
    }

    /** The paths of the base branch that the branches checked so far depend on. */
    public BaseInterests interests() {
        return checks.interests;
    }

    /** What a new branch would hold, on the base branch as it is now. */
    public EditsOfChange.Building fresh(ChangeContext context) {
        return edits.build(context, context.baseHead());
    }

    /** How the branch of the change stands, as it is now. */
    public Found of(ChangeContext context) {
        List<Objection> refused = RequesterChecks.mayAsk(context);
        if (!refused.isEmpty()) {
            return Found.only(new SourceStatus.Refused(refused));
        }
        Optional<String> head =
                context.refs().at(context.changeRefName()).filter(commit -> !PlaceholderCommit.is(context, commit));
        return head.isEmpty() ? unbuilt(context) : built(context, head.get());
    }

    /** Whether a commit that was just built has capabilities that need permission. True if that cannot be told. */
    public boolean needsPermission(ChangeContext context, String commit) {
        return context.settings().stack().getSpec().capabilities != null
                && built(context, commit)
                        .standing()
                        .filter(standing -> standing.altered(context).isEmpty())
                        .isEmpty();
    }

    /** The commit that a new branch would have, as if it were pushed. Empty if it would be refused. */
    public Optional<Standing> unpushed(ChangeContext context, SshSigner operator) {
        if (!RequesterChecks.mayAsk(context).isEmpty()
                || !(fresh(context) instanceof EditsOfChange.Building.Ready ready)) {
            return Optional.empty();
        }
        String commit = context.repository().write(ready.draft().signedBy(operator));
        return checks.standing(
                        context.pinnedBy(commit), ready, new ChangeChecks.Commits(commit, context.baseHead(), commit))
                .standing();
    }

    private Found unbuilt(ChangeContext context) {
        List<Objection> findings = against(context, fresh(context));
        return Found.only(findings.isEmpty() ? new SourceStatus.Unbuilt() : new SourceStatus.Refused(findings));
    }

    /** Why what was built may not become a branch; empty when it may. */
    public List<Objection> against(ChangeContext context, EditsOfChange.Building building) {
        return switch (building) {
            case EditsOfChange.Building.Refused refused -> ChangeChecks.objections(refused.findings());
            case EditsOfChange.Building.Ready ready -> {
                String commit = context.repository().write(ready.draft());
                yield checks.against(
                        context.pinnedBy(commit), ready.draft().parents().getFirst(), commit);
            }
        };
    }

    private Found built(ChangeContext context, String head) {
        for (String commit : candidates(context, head)) {
            Optional<String> base = CommitText.parents(context.repository().commit(commit)).stream()
                    .findFirst();
            if (base.isEmpty() || !context.repository().contains(context.baseHead(), base.get())) {
                continue;
            }
            switch (edits.build(context, base.get())) {
                case EditsOfChange.Building.Refused refused -> {
                    // On an older base, the newer commits that a push contains would count as its edits.
                    EditsOfChange.Building now = base.get().equals(context.baseHead()) ? refused : fresh(context);
                    if (now instanceof EditsOfChange.Building.Refused(var findings)) {
                        return Found.only(new SourceStatus.Refused(ChangeChecks.objections(findings)));
                    }
                }
                case EditsOfChange.Building.Ready ready -> {
                    if (holds(context, commit, ready)) {
                        return checks.standing(
                                context.pinnedBy(commit), ready, new ChangeChecks.Commits(commit, base.get(), head));
                    }
                    Optional<ModulePin> moved = ModulePins.of(context.repository(), commit)
                            .movedIn(ModulePins.of(ready.draft().message()));
                    if (moved.isPresent()) {
                        return Found.only(new SourceStatus.Moved(
                                "the module " + moved.get().label() + " has other content now"));
                    }
                }
            }
        }
        return Found.only(new SourceStatus.Moved(
                isRewritten(context)
                        ? "the base branch was rewritten and no longer holds the commit that this change was made on"
                        : MOVED + context.changeRefName() + ", or the edits are other ones now"));
    }

    private static boolean isRewritten(ChangeContext context) {
        return Optional.ofNullable(context.change().getStatus())
                .map(status -> status.branch)
                .map(branch -> branch.base)
                .filter(base -> !context.repository().contains(context.baseHead(), base))
                .isPresent();
    }

    /** The commit is what is built from the change again, byte for byte but for the operator's signature on it. */
    private boolean holds(ChangeContext context, String commit, EditsOfChange.Building.Ready ready) {
        byte[] raw = context.repository().commit(commit);
        byte[] again = context.repository().commit(context.repository().write(ready.draft()));
        return Arrays.equals(CommitText.withoutSignature(raw), again)
                && signatures.good(raw, context.settings().repository().getSpec().operatorKey);
    }

    /** The change commit is the head itself, or the parent of the preview commit on top of it. */
    private static List<String> candidates(ChangeContext context, String head) {
        List<String> all = new ArrayList<>(List.of(head));
        all.addAll(CommitText.parents(context.repository().commit(head)).stream()
                .limit(1)
                .toList());
        return all;
    }
}
