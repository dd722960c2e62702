package dev.holdpoint.reconcile.branch;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.verdict.input.BaseDifference;
import dev.holdpoint.core.verdict.input.OrderEffects;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import dev.holdpoint.settings.AutoApprovalHistory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Finds the unapplied and the lost commits that a review names. They affect neither the scan nor who may approve. */
public final class BaseDifferences {
    private static final int MAX_SEARCHED = 5_000;

    private final BoundedCache<BaseDifference> found = new BoundedCache<>();

    /** As of the plan, so that a later apply does not change a published review. */
    BaseDifference of(ChangeContext context, ChangeBranch.Standing change, InfrastructurePlan plan) {
        if (context.settings().observes()
                || ChangeOperation.of(context.change()).storesState()) {
            return BaseDifference.NONE;
        }
        List<Proven> ledger = AutoApprovalHistory.upTo(
                context.history().proven(),
                Optional.ofNullable(plan.getSpec().ledger).flatMap(Sha256::tryParse));
        Optional<AppliedCommit> last = AppliedCommit.of(context, context.stack(), ledger);
        if (last.isEmpty()) {
            return BaseDifference.NONE;
        }
        String key = context.settings().digest().hex() + last.get() + change.changeCommit() + context.baseHead();
        BaseDifference difference = found.get(key).orElseGet(() -> compare(context, change, last.get(), ledger));
        found.put(key, difference);
        return difference;
    }

    private static BaseDifference compare(
            ChangeContext context, ChangeBranch.Standing change, AppliedCommit last, List<Proven> ledger) {
        Repository git = context.repository();
        // An apply that is newer than the base commit had the same inputs, or the change would have been rebuilt.
        if (last.in(git, context.baseHead()).isPresent()) {
            return new BaseDifference(
                    unapplied(context, change, last.in(git, change.base())), List.of(), Optional.empty());
        }
        Baselines.confirmLost(context, last);
        return afterLoss(
                context,
                change,
                last.changeCommit(),
                MissingApplies.of(context.history(), ledger, context.stack(), git, change.base()));
    }

    private static BaseDifference afterLoss(
            ChangeContext context, ChangeBranch.Standing change, String last, MissingApplies applies) {
        Map<String, String> newIds = commitsByUid(context.repository(), change.base());
        Optional<MissingApplies.Apply> recorded = applies.missing().stream()
                .filter(it -> it.commit().changeCommit().equals(last))
                .findFirst();
        List<BaseDifference.Lost> lost = new ArrayList<>();
        if (recorded.isEmpty()) {
            // A takeover names a commit whose entries are lost.
            lost.add(new BaseDifference.Lost(UnappliedCommits.abbreviate(last), Optional.empty(), OrderEffects.NONE));
        }
        // A rewrite can keep a commit's message and drop its edits, so the verdict compares the effects of all applies.
        Optional<String> rewritten = recorded.map(it -> newIds.get(it.uid()));
        applies.missing().stream()
                .filter(it -> rewritten.isPresent() || !newIds.containsKey(it.uid()))
                .forEach(it -> lost.add(lost(it.approved())));
        Optional<String> newest = applies.missing().stream()
                .map(it -> newIds.get(it.uid()))
                .filter(Objects::nonNull)
                .findFirst()
                .or(() -> applies.surviving().flatMap(it -> it.commit().in(context.repository(), change.base())));
        return new BaseDifference(
                unapplied(context, change, newest),
                List.copyOf(lost),
                rewritten.map(now -> new BaseDifference.Rewritten(
                        UnappliedCommits.abbreviate(last), UnappliedCommits.abbreviate(now))));
    }

    private static BaseDifference.Lost lost(PlanApproved approved) {
        ApprovalStatement.Subject subject = approved.template().subject();
        return new BaseDifference.Lost(
                UnappliedCommits.abbreviate(subject.changeCommit()),
                Optional.of(subject.id().toString()),
                approved.effects().orElse(OrderEffects.NONE));
    }

    /** None where {@link Baselines} has found them, because a remark then names them. */
    private static List<BaseDifference.Unapplied> unapplied(
            ChangeContext context, ChangeBranch.Standing change, Optional<String> applied) {
        if (applied.isEmpty() || !change.unapplied().isEmpty()) {
            return List.of();
        }
        return new InputHistory(context.repository(), context.settings().stack().getSpec(), change.base())
                .after(applied.get()).stream()
                        .map(it -> new BaseDifference.Unapplied(it.shortId(), it.printableAuthor()))
                        .toList();
    }

    /** The newest commit that names each change. A rewrite drops signatures, so this is a claim, and never a baseline for secrets or capabilities. */
    private static Map<String, String> commitsByUid(Repository git, String head) {
        Map<String, String> commits = new HashMap<>();
        Set<String> seen = new HashSet<>();
        Deque<String> queue = new ArrayDeque<>(List.of(head));
        while (!queue.isEmpty() && seen.size() < MAX_SEARCHED) {
            String commit = queue.poll();
            byte[] raw = git.commit(commit);
            CommitText.trailers(raw, ChangeMessage.UID).forEach(uid -> commits.putIfAbsent(uid, commit));
            CommitText.parents(raw).stream().filter(seen::add).forEach(queue::add);
        }
        return commits;
    }
}
