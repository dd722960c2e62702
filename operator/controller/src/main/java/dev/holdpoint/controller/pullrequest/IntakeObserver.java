package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.controller.pullrequest.CommentCommands.Discussion;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.pullrequest.IntakeFlow;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot.Edits;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot.Origin;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot.Unapplied;
import dev.holdpoint.core.flow.pullrequest.PullState;
import dev.holdpoint.ports.Concurrently;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.git.UntrustedRef;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads what {@link IntakeFlow} decides on for one pull request, and changes nothing. The performer works on the same objects. */
final class IntakeObserver {
    final PullRequestDependencies parts;
    final Discussion discussion;
    final LazyFact<IntakeSubject> subject = new LazyFact<>(this::readSubject);

    /** Empty if the edits cannot be listed. */
    final LazyFact<Optional<EditedStacks>> edited = new LazyFact<>(this::readEdited);

    final LazyFact<CommentCommands.Given> commands = new LazyFact<>(this::readCommands);

    /** Empty if there is nothing to plan. */
    final LazyFact<Optional<PullRequestPlanner>> planner = new LazyFact<>(this::readPlanner);

    final LazyFact<Optional<TakenBackEdits>> takenBack = new LazyFact<>(() -> TakenBackEdits.of(subject.get()));

    final LazyFact<SettingsPullRequest> settings;

    private final ChangeContext context;
    private final Origin origin;
    private final Optional<InfrastructureChange> failed;
    private final LazyFact<UntrustedRef> head;
    private final LazyFact<List<CommentCommand>> written;

    private IntakeObserver(
            PullRequestDependencies parts,
            Discussion discussion,
            Origin origin,
            Optional<InfrastructureChange> failed) {
        this.parts = parts;
        this.discussion = discussion;
        this.context = discussion.context();
        this.origin = origin;
        this.failed = failed;
        this.settings = new LazyFact<>(() -> new SettingsPullRequest(discussion));
        this.head = new LazyFact<>(() -> fetch(discussion));
        this.written = new LazyFact<>(() -> CommentCommands.read(discussion));
    }

    /**
     * Observes any pull request of a repository.
     *
     * @param discussion with the context of any of its stacks, and a forge that caches its reads
     * @param planning whether any stack plans pull requests
     */
    static IntakeObserver of(PullRequestDependencies parts, Discussion discussion, boolean planning) {
        Forge.PullRequest pull = discussion.pull();
        Optional<InfrastructureChange> failed = planning && pull.own() && pull.state() == PullRequestState.Open
                ? FailedChanges.of(pull, parts.changes())
                : Optional.empty();
        Origin origin = failed.isPresent() ? new Origin.Retry() : origin(parts, discussion, planning);
        if (origin instanceof Origin.Author
                && PullRequestObserver.state(discussion.context(), Optional.of(pull)) == PullState.OPEN) {
            Concurrently.prefetch(
                    List.of(() -> fetch(discussion), () -> discussion.forge().comments(pull.number())));
        }
        return new IntakeObserver(parts, discussion, origin, failed);
    }

    /** Observes the pull request of the context's change, which is split. */
    static IntakeObserver ofSplit(PullRequestDependencies parts, Discussion discussion) {
        LazyFact<Boolean> wanted = new LazyFact<>(() -> parts.changes()
                .byUid(discussion.context().uid())
                .filter(it -> Withdrawals.of(it).isEmpty())
                .isPresent());
        return new IntakeObserver(parts, discussion, new Origin.Split(wanted), Optional.empty());
    }

    private static Origin origin(PullRequestDependencies parts, Discussion discussion, boolean planning) {
        Forge.PullRequest pull = discussion.pull();
        if (RefNames.isOwn(pull.head())) {
            return new Origin.Change();
        }
        if (discussion.context().settings().repository().getSpec().settingsPath != null) {
            if (pull.own() && RefNames.isSettingsBranch(pull.head())) {
                return new Origin.SettingsDraft();
            }
            if ((!planning || pull.own())
                    && pull.state() == PullRequestState.Open
                    && fetch(discussion) instanceof UntrustedRef.Here
                    && editsSettings(discussion)) {
                return new Origin.Author();
            }
        }
        return planning && !pull.own()
                ? new Origin.Author()
                : new Origin.Unplanned(
                        pull.own(),
                        new LazyFact<>(() -> fetch(discussion) instanceof UntrustedRef.Here
                                ? unapplied(parts, discussion.context(), pull.headCommit())
                                : Unapplied.ENFORCED));
    }

    private static boolean editsSettings(Discussion discussion) {
        return discussion
                .context()
                .pullRequestCommits()
                .pending(discussion.pull().headCommit())
                .filter(paths -> SettingsPullRequest.isAmong(discussion.context(), paths))
                .isPresent();
    }

    static Unapplied unapplied(PullRequestDependencies parts, ChangeContext context, String commit) {
        return parts.stacks()
                .unapplied(context, parts.ports().stateStore(), parts.changes(), commit)
                .map(names -> names.isEmpty()
                        ? Unapplied.NONE
                        : AffectedStacks.everObserved(context, names) ? Unapplied.OBSERVED : Unapplied.ENFORCED)
                .orElse(Unapplied.ENFORCED);
    }

