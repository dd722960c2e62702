package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.controller.pullrequest.CommentCommands.Discussion;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Forge.CommitStatus.State;
import dev.holdpoint.ports.PlanScopes;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.UntrustedRef;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.PullRequestAuthors;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import dev.holdpoint.review.text.PullRequestNotices.Problem;
import dev.holdpoint.settings.RecordedStack;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides what one ordinary pull request needs: a new change, an approver's permission, or a green status. */
final class PullRequestIntake {
    private static final int MAX_BRANCH = 255;
    private static final String OWN = "holdpoint/";
    private static final String NO_STACK = "No stack is affected";

    private static final Pattern DESCRIPTION = Pattern.compile("<!-- holdpoint:change +([-0-9a-f]{36}) -->");

    private final PullRequestDependencies parts;
    private final AffectedStacks stacks;

    PullRequestIntake(PullRequestDependencies parts) {
        this.parts = parts;
        this.stacks = new AffectedStacks(parts.ports().settings());
    }

    /**
     * @param context of any stack of the repository
     * @param planning whether any stack plans pull requests. If none does, one that affects no stack still gets its green status.
     */
    void examine(ChangeContext context, Forge forge, Forge.PullRequest pull, boolean planning) {
        Optional<InfrastructureChange> failed =
                planning && pull.own() && pull.state() == PullRequestState.Open ? failedChange(pull) : Optional.empty();
        boolean ordinary = !pull.own() && !pull.head().startsWith(OWN);
        if (pull.state() != PullRequestState.Open
                || !context.baseRef().equals("refs/heads/" + pull.base())
                || (pull.head().startsWith(OWN) && failed.isEmpty())) {
            return;
        }
        if (!planning || !(ordinary || failed.isPresent())) {
            if (context.repository().holding(context.refs(), forge.headRef(pull.number()), pull.headCommit())
                    instanceof UntrustedRef.Missing(var why)) {
                throw new Unavailable(why);
            }
            if (context.repository().contains(pull.headCommit(), pull.headCommit())) {
                stacks.unapplied(context, parts.ports().stateStore(), parts.changes(), pull.headCommit())
                        .flatMap(names -> unplanned(context, pull, names))
                        .ifPresent(status -> parts.display().status(context, forge, pull, pull.headCommit(), status));
            }
            return;
        }
        Discussion discussion = new Discussion(context, forge, pull);
        Optional<ChangeGroup> last =
                parts.sources().last(context, pull.number()).map(change -> ChangeGroup.of(change, parts.changes()));
        switch (context.repository().holding(context.refs(), forge.headRef(pull.number()), pull.headCommit())) {
            case UntrustedRef.Missing(var why) -> throw new Unavailable(why);
            case UntrustedRef.TooMuch(var why) ->
                new IntakeSubject(parts, discussion, pull.headCommit(), last, failed, false)
                        .notPlanned(
                                why
                                        + ". Remove the large file from the branch's whole history, and push the branch again.");
            case UntrustedRef.Here(var head) ->
                examine(new IntakeSubject(
                        parts, discussion, context.pullRequestCommits().source(head), last, failed, false));
        }
    }

    /** A merge queue waits for the required status on commits of its own, which are on no pull request. */
    void examineQueued(ChangeContext context, Forge forge, String ref, String commit) {
        if (context.repository().holding(context.refs(), ref, commit) instanceof UntrustedRef.Here) {
            boolean clear = affectsNoStack(context, commit);
            parts.display()
                    .queuedStatus(
                            context,
                            forge,
                            commit,
                            new Forge.CommitStatus(
                                    clear ? State.SUCCESS : State.FAILURE,
                                    clear ? "Nothing is left to apply" : "Has edits of a stack that are not applied",
                                    forge.fileUrl(commit, "")));
        }
    }

