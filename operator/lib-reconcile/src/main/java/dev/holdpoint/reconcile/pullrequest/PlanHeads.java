package dev.holdpoint.reconcile.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.commits.MergeRule;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.commits.ThreeWayMerge;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ParentChanges;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which commits of a pull request show a change's current plan. A review names a commit and not a plan, so it counts only
 * if its commit has shown no other effects. That is true at or above the operator's plan commit for these effects, and for an
 * author's own commit as long as all its plans had the same effects.
 */
public final class PlanHeads {
    private final ChangeContext context;
    private final InfrastructureChange change;
    private final Repository repository;
    private final PullRequestCommits commits;
    private final ChangeLookup changes;

    public PlanHeads(ChangeContext context, ChangeLookup changes) {
        this.context = context;
        this.change = context.change();
        this.repository = context.repository();
        this.commits = context.pullRequestCommits();
        this.changes = context.lookups().changes(changes);
    }

    /** Whether the plan is shown on the pull request that the change came from, and not on one opened for it. */
    public static boolean isOnSource(InfrastructureChange change) {
        PullRequestStatus status = change.getStatus().pullRequest;
        return ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest source
                && (source.branch().isPresent() || source.advice())
                && (status == null || !Objects.equals(status.linked, true));
    }

    /** Whether Holdpoint alone writes the pull request's branch. */
    public static boolean isMaintained(InfrastructureChange change) {
        return !isOnSource(change) || ParentChanges.of(change).isPresent();
    }

    /** The commit whose edits the pull request must have. */
    public Optional<String> edits() {
        return isOnSource(change)
                ? ChangeOrigin.pullRequest(change).map(ChangeOrigin.PullRequest::commit)
                : Optional.ofNullable(change.getStatus().branch).map(branch -> branch.changeCommit);
    }

    /** Whether a commit has exactly those edits. False if the commit was not fetched. */
    public boolean hasEdits(String commit) {
        if (!isHere(commit)) {
            return false;
        }
        String source = commits.source(commit);
        return edits().filter(edits -> source.equals(edits)
                        || (isMaintained(change)
                                && isHere(edits)
                                && context.isSignedByOperator(source)
                                // The source can conflict with a base branch that has some of its edits already.
                                && Stream.of(source, commit)
                                        .distinct()
                                        .anyMatch(it -> ThreeWayMerge.giveTheSame(
                                                repository, MergeRule.of(change), commits.base(), it, edits))))
                .isPresent();
    }

    private boolean isHere(String commit) {
        return commit.matches("[0-9a-f]{40}") && repository.contains(commit, commit);
    }

    /** Whether an approval of this commit, given at that time, is an approval of the current plan. */
    public boolean showedPlan(String commit, Instant time) {
        // An author's commit could be approved before any comment showed a plan.
        return showsPlan(
                commit,
                Optional.ofNullable(change.getStatus().pullRequest)
                        .map(pull -> pull.planShownAt)
                        .filter(shown -> !time.isBefore(Instant.parse(shown)))
                        .isPresent());
    }

    private boolean showsPlan(String commit, boolean commented) {
        PlanStatus plan = change.getStatus().plan;
        if (plan == null || !plan.round.equals(change.getStatus().round)) {
            return false;
        }
        // A pull request of an earlier release has the preview itself as its head.
        return commit.equals(plan.head)
                || (hasEdits(commit)
                        && commits.previewFiles(commit).isEmpty()
                        && ShownPlan.of(repository, change)
                                .filter(shown -> shown.matches(plan.effects))
                                .filter(shown ->
                                        hasPlanCommit(commit, plan) || (commented && hasShownNothingElse(plan, shown)))
                                .isPresent());
    }

    /** Whether the operator must push a plan commit on top of this head. */
    public boolean lacksPlanCommit(String head) {
        return (isMaintained(change) || context.settings().countsReviews()) && !showsPlan(head, true);
    }

    private boolean hasPlanCommit(String head, PlanStatus plan) {
        int since = Objects.requireNonNullElse(plan.effectsSince, 1);
        return commits.downToSource(head).stream()
                .anyMatch(commit -> PlanCommit.round(repository.commit(commit), context.uid())
                                .filter(round -> round >= since && round <= plan.round)
                                .isPresent()
                        && context.isSignedByOperator(commit));
    }

    /** An earlier change that was deleted may have shown anything. */
    private boolean hasShownNothingElse(PlanStatus plan, ShownPlan current) {
        if (!(ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest source)
                || isMaintained(change)
                || source.advice()
                || RefNames.isOwn(source.branch().orElseThrow())
                || plan.effectsSince != null) {
            return false;
        }
        List<InfrastructureChange> all = changes.withSameLabel(change, ChangeGroup.LABEL).stream()
                .filter(other -> ChangeOrigin.pullRequest(other).isPresent())
                .toList();
        Map<Integer, List<InfrastructureChange>> bySequence = all.stream()
                .collect(Collectors.groupingBy(
                        other -> ChangeOrigin.pullRequest(other).orElseThrow().sequence()));
        // An approval of a commit that showed a draft may have been given to that draft.
        return all.stream()
                        .noneMatch(other -> other.getSpec().draft != null
                                && ChangeOrigin.pullRequest(other)
                                        .orElseThrow()
                                        .commit()
                                        .equals(source.commit()))
                && !hasDeletedChange(source, all)
                && IntStream.range(1, source.sequence())
                        .mapToObj(bySequence::get)
                        .allMatch(earlier -> earlier != null && showedNothingElse(earlier, source.commit(), current));
    }

    private boolean hasDeletedChange(ChangeOrigin.PullRequest source, List<InfrastructureChange> present) {
        String prefix = change.getMetadata().getNamespace() + "/pr-" + source.number() + "-";
        Set<String> uids =
                present.stream().map(other -> other.getMetadata().getUid()).collect(Collectors.toSet());
        return context.history().proven().stream()
                .anyMatch(entry -> entry.fact() instanceof ChangeEnded ended
                        && ended.subject().change().startsWith(prefix)
                        && !uids.contains(ended.subject().uid()));
    }

    /** A page with the plans of other stacks alone must not approve this stack's. */
    private boolean showedNothingElse(List<InfrastructureChange> group, String commit, ShownPlan current) {
        List<InfrastructureChange> shown = group.stream()
                .filter(other ->
                        ChangeOrigin.pullRequest(other).orElseThrow().commit().equals(commit)
                                && other.getStatus() != null
                                && other.getStatus().plan != null)
                .toList();
        return shown.isEmpty()
                || shown.stream()
                        .anyMatch(other -> ChangeGroup.stack(other).equals(context.stack())
                                && current.matches(other.getStatus().plan.effects)
                                && other.getStatus().plan.effectsSince == null);
    }
}