    private static UntrustedRef fetch(Discussion discussion) {
        ChangeContext context = discussion.context();
        Forge.PullRequest pull = discussion.pull();
        UntrustedRef found = context.repository()
                .holding(context.refs(), discussion.forge().headRef(pull.number()), pull.headCommit());
        if (found instanceof UntrustedRef.Missing(var why)) {
            throw new Unavailable(why);
        }
        return found;
    }

    IntakeSnapshot snapshot() {
        return new IntakeSnapshot(
                PullRequestObserver.state(context, Optional.of(discussion.pull())),
                origin,
                isSplit()
                        ? context.change().getSpec().stillDraft()
                        : discussion.pull().draft(),
                new LazyFact<>(this::edits),
                new LazyFact<>(() -> subject.get().latest()),
                new LazyFact<>(() -> commands.get().view(subject.get().source())));
    }

    private boolean isSplit() {
        return origin instanceof Origin.Split;
    }

    private IntakeSubject readSubject() {
        List<InfrastructureChange> all =
                parts.sources().all(context, discussion.pull().number());
        Optional<ChangeGroup> last = all.reversed().stream().findFirst().map(it -> ChangeGroup.of(it, parts.changes()));
        return new IntakeSubject(parts, discussion, source(), all, last, failed, isSplit());
    }

    private String source() {
        if (isSplit()) {
            return context.change().getStatus().branch.changeCommit;
        }
        return head.get() instanceof UntrustedRef.Here(var commit)
                ? context.pullRequestCommits().source(commit)
                : discussion.pull().headCommit();
    }

    private Optional<EditedStacks> readEdited() {
        return context.pullRequestCommits()
                .pending(subject.get().source())
                .map(paths -> EditedStacks.of(subject.get(), paths));
    }

    private Optional<PullRequestPlanner> readPlanner() {
        IntakeSubject it = subject.get();
        ChangeSplitter splitter = new ChangeSplitter(parts);
        return (isSplit()
                        ? splitter.select(
                                context,
                                it.source(),
                                it.group(),
                                !splitter.members(context).hasStarted())
                        : edited.get().flatMap(EditedStacks::selection))
                .map(selection ->
                        new PullRequestPlanner(parts, it, selection, written.get(), new LazyFact<>(it::editors)));
    }

    private Edits edits() {
        if (!isSplit() && head.get() instanceof UntrustedRef.TooMuch(var why)) {
            return new Edits.Unreadable(
                    why + ". Remove the large file from the branch's whole history, and push the branch again.");
        }
        if (!isSplit() && edited.get().isPresent()) {
            if (takenBack.get().isPresent()) {
                return new Edits.TakenBack();
            }
            if (origin instanceof Origin.SettingsDraft || editsSettings(discussion)) {
                return settings.get().view();
            }
            if (edited.get().orElseThrow().roots().removesRoot()) {
                return new Edits.RemovedRoot();
            }
        }
        if (planner.get().isPresent()) {
            return planner.get().orElseThrow().view();
        }
        if (isSplit()) {
            return new Edits.NoStack(true, false);
        }
        String source = subject.get().source();
        if (edited.get().isEmpty()) {
            String base = discussion.pull().base();
            return new Edits.Unreadable(
                    context.repository().mergeBases(source, context.baseHead()).size() > 1
                            ? "The branch has several merge bases, which give different edits. Merge " + base
                                    + " into it."
                            : "The branch shares no history with " + base
                                    + ", or edits too many files. Start it from that branch again.");
        }
        EditedStacks stacks = edited.get().orElseThrow();
        if (stacks.next().isPresent()) {
            return new Edits.OtherStack(stacks.next().get());
        }
        PullRequestCommits commits = context.pullRequestCommits();
        return stacks.roots().needStacks() && written.get().stream().noneMatch(this::declinesStack)
                ? new Edits.NewRoot()
                : new Edits.NoStack(
                        commits.hasChangeCommit(source),
                        !commits.previewFiles(discussion.pull().headCommit()).isEmpty());
    }

    /** With no stack to plan, a withdrawal means that the new root module gets no stack. */
    private boolean declinesStack(CommentCommand command) {
        EditedStacks stacks = edited.get().orElseThrow();
        return stacks.roots().needStacks()
                && stacks.next().isEmpty()
                && command.request() instanceof CommentCommand.Withdraw
                && discussion.mayCommand(command.author(), stack());
    }

    private List<InfrastructureChange> current() {
        return subject.get()
                .group()
                .map(ChangeGroup::changes)
                .orElse(failed.stream().toList());
    }

    private String stack() {
        return edited.get()
                .flatMap(EditedStacks::next)
                .or(() -> current().stream().findFirst().map(ChangeGroup::stack))
                .orElse(context.stack());
    }

    private CommentCommands.Given readCommands() {
        if (isSplit()) {
            return new CommentCommands.Given(
                    discussion,
                    written.get(),
                    Stream.concat(current().stream(), Stream.of(context.change()))
                            .toList(),
                    subject.get().group().map(ChangeGroup::stacks).orElse(List.of(context.stack())));
        }
        return new CommentCommands.Given(
                discussion,
                written.get().stream()
                        .filter(command -> !declinesStack(command))
                        .toList(),
                current(),
                edited.get()
                        .flatMap(EditedStacks::selection)
                        .map(StackSelection::group)
                        .filter(group -> !group.isEmpty())
                        .orElse(List.of(stack())));
    }
}
