package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.controller.pullrequest.CommentCommands.Discussion;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.pullrequest.PullRequestFlow;
import dev.holdpoint.core.flow.pullrequest.PullRequestKind;
import dev.holdpoint.core.flow.pullrequest.PullRequestKind.Parent;
import dev.holdpoint.core.flow.pullrequest.PullRequestSnapshot;
import dev.holdpoint.core.flow.pullrequest.PullRequestSnapshot.DraftMark;
import dev.holdpoint.core.flow.pullrequest.PullRequestSnapshot.Predecessor;
import dev.holdpoint.core.flow.pullrequest.PullRequestSnapshot.Revision;
import dev.holdpoint.core.flow.pullrequest.PullState;
import dev.holdpoint.core.flow.pullrequest.WithdrawalReason;
import dev.holdpoint.ports.Concurrently;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.git.UntrustedRef;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.DraftChecks;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.edits.OpenChangeLimit;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.reconcile.edits.PullRequestAuthors;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import dev.holdpoint.reconcile.pullrequest.MergeRules;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.reconcile.watch.ObservedForge;
import dev.holdpoint.review.text.PullRequestText;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Reads what {@link PullRequestFlow} decides on in one reconcile, and changes nothing. The performer works on the same objects. */
final class PullRequestObserver {
    /** A requester who may not ask at all gets no pull request. */
    private static final Set<String> NOT_A_REQUESTER = Set.of("requester-not-allowed", "requester-unanswered");

    final ChangeContext context;
    final ObservedForge forge;

    /** The pull request that shows the change. */
    final Optional<Forge.PullRequest> pull;

    /** The source of a linked pull request. */
    final Optional<Forge.PullRequest> linkedSource;

    final LazyFact<Optional<Forge.PullRequest>> inherited;
    final LazyFact<ChangeGroup> group;
    final LazyFact<CommentCommands.Given> commands;

    private final PullRequestDependencies parts;
    private final Revisions revisions;
    private final InfrastructureChange change;
    private final Optional<ChangeOrigin.PullRequest> source;
    private final long number;
    private final LazyFact<Optional<InfrastructureChange>> older;

    PullRequestObserver(PullRequestDependencies parts, Revisions revisions, ChangeContext loaded, ObservedForge forge) {
        this.parts = parts;
        this.revisions = revisions;

        this.forge = forge;
        this.change = loaded.change();
        this.source = ChangeOrigin.pullRequest(change);
        boolean onSource = PlanHeads.isOnSource(change);
        Optional<Long> known = onSource ? source.map(ChangeOrigin.PullRequest::number) : Revisions.number(change);
        this.number = known.orElse(0L);
        Optional<Forge.PullRequest> found = known.flatMap(this::read);
        this.context = withMerge(loaded, found);
        this.pull = found.filter(this::keptItsNumber);
        this.linkedSource = source.filter(any -> !onSource && known.isPresent()).flatMap(it -> read(it.number()));
        this.older = new LazyFact<>(() -> revisions.toContinue(change).filter(it -> !staysWith(it)));
        this.inherited = new LazyFact<>(() -> older.get()
                .flatMap(Revisions::number)
                .flatMap(forge::get)
                .filter(it -> it.state() == PullRequestState.Open));
        this.group = new LazyFact<>(() -> ChangeGroup.of(change, parts.changes()));
        this.commands = new LazyFact<>(() ->
                new CommentCommands.Given(discussion(), readCommands(), List.of(change), List.of(context.stack())));
    }

    /** A command that a retry of an earlier revision has taken up has no reply, and must not get one now. */
    private List<CommentCommand> readCommands() {
        List<CommentCommand> all = CommentCommands.read(discussion());
        long taken = all.isEmpty() || change.getSpec().supersedes == null
                ? 0
                : parts.sources()
                        .last(context, number)
                        .flatMap(ChangeOrigin::pullRequest)
                        .flatMap(ChangeOrigin.PullRequest::command)
                        .orElse(0L);
        return all.stream().filter(command -> command.id() > taken).toList();
    }

    /** The forge can report a merge before the next poll of Git does. */
    private static ChangeContext withMerge(ChangeContext context, Optional<Forge.PullRequest> pull) {
        Repository repository = context.repository();
        if (!repository.isPolled()
                || pull.flatMap(Forge.PullRequest::mergeCommit)
                        .filter(merge -> !repository.contains(context.baseHead(), merge))
                        .isEmpty()) {
            return context;
        }
        repository.refresh();
        return context.refetched();
    }

    /** A forge that was restored from a backup gives the numbers of lost pull requests to new ones. */
    private boolean keptItsNumber(Forge.PullRequest found) {
        return !context.predatesGap()
                || PlanHeads.isOnSource(change)
                || (found.own()
                        && found.head()
                                .equals(Objects.requireNonNullElse(
                                        change.getStatus().pullRequest.branch, found.head())));
    }

