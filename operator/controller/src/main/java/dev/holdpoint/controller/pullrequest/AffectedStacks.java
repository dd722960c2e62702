package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.Phase;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.change.EditScope;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.scan.InputPaths;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.commits.ThreeWayMerge;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.edits.PullRequestAuthors;
import dev.holdpoint.reconcile.edits.StackPaths;
import dev.holdpoint.review.scan.StackScope;
import dev.holdpoint.settings.RecordedStack;
import dev.holdpoint.settings.StagingSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;

/** Finds the stacks whose inputs a pull request edits. Stacks come from the ledger, so only signed versions count. */
final class AffectedStacks {

    private final StackPaths paths = new StackPaths();

    /**
     * @param paths the edited files that a change to this stack takes
     * @param inputs those of them that the stack uses
     * @param editable whether the stack may edit them all
     */
    record Affected(RecordedStack stack, List<String> paths, Set<String> inputs, boolean editable) {

        /** A stack with no edits. */
        Affected(RecordedStack stack) {
            this(stack, List.of(), Set.of(), true);
        }
    }

    /** The signed stacks of the context's repository, including deleted ones, without retired ones. */
    static List<RecordedStack> ofRepository(ChangeContext context) {
        String repository = context.settings().repository().getMetadata().getName();
        return RecordedStack.besides("", context.history().proven()).stream()
                .filter(stack -> stack.spec().repository.equals(repository)
                        && stack.spec().active())
                .toList();
    }

    /** Stacks that observe come last. Otherwise those that plan pull requests come first, and among them those that may edit all the files that they take. */
    List<Affected> of(ChangeContext context, String baseHead, String source, SortedSet<String> edited) {
        return of(context, baseHead, source, edited, Set.of());
    }

    /** @param always stacks that count even if they use no edited file */
    List<Affected> of(
            ChangeContext context, String baseHead, String source, SortedSet<String> edited, Set<String> always) {
        List<RecordedStack> all = ofRepository(context);
        return all.stream()
                .filter(stack -> always.contains(stack.name())
                        || edited.stream().anyMatch(used(context, stack, baseHead)::contains))
                .filter(stack ->
                        context.lookups().settings().stack(stack.name()).isPresent())
                .map(stack -> taken(context, stack, all, List.of(baseHead, source), edited))
                .sorted(Comparator.comparing((Affected it) -> it.stack().spec().observes())
                        .thenComparing(
                                it -> !PullRequestAuthors.arePlanned(it.stack().spec()))
                        .thenComparing(it -> !it.editable())
                        // Stacks that are planned one after another must start with staging.
                        .thenComparingInt(
                                it -> new StagingSettings(context.history().proven())
                                        .chain(it.stack().name(), it.stack().spec())
                                        .rank()))
                .toList();
    }

    /**
     * The stacks that a merge of this commit would leave with unapplied edits. An applied change that waits for its merge covers
     * the same edits. Empty if that cannot be told, or if the commit must not be merged.
     */
    Optional<List<String>> unapplied(ChangeContext context, StateStore states, Changes changes, String commit) {
        PullRequestCommits commits = context.pullRequestCommits();
        return commits.pending(commit)
                .filter(any -> commits.previewFiles(commit).isEmpty() && !hidesChange(context, changes, commit))
                .map(edited -> of(context, commits.base(), commit, edited).stream()
                        .filter(stack -> states.find(stack.stack().name())
                                .flatMap(state -> new StateView(state).unmerged())
                                .flatMap(order -> context.history()
                                        .approval(new PlanApproved.Place(
                                                stack.stack().name(), order)))
                                .filter(approved -> hasEditsOf(
                                        context,
                                        commit,
                                        approved.template().subject().changeCommit(),
                                        stack.inputs()))
                                .isEmpty())
                        .map(stack -> stack.stack().name())
                        .toList());
    }

    /** Whether a commit has a change's commit in its history but not its edits. That change would then count as merged. */
    private static boolean hidesChange(ChangeContext context, Changes changes, String commit) {
        List<String> changeCommits = new ArrayList<>();
        if (context.pullRequestCommits().hasChangeCommit(commit)) {
            changes.each(change -> Optional.ofNullable(change.getStatus())
                    .filter(status -> status.phase != Phase.Superseded && !PlanScopes.isAppliedInPart(change))
                    .map(status -> status.branch)
                    .map(branch -> branch.changeCommit)
                    .ifPresent(changeCommits::add));
        }
        return changeCommits.stream()
                .anyMatch(it -> context.repository().contains(commit, it)
                        && !context.repository().contains(context.baseHead(), it)
                        && !hasEditsOf(context, commit, it, Set.of()));
    }

    /** Whether a commit has all edits of a change commit, and these paths as the change has them. */
    static boolean hasEditsOf(ChangeContext context, String commit, String changeCommit, Set<String> paths) {
        return ThreeWayMerge.of(context.repository(), context.baseHead(), changeCommit)
                .filter(applied -> ThreeWayMerge.of(context.repository(), context.baseHead(), commit)
                        .filter(other -> applied.agreesWith(other, paths)
                                && applied.agreesWith(other, applied.edits().keySet()))
                        .isPresent())
                .isPresent();
    }

    /** Whether Holdpoint applies none of these stacks. */
    boolean onlyObserve(ChangeContext context, List<String> names) {
        return names.stream()
                .allMatch(name -> installed(context, name)
                        .filter(it -> it.spec().observes())
                        .isPresent());
    }

    /** Whether any signed version of one of these stacks observed. */
    static boolean everObserved(ChangeContext context, List<String> names) {
        return names.stream()
                .anyMatch(name -> RecordedStack.lastObserving(
                                name, context.history().proven())
                        .isPresent());
    }

    /** The signed stack of this name, unless it was deleted. */
    Optional<RecordedStack> installed(ChangeContext context, String name) {
        return RecordedStack.besides("", context.history().proven()).stream()
                .filter(it -> it.name().equals(name)
                        && it.spec().active()
                        && context.lookups().settings().stack(name).isPresent())
                .findFirst();
    }

    /** An input is taken even if it may not be edited: the change is then refused, instead of planned without it. */
    private Affected taken(
            ChangeContext context,
            RecordedStack stack,
            List<RecordedStack> all,
            List<String> commits,
            SortedSet<String> edited) {
        List<InputPaths> used =
                commits.stream().map(commit -> used(context, stack, commit)).toList();
        Set<String> inputs = edited.stream()
                .filter(path -> used.stream().anyMatch(it -> it.contains(path)))
                .collect(Collectors.toSet());
        EditScope scope = StackScope.of(
                stack.spec(),
                edited,
                path -> context.repository().tree(commits.getFirst(), path),
                path -> context.repository().tree(commits.getLast(), path));
        return new Affected(
                stack,
                edited.stream()
                        .filter(path -> inputs.contains(path) || isEditable(scope, all, path))
                        .toList(),
                inputs,
                inputs.stream().allMatch(path -> isEditable(scope, all, path)));
    }

    private static boolean isEditable(EditScope scope, List<RecordedStack> all, String path) {
        return EditRules.judge(Map.of(path, TreeEntry.REGULAR), scope).isEmpty()
                && all.stream().noneMatch(other -> scope.belongsTo(folder(other), path));
    }

    private static String folder(RecordedStack stack) {
        return Objects.requireNonNullElse(stack.spec().path, "");
    }

    private InputPaths used(ChangeContext context, RecordedStack stack, String commit) {
        return paths.used(context.repository(), stack, commit);
    }
}
