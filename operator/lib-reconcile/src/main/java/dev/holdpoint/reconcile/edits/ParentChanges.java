package dev.holdpoint.reconcile.edits;

import dev.holdpoint.api.BranchStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.ParentChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.commits.BaseBranch;
import dev.holdpoint.reconcile.commits.BuildResult;
import dev.holdpoint.reconcile.commits.ChangeBuilder;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.scan.StackScope;
import dev.holdpoint.settings.RecordedStack;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Links the changes of several stacks to the agent's change that they were split from. */
public final class ParentChanges {
    private ParentChanges() {}

    /** Empty unless the change was split from another one. */
    public static Optional<ParentChange> of(InfrastructureChange member) {
        return ChangeOrigin.pullRequest(member).flatMap(ChangeOrigin.PullRequest::parent);
    }

    /** Whether other changes plan and apply this one's edits. */
    public static boolean isSplit(InfrastructureChange change) {
        return change.getStatus() != null && change.getStatus().members != null;
    }

    /**
     * Describes a parent after building its edits again. Empty if the commit does not have exactly these edits, or if the roster
     * does not know the requester or an author.
     */
    public static Optional<ParentChange> describe(ChangeContext context, InfrastructureChange parent, String commit) {
        Repository repository = context.repository();
        List<String> bases = CommitText.parents(repository.commit(commit));
        Optional<RecordedStack> stack = RecordedStack.besides(
                        "", context.history().proven())
                .stream()
                .filter(it -> it.name().equals(ChangeGroup.stack(parent)))
                .findFirst();
        if (bases.size() != 1 || stack.isEmpty() || ChangeOrigin.of(parent) instanceof ChangeOrigin.PullRequest) {
            return Optional.empty();
        }
        StackSpec spec = stack.get().spec();
        BaseBranch target = new BaseBranch(
                context.settings().repository().getSpec().baseBranch, bases.getFirst(), StackScope.signed(spec));
        BuildResult built = new ChangeBuilder(
                        repository, PreviewCommit.OPERATOR, spec, SplitRules.otherRoots(context.with(parent), spec))
                .build(pinned(parent), target, context.refs());
        if (!(built instanceof BuildResult.Ready ready)
                || !repository.touched(repository.write(ready.draft()), commit).isEmpty()
                || !RequesterChecks.strangers(context.with(parent), ready.emails())
                        .isEmpty()
                || !RequesterChecks.unanswered(context, parent.getSpec().requester)
                        .isEmpty()) {
            return Optional.empty();
        }
        ParentChange described = new ParentChange();
        described.namespace = parent.getMetadata().getNamespace();
        described.name = parent.getMetadata().getName();
        described.uid = parent.getMetadata().getUid();
        described.requester = parent.getSpec().requester;
        described.authors = ready.emails().stream().sorted().toList();
        return Optional.of(described);
    }

    /** After the first apply a push to the agent's branch is no longer taken up, so the commit that was taken counts. */
    private static InfrastructureChange pinned(InfrastructureChange parent) {
        BranchStatus branch = parent.getStatus().branch;
        if (ChangeOrigin.of(parent).requested() != Requested.BRANCH || branch == null) {
            return parent;
        }
        InfrastructureChange copy = new KubernetesSerialization().clone(parent);
        ((ChangeOrigin.Branch) ChangeOrigin.of(copy)).git().commit = branch.sourceCommit;
        return copy;
    }

    /** Why a member may not be approved or released; empty if it has no parent, or what it says of its parent is true. */
    public static Optional<String> problem(ChangeContext context, ChangeLookup changes) {
        ChangeOrigin.PullRequest source =
                ChangeOrigin.pullRequest(context.change()).orElseThrow();
        if (source.parent().isEmpty()) {
            return Optional.empty();
        }
        ParentChange claimed = source.parent().get();
        String name = "the change " + ChangeIds.of(claimed);
        Optional<InfrastructureChange> parent = context.lookups()
                .changes(changes)
                .find(claimed.namespace, claimed.name)
                .filter(it -> it.getMetadata().getUid().equals(claimed.uid))
                .filter(it -> ChangeGroup.phase(it) == Phase.Planning
                        && Withdrawals.reason(it).isEmpty())
                .filter(it -> it.getStatus().pullRequest != null
                        && Objects.equals(it.getStatus().pullRequest.number, source.number()));
        if (parent.isEmpty()) {
            return Optional.of(name + " has ended, was refused or was deleted");
        }
        if (parent.get().getSpec().stillDraft()) {
            return Optional.of(name + " is a draft");
        }
        Set<String> named = authors(claimed);
        return describe(context, parent.get(), source.commit())
                        .filter(real -> real.requester.equals(claimed.requester) && named.containsAll(real.authors))
                        .isPresent()
                ? Optional.empty()
                : Optional.of(name + " no longer has these edits, or not from these authors; open a new change");
    }

    /** The requester and the authors, none of whom may approve. */
    static Set<String> authors(ParentChange parent) {
        Set<String> authors = new HashSet<>(Objects.requireNonNullElse(parent.authors, List.of()));
        authors.add(parent.requester);
        return authors;
    }
}
