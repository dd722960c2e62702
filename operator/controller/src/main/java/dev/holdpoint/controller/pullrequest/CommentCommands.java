package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PermissionStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.flow.pullrequest.CommandFlow;
import dev.holdpoint.core.flow.pullrequest.CommandProblem;
import dev.holdpoint.core.flow.pullrequest.PlanCommand;
import dev.holdpoint.core.flow.pullrequest.WithdrawalReason;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import dev.holdpoint.review.text.GroupText;
import dev.holdpoint.review.text.PermissionText;
import dev.holdpoint.review.text.PullRequestNotices;
import dev.holdpoint.review.text.PullRequestText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads the commands on a pull request, and carries out those that concern an existing change. */
final class CommentCommands {
    /** Bounds the replies to a burst of comments. */
    private static final int MAX_ANSWERED = 10;

    private final PullRequestStatusWriter writer;

    /** Saves the request that finds an earlier reply. */
    private final BoundedCache<Boolean> answered = new BoundedCache<>();

    CommentCommands(PullRequestStatusWriter writer) {
        this.writer = writer;
    }

    /** One pull request, as the commands on it are judged. */
    record Discussion(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        ForgeAccount account(long id) {
            return new ForgeAccount(forge.address(), id);
        }

        /** Whether the account is a person who may approve changes to the stack. */
        boolean isApprover(long id, String stack) {
            return context.settings()
                    .roster()
                    .holderOf(account(id))
                    .filter(person -> person.mayVoteOn(stack))
                    .isPresent();
        }

        boolean mayCommand(long id, String stack) {
            return id == pull.author() || isApprover(id, stack);
        }
    }

    /** Oldest first. Accounts that are not on the roster get no reply, so that they cannot use up the forge's rate limit. */
    static List<CommentCommand> read(Discussion discussion) {
        return discussion.forge().comments(discussion.pull().number()).stream()
                .filter(comment -> !discussion
                        .context()
                        .settings()
                        .roster()
                        .behind(discussion.account(comment.author()))
                        .isEmpty())
                .flatMap(comment -> CommentCommand.of(comment).stream())
                .toList();
    }

    /**
     * The commands on a pull request.
     *
     * @param changes the changes that they concern
     * @param stacks the stacks of which a commenter other than the author must be an approver
     */
    record Given(
            Discussion discussion, List<CommentCommand> all, List<InfrastructureChange> changes, List<String> stacks) {
        /** The newest of those that were written after the changes were created. */
        private List<CommentCommand> fresh() {
            long known = changes.stream()
                    .findFirst()
                    .flatMap(ChangeOrigin::pullRequest)
                    .flatMap(ChangeOrigin.PullRequest::command)
                    .orElse(0L);
            List<CommentCommand> fresh =
                    all.stream().filter(command -> command.id() > known).toList();
            return fresh.subList(Math.max(0, fresh.size() - MAX_ANSWERED), fresh.size());
        }

        private boolean isPermitted(CommentCommand command) {
            return stacks.stream().allMatch(stack -> discussion.mayCommand(command.author(), stack));
        }

        /** The last {@code plan} command that no change has taken up, unless a withdrawal follows it. */
        Optional<CommentCommand> plan() {
            return fresh().reversed().stream()
                    .filter(this::isPermitted)
                    .filter(it -> it.request() instanceof CommentCommand.Plan
                            || it.request() instanceof CommentCommand.Withdraw)
                    .findFirst()
                    .filter(it -> it.request() instanceof CommentCommand.Plan);
        }

        Optional<CommentCommand.Plan> options() {
            return plan().map(command -> (CommentCommand.Plan) command.request());
        }

        /** That command for the flows, if the pull request is at this commit. */
        Optional<PlanCommand> view(String commit) {
            return options()
                    .map(plan -> new PlanCommand(
                            !plan.commit().orElse(commit).equals(commit),
                            !plan.replace().isEmpty(),
                            !plan.scope().isWhole(),
                            changes.stream()
                                    .anyMatch(it -> it.getStatus() != null && it.getStatus().outdatedSince != null)));
        }
    }

    /** Carries out or rejects every command but a permitted {@code plan}, on which the flows decide. */
    void answer(Given given) {
        Discussion discussion = given.discussion();
        List<InfrastructureChange> changes = given.changes();
        for (CommentCommand command : given.fresh()) {
            switch (command.request()) {
                case CommentCommand.Help help -> reply(discussion, command, PullRequestNotices::help);
                case CommentCommand.Invalid(var problem, var word) ->
                    reply(
                            discussion,
                            command,
                            () -> PullRequestNotices.reply(
                                    problem == CommandProblem.NO_APPROVAL
                                                    && changes.stream().anyMatch(CommentCommands::isObserved)
                                            ? CommandProblem.ONLY_OBSERVED
                                            : problem,
                                    word));
                case CommentCommand.Why why -> reply(discussion, command, () -> why(discussion, changes));
                case CommentCommand.Unreject unreject ->
                    reply(
                            discussion,
                            command,
                            () -> PullRequestNotices.unrejected(discussion
                                    .context()
                                    .settings()
                                    .forgeProfile()
                                    .dismissalAdvice()));
                case CommentCommand.Allow allow ->
                    reply(discussion, command, () -> allow(discussion, command, allow, changes));
                case CommentCommand.Stop stop ->
                    reply(discussion, command, () -> stop(discussion, command, stop, changes));
                case CommentCommand.Request other
                when !given.isPermitted(command) -> reject(discussion, command, CommandProblem.NOT_YOURS);
                case CommentCommand.Plan again -> {}
                case CommentCommand.Withdraw withdraw ->
                    reply(discussion, command, () -> withdraw(discussion, command, changes));
            }
        }
    }

