package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.controller.pullrequest.CommentCommands.Discussion;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Forge.CommitStatus.State;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.UntrustedRef;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.PullRequestAuthors;
import dev.holdpoint.review.text.PullRequestNotices;
import dev.holdpoint.review.text.PullRequestNotices.Problem;
import dev.holdpoint.settings.RecordedStack;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Decides what one ordinary pull request needs: a new change, an approver's permission, or a green status. */
final class PullRequestIntake {
    private static final int MAX_PATHS = 1000;
    private static final int MAX_PATH = 1024;
    private static final int MAX_PUSHERS = 100;
    private static final int MAX_BRANCH = 255;
    private static final String OWN = "holdpoint/";

    private final PullRequestDependencies parts;
    private final AffectedStacks stacks;

    PullRequestIntake(PullRequestDependencies parts) {
        this.parts = parts;
        this.stacks = new AffectedStacks(parts.ports().settings());
    }

    /**
     * One pull request at one moment.
     *
     * @param source the head without Holdpoint's preview commits
     * @param last its newest change
     * @param failed the change that opened it, if it is Holdpoint's own
     */
    private record Subject(
            Discussion discussion,
            String source,
            Optional<InfrastructureChange> last,
            Optional<InfrastructureChange> failed) {
        ChangeContext context() {
            return discussion.context();
        }

        Forge.PullRequest pull() {
            return discussion.pull();
        }
    }

    /** @param context of any stack of the repository */
    void examine(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        Optional<InfrastructureChange> failed = pull.own() ? failedChange(pull) : Optional.empty();
        boolean ordinary = !pull.own() && !pull.head().startsWith(OWN);
        if (pull.state() != PullRequestState.Open
                || !context.baseRef().equals("refs/heads/" + pull.base())
                || !(ordinary || failed.isPresent())) {
            return;
        }
        Discussion discussion = new Discussion(context, forge, pull);
        Optional<InfrastructureChange> last = parts.sources().last(context, pull.number());
        switch (context.repository().holding(context.refs(), forge.headRef(pull.number()), pull.headCommit())) {
            case UntrustedRef.Missing(var why) -> throw new Unavailable(why);
            case UntrustedRef.TooMuch(var why) ->
                notPlanned(
                        new Subject(discussion, pull.headCommit(), last, failed),
                        why + ". Remove the large file from the branch's whole history, and push the branch again.");
            case UntrustedRef.Here(var head) ->
                examine(new Subject(
                        discussion, new PullRequestCommits(context.repository()).source(head), last, failed));
        }
    }

    /** The pull request of a failed change stays open, and continues as an ordinary one. */
    Optional<InfrastructureChange> failedChange(Forge.PullRequest pull) {
        String[] name = pull.head().split("/", -1);
        return name.length != 3 || !pull.head().startsWith(OWN)
                ? Optional.empty()
                : parts.changes()
                        .find(name[1], name[2])
                        .filter(change -> change.getStatus() != null && FailedChanges.canContinue(change))
                        .filter(change -> change.getStatus().pullRequest != null
                                && Objects.equals(change.getStatus().pullRequest.number, pull.number()));
    }

    private void examine(Subject subject) {
        ChangeContext context = subject.context();
        String baseHead = context.refs()
                .at(context.baseRef())
                .orElseThrow(() -> new Stalled("the repository has no branch " + context.baseRef() + "; create it"));
        Optional<SortedSet<String>> edited =
                new PullRequestCommits(context.repository()).pending(subject.source(), baseHead);
        if (edited.isEmpty()) {
            notPlanned(
                    subject,
                    "The branch shares no history with " + subject.pull().base()
                            + ", or edits too many files. Start it from that branch again.");
            return;
        }
        List<AffectedStacks.Affected> affected = stacks.of(context, baseHead, subject.source(), edited.get());
        Optional<AffectedStacks.Affected> next =
                retried(subject, affected).or(() -> affected.stream().findFirst());
        Optional<InfrastructureChange> current = subject.last().or(subject::failed);
        String stack = next.map(it -> it.stack().name())
                .or(() -> current.map(PullRequestIntake::stack))
                .orElse(context.stack());
        List<CommentCommand> commands = CommentCommands.read(subject.discussion());
        Optional<CommentCommand> plan = parts.commands().carryOut(subject.discussion(), commands, current, stack);
        if (subject.last().filter(PullRequestIntake::isBeingApplied).isPresent()) {
            // Examined again when that change has finished.
            return;
        }
        if (next.filter(it -> PullRequestAuthors.arePlanned(it.stack().spec())).isPresent()) {
            plan(subject, next.get(), commands, plan);
            return;
        }
        plan.ifPresent(command -> parts.commands().reject(subject.discussion(), command, Problem.NO_STACK));
        withdrawLast(subject, SourcePullRequests.NO_EDITS);
        if (next.isPresent()) {
            status(subject, State.PENDING, "Edits the stack " + stack + ", which does not plan pull requests");
        } else {
            allowMerge(subject, baseHead);
        }
    }