    /** Watches first, so that no update between the two calls is lost. */
    private Optional<Forge.PullRequest> read(long which) {
        parts.poller().watch(change, forge.source(), which);
        Optional<Long> comment =
                Optional.ofNullable(change.getStatus().pullRequest).map(it -> it.comment);
        if (which != number || comment.isEmpty() || ChangeGroup.isMember(change) || ParentChanges.isSplit(change)) {
            return forge.get(which);
        }
        Supplier<Optional<Forge.PullRequest>> found = Concurrently.start(() -> forge.get(which));
        Concurrently.prefetch(List.of(() -> forge.comment(which, comment, new PullRequestText(change).marker())));
        return found.get();
    }

    /** Whether the change has reached another phase since this reconcile read it. */
    boolean hasMovedOn() {
        return parts.changes()
                .find(change.getMetadata().getNamespace(), change.getMetadata().getName())
                .filter(now -> ChangeGroup.phase(now) != ChangeGroup.phase(change))
                .isPresent();
    }

    Discussion discussion() {
        return new Discussion(context, forge, pull.orElseThrow());
    }

    PullRequestSnapshot snapshot() {
        return new PullRequestSnapshot(
                new PullRequestSnapshot.Change(
                        Phases.stage(change.getStatus().phase),
                        Withdrawals.of(change),
                        change.getSpec().appliesInPart(),
                        context.settings().observes(),
                        isUninvited(change, () -> older.get().isPresent()),
                        pull.filter(it -> MergeRules.isUpdateDue(context, it)).isPresent(),
                        change.getSpec().stillDraft(),
                        mark(),
                        ChangeGroup.isFollowUp(change)),
                kind(),
                Revisions.number(change).isPresent(),
                view(number, pull),
                base(),
                new PullRequestSnapshot.Others(
                        new LazyFact<>(this::predecessor),
                        new LazyFact<>(this::revision),
                        new LazyFact<>(this::hasNewer)),
                new LazyFact<>(() -> !PlanHeads.isOnSource(change)
                        || GroupDisplay.isPlanned(group.get().changes())),
                new LazyFact<>(() -> commands.get().view(pull.orElseThrow().headCommit())));
    }

    private static boolean isMarkedAsDraft(InfrastructureChange change) {
        return change.getStatus().pullRequest != null && Boolean.TRUE.equals(change.getStatus().pullRequest.draft);
    }

    private DraftMark mark() {
        if (isMarkedAsDraft(change)) {
            return DraftMark.HOLDPOINT;
        }
        return pull.filter(Forge.PullRequest::draft).isPresent() ? DraftMark.PERSON : DraftMark.NOBODY;
    }

    /** Whether the draft mark of a pull request that was just opened or inherited is Holdpoint's. */
    boolean ownsDraftMark() {
        return inherited.get().isPresent()
                ? isMarkedAsDraft(older.get().orElseThrow())
                : change.getSpec().draft != null;
    }

    static PullState state(ChangeContext context, Optional<Forge.PullRequest> pull) {
        return pull.map(it -> switch (it.state()) {
                    case Open ->
                        context.baseRef().equals(RefNames.HEADS + it.base()) ? PullState.OPEN : PullState.RETARGETED;
                    case Merged -> PullState.MERGED;
                    case Closed, Detached -> PullState.CLOSED;
                })
                .orElse(PullState.ABSENT);
    }

    /**
     * Whether the change was refused because its requester may not ask at all, or not for a new draft or change.
     *
     * @param inherits whether its predecessor has a pull request for it; {@code spec.supersedes} alone can name anything
     */
    static boolean isUninvited(InfrastructureChange change, BooleanSupplier inherits) {
        ChangeStatus status = change.getStatus();
        return ChangeGroup.phase(change) == Phase.Refused
                && status.findings != null
                && status.findings.stream()
                        .anyMatch(it -> NOT_A_REQUESTER.contains(it.rule)
                                || ((DraftChecks.RULES.contains(it.rule) || OpenChangeLimit.RULE.equals(it.rule))
                                        && !inherits.getAsBoolean()));
    }

    private PullRequestKind kind() {
        if (ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest origin) {
            return PlanHeads.isOnSource(change)
                    ? new PullRequestKind.Source(origin.isGrouped(), parent())
                    : new PullRequestKind.Linked(
                            view(origin.number(), linkedSource),
                            new LazyFact<>(() ->
                                    linkedSource.orElseThrow().headCommit().equals(origin.commit())
                                            && context.pullRequestCommits()
                                                    .pending(origin.commit())
                                                    .filter(Set::isEmpty)
                                                    .isPresent()));
        }
        if (ParentChanges.isSplit(change)) {
            return new PullRequestKind.Split(
                    new LazyFact<>(
                            () -> new ChangeSplitter(parts).members(context).hasStarted()),
                    new LazyFact<>(this::memberWithdrawals),
                    new LazyFact<>(this::movedRef));
        }
        return ChangeOrigin.of(change) instanceof ChangeOrigin.Unapplied
                ? new PullRequestKind.Unapplied()
                : new PullRequestKind.Proposed(
                        FailedChanges.canContinue(change),
                        PullRequestAuthors.arePlanned(context.settings().stack().getSpec()));
    }

