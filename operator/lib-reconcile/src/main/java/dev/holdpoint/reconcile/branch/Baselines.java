package dev.holdpoint.reconcile.branch;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.verdict.input.BaseDifference;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ChangeDiff;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import dev.holdpoint.settings.HandBacks;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the tree that a change is compared with. That is its base commit, unless the stack has the trigger {@code BaseBranch} and the
 * base commit has unapplied edits: then it is the commit last applied. A follow-up is compared in the same way, because some of its
 * edits were merged with other stacks.
 */
public final class Baselines {
    private final ScannedCommits scanned;
    private final BoundedCache<UnappliedCommits> found = new BoundedCache<>();

    public Baselines() {
        this(new ScannedCommits());
    }

    Baselines(ScannedCommits scanned) {
        this.scanned = scanned;
    }

    /** The unapplied commits up to a commit of the base branch. None on a stack without the trigger or without an apply. */
    public UnappliedCommits unapplied(ChangeContext context, String base) {
        Optional<AppliedCommit> last = last(context);
        if (last.isEmpty()) {
            return UnappliedCommits.NONE;
        }
        String key = context.settings().digest().hex() + " " + last.get() + " " + base;
        UnappliedCommits commits = found.get(key)
                .orElseGet(() -> new InputHistory(context.repository(), stack(context), base)
                        .since(last.get(), context.history()));
        if (!commits.isEmpty() && commits.applied().isEmpty()) {
            confirmLost(context, last.get());
        }
        found.put(key, commits);
        return commits;
    }

    /** The ledger is read after the refs, so it may name a merge that they lack. */
    static void confirmLost(ChangeContext context, AppliedCommit last) {
        if (context.repository()
                .fetch()
                .at(context.baseRef())
                .flatMap(head -> last.in(context.repository(), head))
                .isPresent()) {
            throw new Unavailable("the base branch moved while it was read");
        }
    }

    /**
     * Whether the stack was applied after this base commit. Even an apply without edits changes which commits are unapplied.
     * A review that calls a commit lost is outdated in the same way when that commit is pushed back.
     */
    boolean isOutdated(ChangeContext context, String base, String baseHead) {
        return (reportsLoss(context) ? AppliedCommit.of(context, context.stack()) : last(context))
                .filter(last -> last.in(context.repository(), base).isEmpty()
                        && last.in(context.repository(), baseHead).isPresent())
                .isPresent();
    }

    /** The status is only the operator's claim. It can start a new round, and cannot make a review pass. */
    private static boolean reportsLoss(ChangeContext context) {
        return Optional.ofNullable(context.change().getStatus()).map(status -> status.findings).stream()
                .flatMap(List::stream)
                .anyMatch(finding -> BaseDifference.LOST_RULE.equals(finding.rule));
    }

    private static Optional<AppliedCommit> last(ChangeContext context) {
        return (UnappliedCommits.areTracked(stack(context)) || ChangeGroup.isFollowUp(context.change()))
                        && !importsAgain(context)
                ? AppliedCommit.of(context, context.stack())
                : Optional.empty();
    }

    /** Whether the change takes in what the team's pipeline applied after a hand-back. Like an import, it has no unapplied commits. */
    private static boolean importsAgain(ChangeContext context) {
        return ChangeOperation.of(context.change()) instanceof ChangeOperation.Restore restore
                && restore.from().takesIn()
                && !restore.from().discards()
                && HandBacks.isOpen(context.stack(), context.history().proven());
    }

    /** Empty if it cannot be read. */
    Optional<Tree> tree(ChangeContext context, ChangeDiff diff, UnappliedCommits unapplied) {
        return unapplied.isEmpty() ? diff.baseTree() : unapplied.applied().flatMap(commit -> tree(context, commit));
    }

    private Optional<Tree> tree(ChangeContext context, String commit) {
        return ChangeDiff.files(scanned.inputs(context, commit));
    }

    /** Why the change may not be planned with the stack's secrets. */
    List<ScanFinding> secretChanges(ChangeContext context, ChangeDiff diff, UnappliedCommits unapplied) {
        StackSpec stack = stack(context);
        Optional<Tree> after = ChangeDiff.files(diff.after());
        List<ScanFinding> findings = scanned.secretChanges(context, tree(context, diff, unapplied), after);
        if (findings.isEmpty() || unapplied.isEmpty()) {
            return findings;
        }
        if (isReviewed(context, diff.base(), unapplied)) {
            findings = scanned.secretChanges(context, tree(context, stack.reviewedCommit), after);
            if (findings.isEmpty()) {
                return findings;
            }
        }
        List<ScanFinding> own = scanned.secretChanges(context, diff.baseTree(), after);
        String remedy = unapplied.applied().isEmpty()
                ? "The base branch was set back or rewritten and has lost the commit last applied, so no reviewed use of the secrets is known."
                        + " Review the stack's files on the base branch, sign the InfrastructureStack with `reviewedCommit: "
                        + diff.base() + "`, and plan again."
                        + (diff.base().equals(stack.reviewedCommit)
                                ? " That value was signed before the loss, so sign a version without it first."
                                : "")
                : "The cause is an unapplied commit on the base branch, and a plan runs with the stack's secrets before"
                        + " review. Revert that commit, or review it and sign the InfrastructureStack with `reviewedCommit: "
                        + unapplied.commits().getFirst().id() + "`.";
        return own.isEmpty()
                ? findings.stream()
                        .map(it -> new ScanFinding(
                                it.rule(), it.file(), it.line(), it.column(), it.saw(), remedy, it.weight()))
                        .toList()
                : own;
    }

    /** A reviewed commit stops counting once it is applied, so it cannot bring back a use of a secret that was removed since. */
    private static boolean isReviewed(ChangeContext context, String base, UnappliedCommits unapplied) {
        Repository repository = context.repository();
        String reviewed = stack(context).reviewedCommit;
        return reviewed != null
                && repository.contains(base, reviewed)
                && unapplied
                        .applied()
                        .map(applied -> !repository.contains(applied, reviewed))
                        .orElseGet(() ->
                                SignedBaselines.isNew(context, context.history().proven(), it -> it.reviewedCommit));
    }

    /** Checks the operator's claim that there are unapplied commits. */
    static List<Objection> objections(ChangeContext context, UnappliedCommits unapplied) {
        return ChangeOrigin.of(context.change()) instanceof ChangeOrigin.Unapplied && unapplied.isEmpty()
                ? List.of(new Objection(
                        "source-missing",
                        "source.unapplied",
                        "the base branch has no unapplied commits for the stack " + context.stack() + ".",
                        "Nothing needs to be done: Holdpoint withdraws this change."))
                : List.of();
    }

    private static StackSpec stack(ChangeContext context) {
        return context.settings().stack().getSpec();
    }
}
