package dev.holdpoint.reconcile.branch;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.branch.ChangeBranch.Found;
import dev.holdpoint.reconcile.branch.ChangeBranch.Standing;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.ChangeDiff;
import dev.holdpoint.reconcile.edits.EditsOfChange;
import dev.holdpoint.reconcile.edits.OtherStacks;
import dev.holdpoint.reconcile.edits.RequesterChecks;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.redaction.CredentialFormats;
import dev.holdpoint.review.scan.StackScope;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks a change commit before any of its code runs: its inputs must be current, and its edits and files allowed. */
final class ChangeChecks {
    private final RoundDerivation rounds;
    private final ScannedCommits scanned = new ScannedCommits();
    private final Baselines baselines = new Baselines(scanned);
    private final CapabilityBaselines capabilities = new CapabilityBaselines(scanned);
    private final BaseDifferences differences = new BaseDifferences();
    private final OtherStacks others;
    final BaseInterests interests = new BaseInterests();

    ChangeChecks(RoundDerivation rounds) {
        this.rounds = rounds;
        this.others = new OtherStacks();
    }

    /** Why a commit on this base may not become a branch; empty if it may. */
    List<Objection> against(ChangeContext context, String base, String commit) {
        return judge(context, diff(context, base, commit));
    }

    record Commits(String change, String base, String head) {}

    /** Checks a commit that is known to have exactly the edits. */
    Found standing(ChangeContext context, EditsOfChange.Building.Ready ready, Commits commits) {
        ChangeDiff diff = diff(context, commits.base(), commits.change());
        interests.note(context.uid(), diff);
        if (inputsMoved(context, diff)) {
            return Found.only(new SourceStatus.Moved(
                    "the base branch changed files of the stack since the change was made", true));
        }
        if (baselines.isOutdated(context, diff.base(), context.baseHead())) {
            return Found.only(
                    new SourceStatus.Moved("another change was applied to the stack since this one was made", true));
        }
        List<Objection> findings = new ArrayList<>(judge(context, diff));
        findings.addAll(RequesterChecks.strangers(context, ready.emails()));
        if (!findings.isEmpty()) {
            return Found.only(new SourceStatus.Refused(findings));
        }
        UnappliedCommits unapplied = baselines.unapplied(context, diff.base());
        Set<String> emails = new HashSet<>(ready.emails());
        emails.addAll(unapplied.emails());
        return switch (diff.after().tree()) {
            case Tree.Reading.Refused refused -> Found.only(new SourceStatus.Refused(objections(refused.findings())));
            case Tree.Reading.Sound sound ->
                new Found(
                        new SourceStatus.Built(commits.change()),
                        Optional.of(new Standing(
                                commits.change(),
                                commits.base(),
                                commits.head(),
                                ready.sourceCommit(),
                                sound.tree(),
                                baselines.tree(context, diff, unapplied),
                                emails,
                                SharedEditRemarks.of(others, diff),
                                unapplied,
                                capabilities,
                                differences,
                                scanned.credentials(context, diff, unapplied))));
        };
    }

    /** Whether the base branch has since changed an input of the stack, which outdates the plan, or an edited file, which would not merge. */
    private boolean inputsMoved(ChangeContext context, ChangeDiff diff) {
        String now = context.baseHead();
        if (now.equals(diff.base())) {
            return false;
        }
        Set<String> touched = context.repository().touched(diff.base(), now).keySet();
        // Beyond that limit the list is incomplete.
        return touched.size() > Repository.MAX_TOUCHED
                || others.isOutdated(context, diff, now, touched)
                || touched.stream()
                        .anyMatch(path -> diff.isInput(path)
                                || diff.edited().stream()
                                        .anyMatch(edited ->
                                                RepoPath.isWithin(path, edited) || RepoPath.isWithin(edited, path)));
    }

    /** Why a change is refused before any of its code runs. */
    private List<Objection> judge(ChangeContext context, ChangeDiff diff) {
        List<Objection> findings = new ArrayList<>(others.objections(context, diff, context.baseHead()));
        UnappliedCommits unapplied = baselines.unapplied(context, diff.base());
        findings.addAll(Baselines.objections(context, unapplied));
        StackSpec stack = context.settings().stack().getSpec();
        if (StackScope.isMoving(stack, path -> context.repository().tree(diff.commit(), path))
                && !StackScope.isMoving(stack, path -> context.repository().tree(diff.base(), path))) {
            // The stack would read its former folder again, which may be another stack's by now.
            findings.add(new Objection(
                    "source-missing",
                    context.stackPath(),
                    "the change removes the stack's root module.",
                    "Move or retire the stack first."));
        }
        findings.addAll(
                switch (diff.after().tree()) {
                    case Tree.Reading.Refused refused -> objections(refused.findings());
                    case Tree.Reading.Sound sound -> scan(context, diff, sound.tree(), unapplied);
                });
        return findings;
    }

    private List<Objection> scan(ChangeContext context, ChangeDiff diff, Tree tree, UnappliedCommits unapplied) {
        List<ScanFinding> refused = scanned.refusals(context, tree, rounds);
        return (refused.isEmpty() ? baselines.secretChanges(context, diff, unapplied) : refused)
                .stream()
                        .map(it ->
                                new Objection(it.rule(), it.place(), CredentialFormats.masked(it.saw()), it.remedy()))
                        .toList();
    }

    private ChangeDiff diff(ChangeContext context, String base, String commit) {
        return new ChangeDiff(
                base,
                commit,
                List.copyOf(context.repository().touched(base, commit).keySet()),
                scanned.inputs(context, base),
                scanned.inputs(context, commit));
    }

    static List<Objection> objections(List<EditFinding> findings) {
        return findings.stream()
                .map(it -> new Objection(it.rule(), it.path(), CredentialFormats.masked(it.saw()), it.remedy()))
                .toList();
    }
}