    /** The status of a pull request that edits these stacks and is not planned. It needs none, unless an earlier one may be green. */
    private Optional<Forge.CommitStatus> unplanned(ChangeContext context, Forge.PullRequest pull, List<String> names) {
        if (names.isEmpty()) {
            return Optional.of(new Forge.CommitStatus(State.SUCCESS, NO_STACK, pull.url()));
        }
        String why = "Not planned: "
                + (pull.own()
                        ? "Holdpoint's own account opened this pull request"
                        : "no stack has the trigger PullRequest");
        // The display turns it green while these stacks only observe.
        return Optional.of(new Forge.CommitStatus(State.PENDING, why, pull.url()))
                .filter(any -> AffectedStacks.everObserved(context, names));
    }

    private boolean affectsNoStack(ChangeContext context, String commit) {
        return stacks.unapplied(context, parts.ports().stateStore(), parts.changes(), commit)
                .equals(Optional.of(List.of()));
    }

    /** The pull request of a failed change stays open, and continues as an ordinary one. Its description names the last revision. */
    Optional<InfrastructureChange> failedChange(Forge.PullRequest pull) {
        String[] name = pull.head()
                .replaceFirst("^" + OWN + "(_pr/)?", "")
                .replaceFirst("_.*", "")
                .split("/", -1);
        Optional<InfrastructureChange> first = name.length == 2 && pull.head().startsWith(OWN)
                ? parts.changes().find(name[0], name[1])
                : Optional.empty();
        return first.filter(change -> Revisions.number(change).equals(Optional.of(pull.number()))
                        && ChangeGroup.phase(change) != Phase.Superseded
                        && change.getStatus().pullRequest.state != PullRequestState.Detached)
                .or(() -> Optional.of(DESCRIPTION.matcher(pull.body()))
                        .filter(Matcher::lookingAt)
                        .flatMap(marker -> parts.changes().byUid(marker.group(1))))
                .filter(change -> change.getStatus() != null && FailedChanges.canContinue(change))
                .filter(change -> change.getStatus().pullRequest != null
                        && Objects.equals(change.getStatus().pullRequest.number, pull.number()));
    }

    private void examine(IntakeSubject subject) {
        ChangeContext context = subject.context();
        String baseHead = context.baseHead();
        Optional<SortedSet<String>> edited = context.pullRequestCommits().pending(subject.source());
        if (edited.isEmpty()) {
            subject.notPlanned(
                    context.repository().mergeBases(subject.source(), baseHead).size() > 1
                            ? "The branch has several merge bases, which give different edits. Merge "
                                    + subject.pull().base() + " into it."
                            : "The branch shares no history with "
                                    + subject.pull().base()
                                    + ", or edits too many files. Start it from that branch again.");
            return;
        }
        List<AffectedStacks.Affected> affected = stacks.of(context, baseHead, subject.source(), edited.get());
        Optional<AffectedStacks.Affected> next =
                retried(subject, affected).or(() -> affected.stream().findFirst());
        Optional<StackSelection> selection = together(subject, affected)
                .or(() -> next.filter(
                                it -> PullRequestAuthors.arePlanned(it.stack().spec()))
                        .map(StackSelection::alone));
        List<InfrastructureChange> current = subject.group()
                .map(ChangeGroup::changes)
                .orElse(subject.failed().stream().toList());
        String stack = next.map(it -> it.stack().name())
                .or(() -> current.stream().findFirst().map(ChangeGroup::stack))
                .orElse(context.stack());
        List<CommentCommand> commands = new ArrayList<>(CommentCommands.read(subject.discussion()));
        NewRootModules roots = new NewRootModules(subject, baseHead, edited.get(), affected);
        roots.comment();
        // With no stack to plan, a withdrawal means that the new root module gets no stack.
        boolean unmanaged = roots.needStacks()
                && next.isEmpty()
                && commands.removeIf(command -> command.request() instanceof CommentCommand.Withdraw
                        && subject.discussion().mayCommand(command.author(), stack));
        Optional<CommentCommand> plan = parts.commands()
                .carryOut(
                        subject.discussion(),
                        commands,
                        current,
                        selection
                                .map(StackSelection::group)
                                .filter(group -> !group.isEmpty())
                                .orElse(List.of(stack)));
        if (subject.isBeingApplied()) {
            if (subject.last()
                    .filter(last -> ChangeGroup.isMember(last)
                            && !last.getSpec().source.pullRequest.commit.equals(subject.source()))
                    .isPresent()) {
                // The stacks that have not started can no longer be applied, and the merge must not wait for them.
                subject.withdraw(SourcePullRequests.NEW_COMMIT);
            }
            // Examined again when that change has finished.
            return;
        }
        if (selection.isPresent()) {
            new PullRequestPlanner(parts, subject, selection.get(), commands)
                    .plan(plan, () -> mayPushTo(subject.pull().head()));
            return;
        }
        plan.ifPresent(command -> parts.commands().reject(subject.discussion(), command, Problem.NO_STACK));
        subject.withdraw(SourcePullRequests.NO_EDITS);
        if (next.isPresent()) {
            subject.status(State.PENDING, "Edits the stack " + stack + ", which does not plan pull requests");
        } else if (roots.needStacks() && !unmanaged) {
            subject.status(State.PENDING, "Adds a root module that has no stack; see Holdpoint's comment");
        } else {
            allowMerge(subject);
        }
    }

