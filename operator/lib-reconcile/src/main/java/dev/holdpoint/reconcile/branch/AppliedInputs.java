package dev.holdpoint.reconcile.branch;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.ChangeDiff;
import dev.holdpoint.reconcile.edits.SharedEdits;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.scan.NewProviders;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A stack's files and modules as they were last applied. People approved them, so they may be planned without a change, whatever was
 * pushed to the base branch since.
 *
 * @param unapplied the later commits that change the stack's inputs
 */
public record AppliedInputs(String commit, Tree tree, UnappliedCommits unapplied) {
    /**
     * Empty if the stack was never applied or imported, or only observes.
     *
     * @throws Stalled if the commit is lost, or the stack's current settings do not allow it to be planned
     */
    public static Optional<AppliedInputs> of(ChangeContext context, RoundDerivation rounds) {
        return AppliedCommit.of(context, context.stack())
                .filter(any -> !context.settings().observes())
                .map(last -> of(context, rounds, last));
    }

    private static AppliedInputs of(ChangeContext context, RoundDerivation rounds, AppliedCommit last) {
        StackSpec stack = context.settings().stack().getSpec();
        String head = context.baseHead();
        // A merge by hand may contain more than was reviewed, which must not get secrets or capabilities.
        boolean reviewedOnly = stack.secrets != null || stack.capabilities != null;
        String commit = last.in(context.repository(), head)
                .filter(found -> !reviewedOnly || found.equals(last.changeCommit()))
                .orElseThrow(() -> new Stalled("the base branch does not contain the commit last applied, "
                        + last.changeCommit() + "; apply a change to the stack"));
        Tree tree = switch (ChangeDiff.inputs(context.pinnedBy(commit), stack, commit)
                .tree()) {
            case Tree.Reading.Sound(var files) -> files;
            case Tree.Reading.Refused(var findings) ->
                throw refused(findings.getFirst().path(), findings.getFirst().saw());
        };
        List<ScanFinding> findings = rounds.scan(tree, stack);
        if (!findings.isEmpty()) {
            throw refused(findings.getFirst().place(), findings.getFirst().saw());
        }
        // The scan leaves an unlisted provider to a person's permission, and here nobody is asked.
        Set<String> unlisted = NewProviders.usedBy(
                NewProviders.forLedger(stack, context.stack(), context.history().proven()), tree);
        if (!unlisted.isEmpty()) {
            throw refused(
                    "spec.providers",
                    "the provider " + String.join(", ", unlisted) + " is not listed, and nobody has allowed it.");
        }
        return new AppliedInputs(
                commit, tree, new InputHistory(context.repository(), stack, head).since(last, context.history()));
    }

    private static Stalled refused(String place, String saw) {
        return new Stalled("the stack's settings do not allow the commit last applied to be planned: " + place + ": "
                + saw + " Correct the settings, or apply a change that fits them");
    }

    /** These inputs as a branch without edits. */
    public ChangeBranch.Standing asBranch() {
        return new ChangeBranch.Standing(
                commit,
                commit,
                commit,
                Optional.empty(),
                tree,
                Optional.of(tree),
                Set.of(),
                SharedEdits.NONE,
                UnappliedCommits.NONE,
                new CapabilityBaselines(),
                new BaseDifferences(),
                List.of());
    }
}