    /** Until the edits of a failed change are applied, its stack comes first, even if they edit no input. */
    private static Optional<AffectedStacks.Affected> retried(Subject subject, List<AffectedStacks.Affected> affected) {
        return subject.failed()
                .filter(failed -> subject.last()
                        .filter(last -> phase(last) == Phase.Applied)
                        .isEmpty())
                .map(PullRequestIntake::stack)
                .flatMap(name -> affected.stream()
                        .filter(it -> it.stack().name().equals(name))
                        .findFirst()
                        .or(() -> RecordedStack.besides(
                                        "", subject.context().history().proven())
                                .stream()
                                .filter(it -> it.name().equals(name))
                                .findFirst()
                                .map(it -> new AffectedStacks.Affected(it, List.of()))));
    }

    private void plan(
            Subject subject,
            AffectedStacks.Affected next,
            List<CommentCommand> commands,
            Optional<CommentCommand> asked) {
        Discussion discussion = subject.discussion();
        Optional<CommentCommand.Plan> command = asked.map(it -> (CommentCommand.Plan) it.request())
                .filter(it -> it.commit().map(subject.source()::equals).orElse(true));
        if (asked.isPresent() && command.isEmpty()) {
            parts.commands().reject(discussion, asked.get(), Problem.OTHER_COMMIT);
        }
        if (command.isEmpty()
                && subject.last().isEmpty()
                && (subject.pull().draft() || subject.failed().isPresent())) {
            if (subject.failed().isEmpty()) {
                status(subject, State.PENDING, "Planned when the draft is ready for review");
            }
            return;
        }
        SortedSet<Long> pushers = new TreeSet<>(discussion.forge().pushers(subject.pull()));
        String stack = next.stack().name();
        if (command.isEmpty()
                && subject.last()
                        .filter(last -> covers(last, subject.source(), stack, pushers))
                        .isPresent()) {
            return;
        }
        if (next.paths().size() > MAX_PATHS
                || pushers.size() > MAX_PUSHERS
                || next.paths().stream().anyMatch(path -> path.length() > MAX_PATH)) {
            notPlanned(
                    subject,
                    "A change has at most " + MAX_PATHS + " files, paths of " + MAX_PATH + " characters and "
                            + MAX_PUSHERS + " pushers. Split the pull request.");
            return;
        }
        PlanPermission permission = PlanPermission.of(discussion, next.stack(), subject.source(), pushers, commands);
        if (!permission.granted()) {
            asked.filter(it -> command.isPresent())
                    .ifPresent(it -> parts.commands().reject(discussion, it, Problem.NOT_ALLOWED));
            withdrawLast(subject, SourcePullRequests.NEW_COMMIT);
            parts.display()
                    .notice(
                            discussion.forge(),
                            subject.pull().number(),
                            PullRequestNotices.needsPermission(
                                    stack,
                                    subject.source(),
                                    subject.pull().head().isEmpty()));
            status(subject, State.PENDING, "Waiting for an approver to allow the plan");
            return;
        }
        PullRequestSource source = source(subject, next, commands);
        source.pushers = List.copyOf(pushers);
        source.allowedBy = permission.allowedBy().orElse(null);
        create(subject, stack, source, command);
    }

    private PullRequestSource source(Subject subject, AffectedStacks.Affected next, List<CommentCommand> commands) {
        PullRequestSource source = new PullRequestSource();
        source.number = subject.pull().number();
        source.ref = subject.discussion().forge().headRef(source.number);
        source.commit = subject.source();
        source.branch = mayPushTo(subject.pull().head()) ? subject.pull().head() : null;
        source.paths = next.paths();
        source.sequence = subject.last()
                .map(last -> last.getSpec().source.pullRequest.sequence + 1)
                .orElse(1);
        source.command =
                commands.stream().map(CommentCommand::id).max(Long::compare).orElse(null);
        return source;
    }