    /**
     * A group has no linked pull request, so a fork's stacks are planned one after another. Stacks that observe need no push, and are
     * planned together once no other stack is left.
     */
    private Optional<StackSelection> together(IntakeSubject subject, List<AffectedStacks.Affected> affected) {
        Function<Boolean, Optional<StackSelection>> select = observes -> StackSelection.together(
                        affected,
                        subject.group(),
                        name -> stacks.installed(subject.context(), name),
                        stack -> PullRequestAuthors.arePlanned(stack) && stack.observes() == observes)
                .filter(selection -> subject.failed().isEmpty());
        return select.apply(false)
                .filter(selection -> mayPushTo(subject.pull().head()))
                .or(() -> affected.stream().allMatch(it -> it.stack().spec().observes())
                        ? select.apply(true)
                        : Optional.empty());
    }

    private static Optional<RecordedStack> recorded(IntakeSubject subject, String name) {
        return RecordedStack.besides("", subject.context().history().proven()).stream()
                .filter(it -> it.name().equals(name))
                .findFirst();
    }

    /** Until the edits of a failed change are applied, its stack comes first, even if they edit no input. */
    private static Optional<AffectedStacks.Affected> retried(
            IntakeSubject subject, List<AffectedStacks.Affected> affected) {
        return subject.failed()
                .filter(failed ->
                        subject.last().filter(PlanScopes::isAppliedInFull).isEmpty())
                .map(ChangeGroup::stack)
                .flatMap(name -> affected.stream()
                        .filter(it -> it.stack().name().equals(name))
                        .findFirst()
                        .or(() -> recorded(subject, name).map(AffectedStacks.Affected::new)));
    }

    /** Plan commits never go to a branch that Holdpoint itself reads. */
    private boolean mayPushTo(String branch) {
        String ref = "refs/heads/" + branch;
        return !branch.isEmpty()
                && branch.length() <= MAX_BRANCH
                && !ref.equals(LedgerFolder.BRANCH)
                && !ref.startsWith(Repository.MODULES)
                && parts.client().resources(ChangeRepository.class).list().getItems().stream()
                        .noneMatch(repository -> repository.getSpec().baseBranch.equals(branch));
    }

    /** With no stack left to plan, the required status must not block an ordinary merge. Preview files must not be merged. */
    private void allowMerge(IntakeSubject subject) {
        PullRequestCommits commits = subject.context().pullRequestCommits();
        if (commits.hasChangeCommit(subject.source())) {
            subject.status(State.FAILURE, "Has a commit of a Holdpoint change; squash or close this branch");
        } else if (commits.previewFiles(subject.pull().headCommit()).isEmpty()) {
            subject.status(State.SUCCESS, subject.last().isPresent() ? "Nothing is left to apply" : NO_STACK);
        } else {
            subject.status(State.FAILURE, "Delete the folder .holdpoint from this branch");
        }
    }
}
