package dev.holdpoint.reconcile.context;

import dev.holdpoint.api.ChangeRef;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SignedAutoApprovalRule;
import dev.holdpoint.core.approval.SignedCommit;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Interventions;
import dev.holdpoint.core.ledger.OrderHistory;
import dev.holdpoint.core.ledger.OutsideWrites;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.TakeIns;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.core.verdict.input.EarlierOrders;
import dev.holdpoint.core.verdict.input.OrderEffects;
import dev.holdpoint.core.verdict.input.OutsideWrite;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Lookups;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.review.derive.GuardLifts;
import dev.holdpoint.review.derive.SettingsInForce;
import dev.holdpoint.review.text.Remarks;
import dev.holdpoint.settings.AutoApprovalHistory;
import dev.holdpoint.settings.LiftHistory;
import dev.holdpoint.settings.RosterHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The surroundings of one change, as read in this reconcile: its settings, the repository's current refs, the ledger
 * and the stack's state.
 *
 * @param lookups the source of this context, from which further reads of the same look or step come too
 */
public record ChangeContext(
        InfrastructureChange change,
        SettingsInForce settings,
        Repository repository,
        Refs refs,
        LedgerReader ledger,
        History history,
        StackState state,
        ModuleAccess modules,
        Lookups lookups) {

    /** The same, reading downloaded modules by the pins of this change commit, which the caller has built or verified. */
    public ChangeContext pinnedBy(String commit) {
        return new ChangeContext(
                change,
                settings,
                repository,
                refs,
                ledger,
                history,
                state,
                new ModuleAccess(modules.downloader(), Optional.of(commit)),
                lookups);
    }

    /** The reference by which runs and plans name the change. */
    public ChangeRef changeRef() {
        ChangeRef ref = new ChangeRef();
        ref.namespace = change.getMetadata().getNamespace();
        ref.name = change.getMetadata().getName();
        ref.uid = uid();
        return ref;
    }

    /** The same with the role's newest refs. */
    public ChangeContext refetched() {
        return new ChangeContext(
                change, settings, repository, repository.lastFetched(), ledger, history, state, modules, lookups);
    }

    /** The same with a later ledger. */
    public ChangeContext with(History later) {
        return new ChangeContext(change, settings, repository, refs, ledger, later, state, modules, lookups);
    }

    /** The same place, for another change. */
    public ChangeContext with(InfrastructureChange other) {
        return new ChangeContext(
                other,
                settings,
                repository,
                refs,
                ledger,
                history,
                state,
                new ModuleAccess(modules.downloader(), Optional.empty()),
                lookups);
    }

    /** Of the change; its name alone may be that of an older one. */
    public String uid() {
        return change.getMetadata().getUid();
    }

    /** Whether the ledger records the change's end, in an entry or through a checkpoint. */
    public boolean hasEnded() {
        return history.ended(uid()) || isArchived(history, change);
    }

    /** Whether the change is older than a takeover after lost entries, which has ended it. */
    public boolean predatesGap() {
        return !history.gaps().isEmpty()
                && Instant.parse(change.getMetadata().getCreationTimestamp()).isBefore(history.continuedAt());
    }

    /** Why an approved change waits, if a person has paused its stack's applies. */
    public Optional<Hold> pause() {
        return new Interventions(history)
                .pause(stack())
                .map(pause -> new Hold(
                        "approved, and paused: " + pause.words() + ". An approver continues with `"
                                + CommandText.resume(pause.stack()) + "`",
                        Actor.PLATFORM,
                        WaitReason.PAUSE.cause().endedBy(CommandText.resume(pause.stack()))));
    }

    /** See {@link History#isArchived}. */
    public static boolean isArchived(History history, InfrastructureChange change) {
        return (history.checkpoint() > 0 || !history.gaps().isEmpty())
                && history.isArchived(
                        change.getMetadata().getUid(),
                        Instant.parse(change.getMetadata().getCreationTimestamp()));
    }

    /** Name of the change's stack. */
    public String stack() {
        return settings.stack().getMetadata().getName();
    }

    /** Folder of the stack in its repository; empty for the root. */
    public String stackPath() {
        String path = settings.stack().getSpec().path;
        return path == null ? "" : path;
    }

    public ChangeId id() {
        return ChangeIds.of(change);
    }

    /** The change's own branch. */
    public String branchRef() {
        return RefNames.branchRef(id());
    }

    /** Has the change commit while it may be on no branch. */
    public String heldRef() {
        return RefNames.held(id());
    }

    /** The ref that has the change commit now; its branch if there is none. */
    public String changeRefName() {
        return refs.at(branchRef()).isEmpty() && refs.at(heldRef()).isPresent() ? heldRef() : branchRef();
    }

    /** @throws Stalled if the base branch does not exist */
    public String baseHead() {
        return refs.at(baseRef())
                .orElseThrow(() ->
                        new Stalled("the repository " + settings.repository().getSpec().url + " has no branch "
                                + baseRef() + "; create it, or name the right one in the ChangeRepository"));
    }

    /** Reads pull requests against the head of the base branch. */
    public PullRequestCommits pullRequestCommits() {
        return new PullRequestCommits(repository, baseHead());
    }

    public boolean isSignedByOperator(String commit) {
        return SshPublicKey.parseLine(settings.repository().getSpec().operatorKey)
                        instanceof Parsed.Ok<SshPublicKey>(var key)
                && SignedCommit.isSignedBy(repository.commit(commit), key);
    }

    /** Below this stand all votes on the change, of every round. */
    public String tagPrefix() {
        return RefNames.tags(id());
    }

    /**
     * Of the guards in force, as the ledger has them. A copy for which people signed serves one order; one that came after the
     * plan moves the state, and ends this round by that.
     */
    public GuardLifts lifts(InfrastructurePlan plan) {
        GuardLifts lifts = new GuardLifts(settings.guards().stream()
                .collect(Collectors.toMap(
                        guard -> guard.getMetadata().getName(), guard -> LiftHistory.unused(orders(plan), guard))));
        // By the API server's word: the controller might name an old ledger.
        Instant planned = Instant.parse(plan.getMetadata().getCreationTimestamp());
        return LiftHistory.lastLoss(history, stack(), uid(), planned)
                .map(lifts::after)
                .orElse(lifts);
    }

    private OrderHistory orders(InfrastructurePlan plan) {
        return new OrderHistory(
                history, stack(), uid(), Instant.parse(plan.getMetadata().getCreationTimestamp()));
    }

    /** The stack's earlier orders, as the ledger had them when the plan was made. */
    public EarlierOrders earlierOrders(InfrastructurePlan plan) {
        ChangeSpec spec = change.getSpec();
        return orders(plan)
                .read(
                        atPlan(plan),
                        plan.getSpec().round,
                        Objects.requireNonNullElse(plan.getSpec().serial, 0L),
                        apply -> ChangeOrigin.of(spec) instanceof ChangeOrigin.PullRequest pull
                                ? apply.approved()
                                        .summed(OrderEffects.Kind.PULL_REQUEST)
                                        .contains(Long.toString(pull.number()))
                                : apply.change()
                                        .equals(new ChangeId(
                                                        change.getMetadata().getNamespace(), spec.supersedes)
                                                .toString()))
                .after(
                        outsideWrites(atPlan(plan)),
                        Objects.requireNonNullElse(plan.getSpec().outdatedUpstreams, List.of()));
    }

    /** Whether the ledger has a take-in that the plan's review lacks, or has ended one that it names. */
    public Basis takeInBasis(InfrastructurePlan plan) {
        Function<List<Proven>, List<OutsideWrite>> takeIns = entries -> outsideWrites(entries).stream()
                .filter(it -> it.status() == OutsideWrite.Status.TAKEN_IN)
                .toList();
        return takeIns.apply(atPlan(plan)).equals(takeIns.apply(history.proven()))
                ? Basis.STANDS
                : Basis.changed("a take-in was recorded or has ended since it was planned");
    }

    /** A stack that observes is planned with the team's own state, and an import or a restore applies no configuration. */
    private List<OutsideWrite> outsideWrites(List<Proven> entries) {
        return settings.observes() || ChangeOperation.of(change).storesState()
                ? List.of()
                : OutsideWrites.of(history, stack(), entries);
    }

    /** The ledger as it was when the plan was made. */
    private List<Proven> atPlan(InfrastructurePlan plan) {
        return AutoApprovalHistory.upTo(
                history.proven(), Optional.ofNullable(plan.getSpec().ledger).flatMap(Sha256::tryParse));
    }

    /** Rules of the policies in force, as the ledger had them when the plan was made. */
    public List<SignedAutoApprovalRule> standing(InfrastructurePlan plan) {
        return standing(atPlan(plan));
    }

    /** The same now, but for the use that this very round may have made of one. */
    public List<SignedAutoApprovalRule> standing(ApprovalStatement template) {
        return standing(history.proven().stream()
                .takeWhile(entry -> !(entry.fact() instanceof PlanApproved approved
                        && approved.template().equals(template)))
                .toList());
    }

    private List<SignedAutoApprovalRule> standing(List<Proven> entries) {
        // Holdpoint merges past branch protection, so a person approves every ordinary pull request.
        if (ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest || awaitsOutsideEdits(entries)) {
            return List.of();
        }
        return settings.policies().stream()
                .filter(policy -> policy.getSpec().standing != null)
                .flatMap(policy ->
                        AutoApprovalHistory.of(entries, policy.getMetadata().getName(), policy.getSpec().version)
                                .stream())
                .toList();
    }

    /** Whether the plan was made between a take-in and the merge of its pull request. People must read such a plan. */
    public boolean awaitsOutsideEdits(InfrastructurePlan plan) {
        return awaitsOutsideEdits(atPlan(plan));
    }

    private boolean awaitsOutsideEdits(List<Proven> entries) {
        return !new TakeIns(history).awaited(stack(), entries).isEmpty();
    }

    /** The roster when the plan was made, so that a later one does not change a published review. */
    public Roster rosterAt(InfrastructurePlan plan) {
        return RosterHistory.at(history, plan.getSpec().ledger).orElse(settings.roster());
    }

    /** The remarks on the roster and on the installation, as they were when the plan was made. */
    public List<String> remarks(InfrastructurePlan plan) {
        List<String> remarks = new ArrayList<>(rosterAt(plan).remarks());
        // The ledger may record a new roster only after the plan was made. Settings-SHA256 pins this one remark
        // instead.
        remarks.remove(Roster.SOLO);
        if (settings.roster().isSolo()) {
            remarks.addFirst(Roster.SOLO);
        }
        if (Boolean.TRUE.equals(plan.getSpec().hardeningInAudit)) {
            remarks.add(Remarks.HARDENING_IN_AUDIT);
        }
        return remarks;
    }

    /** Whether the attestor must read the forge before it approves or releases this change. */
    public boolean dependsOnForge() {
        return settings.countsReviews() || ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest;
    }

    /** The branch into which changes are merged. */
    public String baseRef() {
        return RefNames.HEADS + settings.repository().getSpec().baseBranch;
    }
}