    private Parent parent() {
        return ParentChanges.of(change)
                .map(parent -> parts.changes()
                        .find(parent.namespace, parent.name)
                        .filter(it -> it.getMetadata().getUid().equals(parent.uid)
                                && Withdrawals.of(it).isEmpty()
                                && !Phases.stage(ChangeGroup.phase(it)).isEnd())
                        .map(any -> Parent.OPEN)
                        .orElse(Parent.ENDED))
                .orElse(Parent.NONE);
    }

    private List<WithdrawalReason> memberWithdrawals() {
        return parts.sources().last(context, number).filter(last -> ChangeSplitter.isMember(context, last)).stream()
                .flatMap(last -> ChangeGroup.of(last, parts.changes()).changes().stream())
                .flatMap(member -> Withdrawals.of(member).stream())
                .toList();
    }

    private Optional<String> movedRef() {
        String commit = change.getStatus().branch.changeCommit;
        return Optional.of(context.changeRefName())
                .filter(ref -> context.refs()
                        .at(ref)
                        .filter(head -> head.equals(commit)
                                || context.pullRequestCommits().source(head).equals(commit))
                        .isEmpty());
    }

    private PullRequestSnapshot.Pull view(long which, Optional<Forge.PullRequest> found) {
        return new PullRequestSnapshot.Pull(
                which,
                state(context, found),
                found.flatMap(Forge.PullRequest::mergeCommit),
                new LazyFact<>(() -> hasEdits(found.orElseThrow().headCommit())),
                new LazyFact<>(() -> context.repository()
                        .contains(context.baseHead(), found.orElseThrow().headCommit())));
    }

    private boolean hasEdits(String head) {
        PlanHeads heads = new PlanHeads(context, parts.changes());
        if (!PlanHeads.isOnSource(change)) {
            return heads.hasEdits(head);
        }
        ChangeOrigin.PullRequest origin = source.orElseThrow();
        return head.equals(origin.commit())
                || (context.repository().holding(context.refs(), origin.ref(), head) instanceof UntrustedRef.Here
                        && heads.hasEdits(head));
    }

    private PullRequestSnapshot.Base base() {
        ChangeStatus status = change.getStatus();
        Optional<String> recorded = Optional.ofNullable(status.outcome).map(outcome -> outcome.merged);
        return new PullRequestSnapshot.Base(
                context.settings().repository().getSpec().baseBranch,
                UnappliedCommits.areTracked(context.settings().stack().getSpec()),
                new LazyFact<>(() -> recorded.or(() -> OnBase.since(context, status.branch.changeCommit))),
                recorded.isPresent(),
                new LazyFact<>(() -> OnBase.needsNoMerge(context, status.branch.changeCommit)),
                new LazyFact<>(() -> Optional.of(ChangeIds.of(change).folder())
                        .filter(folder -> context.repository()
                                .file(context.baseHead(), folder + "REVIEW.md")
                                .isPresent())));
    }

    private Predecessor predecessor() {
        Retries retries = retriesOfPredecessor();
        if (!retries.standing().isEmpty()) {
            return Predecessor.RETRIED;
        }
        if (!retries.changes().isEmpty()
                || older.get().filter(it -> !Revisions.handsOver(it)).isPresent()) {
            return Predecessor.ENDING;
        }
        return inherited.get().isPresent() ? Predecessor.ENDED : Predecessor.NONE;
    }

    private Revision revision() {
        if (revisions.continuesElsewhere(change) && !staysWith(change)) {
            return Revision.ELSEWHERE;
        }
        return revisions
                .heir(change)
                .filter(heir -> Revisions.number(heir).isPresent() || !staysWith(change))
                .map(heir -> Revisions.number(heir).isPresent()
                        ? Revision.TOOK_OVER
                        : PullRequestRole.isQueued(heir) ? Revision.QUEUED : Revision.STARTING)
                .orElse(Revision.NONE);
    }

    Retries retriesOfPredecessor() {
        return older.get().map(this::retries).orElse(Retries.NONE);
    }

    private Retries retries(InfrastructureChange of) {
        return Revisions.number(of)
                .filter(any -> Revisions.isUnfinished(of))
                .map(it -> Retries.among(parts.sources().all(context, it)))
                .orElse(Retries.NONE);
    }

    /** No revision takes or closes a pull request whose retry is being applied, or to which a person has pushed a fix. */
    private boolean staysWith(InfrastructureChange which) {
        return Revisions.isUnfinished(which)
                && (retries(which).areApplied()
                        || Optional.ofNullable(which.getStatus().pullRequest.branch)
                                .filter(name -> new PullRequestBranch(context, name, parts.operator()).hasOthersEdits())
                                .isPresent());
    }

    private boolean hasNewer() {
        if (source.isEmpty()) {
            return parts.sources()
                    .last(context, number)
                    .filter(last ->
                            ParentChanges.isSplit(change) ? !Withdrawals.isRevised(last) : Retries.isRetry(last))
                    .isPresent();
        }
        return parts.sources()
                .last(context, source.get().number())
                .filter(last -> ChangeGroup.isMember(change)
                        ? ChangeOrigin.pullRequest(last).orElseThrow().sequence()
                                != source.get().sequence()
                        : !last.getMetadata().getUid().equals(context.uid()))
                .isPresent();
    }
}