    private static boolean isObserved(InfrastructureChange change) {
        return change.getStatus() != null && Boolean.TRUE.equals(change.getStatus().observed);
    }

    private static String why(Discussion discussion, List<InfrastructureChange> changes) {
        if (changes.isEmpty()) {
            return PullRequestNotices.reply(CommandProblem.NO_CHANGE, "");
        }
        return GroupText.replies(
                changes.stream().map(change -> why(discussion, change)).toList(),
                discussion.forge().commentLimit());
    }

    private static String why(Discussion discussion, InfrastructureChange change) {
        if (change.getStatus() == null || change.getStatus().phase == null) {
            throw new Lagging("the change has no status yet");
        }
        return new PullRequestText(change)
                .why(ReviewerRequests.eligible(discussion.context().with(change)).stream()
                        .map(Person::name)
                        .toList());
    }

    private String allow(
            Discussion discussion,
            CommentCommand command,
            CommentCommand.Allow allow,
            List<InfrastructureChange> changes) {
        // Each change of a group has a commit of its own.
        List<InfrastructureChange> waiting = changes.stream()
                .filter(it -> it.getStatus() != null
                        && PermissionText.awaited(it.getStatus()).isPresent())
                .toList();
        Optional<String> person = discussion
                .context()
                .settings()
                .roster()
                .holderOf(discussion.account(command.author()))
                .map(Person::name);
        Function<InfrastructureChange, CommandFlow.Awaited> facts = change -> {
            PermissionStatus asked = change.getStatus().permission;
            return new CommandFlow.Awaited(
                    allow.commits().contains(asked.commit),
                    asked.byComment,
                    person.filter(asked.eligible::contains).isPresent());
        };
        Optional<CommandProblem> problem =
                CommandFlow.allow(waiting.stream().map(facts).toList());
        if (problem.isPresent()) {
            return PullRequestNotices.reply(problem.get(), "");
        }
        Map<Boolean, List<InfrastructureChange>> allowed = waiting.stream()
                .collect(Collectors.partitioningBy(
                        it -> facts.apply(it).problem().isEmpty()));
        for (InfrastructureChange change : allowed.get(true)) {
            String commit = change.getStatus().permission.commit;
            writer.write(change, status -> {
                status.allowedCommit = commit;
                status.allowedBy = person.orElseThrow();
            });
        }
        return PermissionText.reply(allowed.get(true), allowed.get(false));
    }

    /** Only answers. The attestor reads the same comment with its own token, and stops the apply. */
    private static String stop(
            Discussion discussion,
            CommentCommand command,
            CommentCommand.Stop stop,
            List<InfrastructureChange> changes) {
        List<InfrastructureChange> stoppable = changes.stream()
                .filter(change -> stop.isFor(change)
                        || (change.getStatus() != null
                                && change.getStatus().stop != null
                                && ChangeGroup.phase(change) == Phase.Failed))
                .toList();

        List<String> others = stoppable.stream()
                .map(ChangeGroup::stack)
                .filter(stack -> !discussion.isApprover(command.author(), stack))
                .toList();
        return CommandFlow.stop(stoppable.size(), others.size())
                .map(problem -> PullRequestNotices.reply(problem, ""))
                .orElseGet(() -> PullRequestNotices.stopping(stop.kill(), others));
    }

    private String withdraw(Discussion discussion, CommentCommand command, List<InfrastructureChange> changes) {
        if (changes.isEmpty()) {
            return PullRequestNotices.reply(CommandProblem.NO_CHANGE, "");
        }
        String who = discussion
                .context()
                .settings()
                .roster()
                .holderOf(discussion.account(command.author()))
                .map(Person::name)
                .orElse("its author");
        boolean withdrawn = false;
        for (InfrastructureChange change : changes) {
            withdrawn |= writer.withdraw(change, new WithdrawalReason.Stated(who + " asked for it in a comment"));
        }
        return withdrawn
                ? "The change is withdrawn, unless its apply has just started.\n"
                : PullRequestNotices.reply(CommandProblem.TOO_LATE, "");
    }

    void planOutdated(Given given) {
        reply(given.discussion(), given.plan().orElseThrow(), () -> {
            given.changes()
                    .forEach(change -> writer.write(change, status -> status.replanRound = change.getStatus().round));
            return "The change is planned again as soon as no apply of its stack is running.\n";
        });
    }

    void rejectPlan(Given given, CommandProblem problem) {
        reject(given.discussion(), given.plan().orElseThrow(), problem);
    }

    private void reject(Discussion discussion, CommentCommand command, CommandProblem problem) {
        reply(discussion, command, () -> PullRequestNotices.reply(problem, ""));
    }

    /** The reply is the record that a command was carried out, so the text is computed only if there is none. */
    void reply(Discussion discussion, CommentCommand command, Supplier<String> text) {
        replyOnce(discussion, PullRequestNotices.replyMarker(command.id()), text);
    }

    /** @param marker the first line, which identifies the reply */
    void replyOnce(Discussion discussion, String marker, Supplier<String> text) {
        String key = discussion.pull().url() + " " + marker;
        long number = discussion.pull().number();
        if (answered.get(key).isEmpty()
                && discussion.forge().comment(number, Optional.empty(), marker).isEmpty()) {
            discussion.forge().writeComment(number, Optional.empty(), marker + text.get());
        }
        answered.put(key, true);
    }
}
