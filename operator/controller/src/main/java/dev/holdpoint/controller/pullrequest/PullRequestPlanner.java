package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.ParentChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.controller.pullrequest.AffectedStacks.Affected;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot;
import dev.holdpoint.core.flow.pullrequest.PlanPermission;
import dev.holdpoint.core.flow.pullrequest.WithdrawalReason;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.reconcile.edits.PullRequestAuthors;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import dev.holdpoint.review.text.GroupText;
import dev.holdpoint.review.text.PullRequestNotices;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the changes that a pull request needs, one per selected stack. */
record PullRequestPlanner(
        PullRequestDependencies parts,
        IntakeSubject subject,
        StackSelection selection,
        List<CommentCommand> commands,
        LazyFact<SortedSet<Long>> pushers) {

    private static final int MAX_PATHS = 1000;
    private static final int MAX_PATH = 1024;
    private static final int MAX_PUSHERS = 100;

    IntakeSnapshot.Edits.Stacks view() {
        return new IntakeSnapshot.Edits.Stacks(
                selection.stacks().size(),
                !selection.group().isEmpty(),
                new LazyFact<>(() -> isCurrent() && !hasNewAuthors()),
                new LazyFact<>(this::overLimit),
                new LazyFact<>(() -> selection.stacks().stream()
                        .filter(stack -> !permission(stack).granted())
                        .map(stack -> stack.stack().name())
                        .findFirst()));
    }

    private Optional<String> overLimit() {
        return pushers.get().size() > MAX_PUSHERS
                        || selection.stacks().stream().anyMatch(PullRequestPlanner::isTooLarge)
                ? Optional.of("A change has at most " + MAX_PATHS + " files, paths of " + MAX_PATH + " characters and "
                        + MAX_PUSHERS + " pushers. Split the pull request.")
                : Optional.empty();
    }

    /** A split change has only the edits of its requester, whom each stack must list. */
    private PlanPermission permission(Affected stack) {
        if (subject.split()) {
            return PlanPermission.NOT_NEEDED;
        }
        CommentCommands.Discussion discussion = subject.discussion();
        Roster roster = subject.context().settings().roster();
        List<ForgeAccount> authors = Stream.concat(
                        pushers.get().stream(),
                        Stream.of(subject.pull().author())
                                .filter(any -> !subject.pull().own()))
                .map(discussion::account)
                .toList();
        Set<String> involved = roster.isSolo()
                ? Set.of()
                : authors.stream().flatMap(it -> roster.behind(it).stream()).collect(Collectors.toSet());
        return PlanPermission.of(
                !subject.pull().head().isEmpty()
                        && authors.stream()
                                .allMatch(it -> PullRequestAuthors.isTrusted(
                                        roster, stack.stack().spec(), it)),
                subject.pull().own(),
                commands.stream()
                        .filter(it ->
                                discussion.isApprover(it.author(), stack.stack().name()))
                        .flatMap(it -> it.request() instanceof CommentCommand.Plan plan
                                ? Stream.of(new PlanPermission.Request(
                                        it.author(),
                                        plan.commit().equals(Optional.of(subject.source())),
                                        !Collections.disjoint(
                                                involved, roster.behind(discussion.account(it.author())))))
                                : Stream.empty())
                        .toList());
    }

    void plan(Optional<CommentCommand.Plan> command) {
        String branch = subject.mayPush() ? subject.pull().head() : null;
        ParentChange parent = subject.split() ? parent() : null;
        List<ChangeSpec> specs = new ArrayList<>();
        for (Affected stack : selection.stacks()) {
            PullRequestSource source = source(stack);
            source.branch = branch;
            source.parent = parent;
            source.pushers = List.copyOf(pushers.get());
            source.allowedBy = permission(stack).allowedBy().orElse(null);
            specs.add(spec(stack.stack().name(), source, command));
        }
        create(specs);
    }

    /** Completes a group whose creation was interrupted. Its members differ only in their stack and its files. */
    void createMissing() {
        ChangeGroup group = subject.group().orElseThrow();
        List<ChangeSpec> specs = new ArrayList<>();
        for (Affected stack : selection.stacks()) {
            if (group.find(stack.stack().name()).isEmpty() && !isTooLarge(stack)) {
                ChangeSpec spec = parts.client()
                        .getKubernetesSerialization()
                        .clone(group.changes().getFirst().getSpec());
                spec.stacks = List.of(stack.stack().name());
                spec.source.pullRequest.paths = stack.paths();
                spec.withdrawal = null;
                specs.add(spec);
            }
        }
        if (!specs.isEmpty()) {
            create(specs);
        }
    }

    private void create(List<ChangeSpec> specs) {
        int sequence = specs.getFirst().source.pullRequest.sequence;
        List<InfrastructureChange> all =
                parts.sources().all(subject.context(), subject.pull().number());
        List<InfrastructureChange> open = all.reversed().stream()
                .filter(change ->
                        ChangeOrigin.pullRequest(change).orElseThrow().sequence() < sequence && isOpen(change))
                .toList();
        for (ChangeSpec spec : specs) {
            spec.supersedes = open.stream()
                    .filter(last -> last.getSpec().stacks.equals(spec.stacks))
                    .map(last -> last.getMetadata().getName())
                    .findFirst()
                    .orElse(null);
        }
        retire(
                open,
                Stream.concat(specs.stream(), all.stream().map(InfrastructureChange::getSpec))
                        .toList());
        specs.forEach(spec -> parts.sources().create(subject.context(), spec));
    }

    private ParentChange parent() {
        return ParentChanges.describe(subject.context(), subject.context().change(), subject.source())
                .orElseThrow(() ->
                        new Unavailable("the change's source no longer has the edits of commit " + subject.source()
                                + ", or an author has left the roster; withdraw the change, and open a new one"));
    }

    private static boolean isTooLarge(Affected stack) {
        return stack.paths().size() > MAX_PATHS || stack.paths().stream().anyMatch(path -> path.length() > MAX_PATH);
    }

    /** Whether the last changes are for these stacks, and name all pushers. */
    private boolean isCurrent() {
        return subject.group().filter(selection::isPlannedBy).isPresent()
                && subject.changes().stream().allMatch(last -> {
                    ChangeOrigin.PullRequest source =
                            ChangeOrigin.pullRequest(last).orElseThrow();
                    return source.advice() == selection.isAdvice()
                            && source.pushers().containsAll(pushers.get());
                });
    }

    /** An agent's branch that is rewritten with the same files gives the same commit, but other people may not approve it. */
    private boolean hasNewAuthors() {
        return subject.last()
                .flatMap(ParentChanges::of)
                .flatMap(recorded -> ParentChanges.describe(
                                subject.context(), subject.context().change(), subject.source())
                        .filter(now -> !Objects.requireNonNullElse(recorded.authors, List.<String>of())
                                .containsAll(now.authors)))
                .isPresent();
    }

    private PullRequestSource source(Affected stack) {
        PullRequestSource source = new PullRequestSource();
        source.number = subject.pull().number();
        source.ref = subject.discussion().forge().headRef(source.number);
        source.commit = subject.source();
        source.advice = selection.isAdvice() ? true : null;
        source.paths = stack.paths();
        source.stacks = selection.group().isEmpty() ? null : selection.group();
        source.followUp = selection.followUp() == 0 ? null : selection.followUp();
        source.sequence = subject.last()
                .map(last -> ChangeOrigin.pullRequest(last).orElseThrow().sequence() + 1)
                .orElse(1);
        source.command =
                commands.stream().map(CommentCommand::id).max(Long::compare).orElse(null);
        return source;
    }

    private ChangeSpec spec(String stack, PullRequestSource source, Optional<CommentCommand.Plan> command) {
        ChangeSpec spec = SourceChanges.spec(subject.discussion(), stack);
        spec.source.pullRequest = source;
        spec.draft = isDraft() ? true : null;
        boolean byAgent = subject.split()
                || subject.failed().isPresent()
                || subject.pull().authorIsBot()
                || subject.context()
                        .settings()
                        .roster()
                        .agentOf(subject.discussion().account(subject.pull().author()))
                        .isPresent();
        spec.intent = SourceChanges.intent(!byAgent, command);
        command.ifPresent(it -> PlanScopes.write(it.scope(), spec));
        spec.replace = command.map(CommentCommand.Plan::replace)
                .filter(addresses -> !addresses.isEmpty())
                .orElse(null);
        (subject.split() ? Optional.of(subject.context().change()) : subject.failed())
                .ifPresent(own -> FailedChanges.carryOver(own, spec, command));
        Optional<InfrastructureChange> before = subject.group().flatMap(group -> group.find(stack));
        // Nobody asked for a follow-up, so it keeps the effects that were declared for its commit.
        before.filter(last -> command.isEmpty()
                        && selection.followUp() > GroupDisplay.followUp(last)
                        && ChangeOrigin.pullRequest(last).orElseThrow().commit().equals(source.commit))
                .ifPresent(last -> spec.intent = last.getSpec().intent);

        return spec;
    }

    /** Unless all its stacks allow drafts, a draft pull request gets ordinary changes. */
    private boolean isDraft() {
        return subject.split()
                ? subject.context().change().getSpec().stillDraft()
                : subject.pull().draft()
                        && selection.stacks().stream().allMatch(it -> it.stack().spec().drafts != null);
    }

    private static boolean isOpen(InfrastructureChange change) {
        return !Phases.stage(ChangeGroup.phase(change)).isEnd();
    }

    /** Ends the earlier changes that no other one supersedes, and marks their comment if the new plans get another one. */
    private void retire(List<InfrastructureChange> open, List<ChangeSpec> next) {
        Set<String> superseded = next.stream()
                .map(spec -> spec.supersedes)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        // An apply pod that has started obeys a withdrawal, but not a successor.
        open.stream()
                .filter(last -> ChangeGroup.phase(last) == Phase.Approved
                        || !superseded.contains(last.getMetadata().getName()))
                .forEach(last -> parts.writer().withdraw(last, WithdrawalReason.Cause.PLANNED_AGAIN));
        subject.last()
                .filter(last -> ChangeGroup.isMember(last) == selection.group().isEmpty())
                .filter(last -> subject.group().orElseThrow().applied().isEmpty())
                .map(last -> ChangeGroup.isMember(last)
                        ? GroupText.marker(GroupDisplay.followUp(last))
                        : PullRequestNotices.marker(ChangeGroup.stack(last)))
                .ifPresent(marker -> subject.notice(GroupText.replaced(marker)));
    }
}