    private void create(
            Subject subject, String stack, PullRequestSource source, Optional<CommentCommand.Plan> command) {
        ChangeSpec spec = SourceChanges.spec(subject.discussion(), stack);
        spec.source.pullRequest = source;
        boolean byAgent = subject.failed().isPresent()
                || subject.context()
                        .settings()
                        .roster()
                        .agentOf(subject.discussion().account(subject.pull().author()))
                        .isPresent();
        spec.intent = SourceChanges.intent(!byAgent, command);
        spec.replace = command.map(CommentCommand.Plan::replace)
                .filter(addresses -> !addresses.isEmpty())
                .orElse(null);
        subject.failed()
                .map(InfrastructureChange::getSpec)
                .ifPresent(failed -> FailedChanges.carryOver(failed, spec, command));
        Optional<InfrastructureChange> open =
                subject.last().filter(last -> !Phases.stage(phase(last)).isEnd());
        // An apply pod that has started obeys a withdrawal, but not a successor.
        if (open.filter(last -> phase(last) == Phase.Approved || !stack(last).equals(stack))
                .isPresent()) {
            withdrawLast(subject, "the pull request is planned again");
        }
        spec.supersedes = open.filter(last -> stack(last).equals(stack))
                .map(last -> last.getMetadata().getName())
                .orElse(null);
        parts.sources().create(subject.context(), spec);
    }

    /** Whether the last change is for this very state of the pull request. A reopened one is planned again. */
    private static boolean covers(InfrastructureChange last, String commit, String stack, Set<Long> pushers) {
        PullRequestSource source = last.getSpec().source.pullRequest;
        return source.commit.equals(commit)
                && stack(last).equals(stack)
                && Objects.requireNonNullElse(source.pushers, List.<Long>of()).containsAll(pushers)
                && Withdrawals.reason(last)
                        .filter(SourcePullRequests.INTERRUPTIONS::contains)
                        .isEmpty();
    }

    /** Previews never go to a branch that Holdpoint itself reads. */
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
    private void allowMerge(Subject subject, String baseHead) {
        Repository repository = subject.context().repository();
        Forge.PullRequest pull = subject.pull();
        String fork = repository.mergeBase(pull.headCommit(), baseHead).orElseThrow();
        if (new PullRequestCommits(repository).hasChangeCommit(subject.source(), baseHead)) {
            status(subject, State.FAILURE, "Has a commit of a Holdpoint change; squash or close this branch");
        } else if (repository.touched(fork, pull.headCommit()).entrySet().stream()
                .noneMatch(file -> file.getValue() != 0 && PullRequestCommits.isPreviewFile(file.getKey()))) {
            status(
                    subject,
                    State.SUCCESS,
                    subject.last().isPresent() ? "Nothing is left to apply" : "No stack is affected");
        } else if (subject.last().isEmpty()
                || !mayPushTo(pull.head())
                || new SourceBranch(
                                        subject.context(),
                                        pull.head(),
                                        parts.operator(),
                                        parts.ports().clock())
                                .showPreviewOf(fork, subject.source(), "Remove the review files")
                        instanceof SourceBranch.Result.Denied) {
            status(subject, State.FAILURE, "Delete the folder .holdpoint from this branch");
        }
    }

    private void notPlanned(Subject subject, String problem) {
        if (subject.last().filter(PullRequestIntake::isBeingApplied).isEmpty()) {
            withdrawLast(subject, SourcePullRequests.NEW_COMMIT);
        }
        parts.display()
                .notice(subject.discussion().forge(), subject.pull().number(), PullRequestNotices.notPlanned(problem));
        status(subject, State.FAILURE, "Not planned");
    }

    private void withdrawLast(Subject subject, String reason) {
        subject.last().ifPresent(last -> parts.writer().withdraw(last, reason));
    }

    private void status(Subject subject, State state, String description) {
        parts.display()
                .status(
                        subject.discussion().forge(),
                        subject.pull(),
                        subject.pull().headCommit(),
                        new Forge.CommitStatus(
                                state, description, subject.pull().url()));
    }

    private static boolean isBeingApplied(InfrastructureChange change) {
        return phase(change) == Phase.Applying
                || (phase(change) == Phase.Applied && change.getStatus().pullRequest.state == PullRequestState.Open);
    }

    private static Phase phase(InfrastructureChange change) {
        return change.getStatus() == null || change.getStatus().phase == null
                ? Phase.Pending
                : change.getStatus().phase;
    }

    private static String stack(InfrastructureChange change) {
        return change.getSpec().stacks.getFirst();
    }
}
