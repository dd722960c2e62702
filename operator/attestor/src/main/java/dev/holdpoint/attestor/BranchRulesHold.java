package dev.holdpoint.attestor;

import dev.holdpoint.api.BranchRules;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.attestor.AttestorObservation.Ordered;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import dev.holdpoint.ports.forge.Forge.UnmetRule.Kind;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.pullrequest.MergeRules;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import java.time.Clock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Holds an approved plan until the forge would let its pull request be merged. By default only red and pending required checks
 * count, and only if the token can read them. If the forge merges, so does every refusal that it shows. With {@code branchRules: All} every rule counts, and an unknown one is unmet.
 */
record BranchRulesHold(Forges forges, Changes changes, Clock clock) implements ApplyHold {
    /** The pull request of an import or a restore is not merged, and checks with path filters never start for it. */
    private static final Set<Kind> WITHOUT_EDITS = Set.of(
            Kind.CHECK_FAILED, Kind.CHECK_PENDING, Kind.REVIEWS, Kind.CHANGES_REQUESTED, Kind.DRAFT, Kind.UNKNOWN);

    @Override
    public Optional<Outcome> check(Rendered seen) {
        ChangeContext context = seen.context();
        return unmet(context, false)
                .outcome(
                        context.settings().repository().getSpec(), seen.change().getStatus(), clock.instant());
    }

    /**
     * The order has its number, so waiting would block the stack's later orders. It gives way to them instead. A branch that has
     * become outdated since is updated after the apply.
     */
    @Override
    public Optional<Outcome> beforeRelease(Ordered seen) {
        ChangeContext context = seen.context();
        BranchWait wait =
                unmet(context, true).only(rule -> rule.kind() != Kind.OUTDATED || !MergeRules.forgeMerges(context));
        boolean blocking =
                context.history().lastOrder(context.stack()) > seen.snapshot().order();
        return blocking && wait.unmet().stream().anyMatch(rule -> rule.kind() != Kind.UNKNOWN)
                ? Optional.of(Outcome.status(status -> giveWay(status, wait)))
                : wait.outcome(
                        context.settings().repository().getSpec(), seen.change().getStatus(), clock.instant());
    }

    private static void giveWay(ChangeStatus status, BranchWait wait) {
        status.phase = Phase.Failed;
        status.outcome = new OutcomeStatus();
        status.outcome.result = OutcomeResult.NothingDone;
        status.outcome.message = "nothing was applied, because another change is waiting and " + wait.causes();
    }

    /** @param last whether the apply starts next, so that an outage must not pass for green checks */
    private BranchWait unmet(ChangeContext context, boolean last) {
        if (!context.settings().hasForge()) {
            return unread();
        }
        boolean all = context.settings().repository().getSpec().forge.branchRules == BranchRules.All;
        try {
            return read(context, all || MergeRules.forgeMerges(context))
                    .only(rule -> all
                            || switch (rule.kind()) {
                                case CHECK_FAILED, CHECK_PENDING -> true;
                                case CHECK_MISSING,
                                        REVIEWS,
                                        CHANGES_REQUESTED,
                                        DRAFT,
                                        OUTDATED,
                                        MERGE_REFUSED,
                                        SETTINGS -> MergeRules.forgeMerges(context);
                                case UNKNOWN -> rule.isTransient() && MergeRules.forgeMerges(context);
                            });
        } catch (Unavailable | Stalled e) {
            return all || (last && e instanceof Unavailable)
                    ? unread(new UnmetRule(Kind.UNKNOWN, "they cannot be read: " + e.getMessage()))
                    : unread();
        }
    }

    private static BranchWait unread(UnmetRule... why) {
        return new BranchWait(Optional.empty(), List.of(why));
    }

    /** @param all whether more than checks count */
    private BranchWait read(ChangeContext context, boolean all) {
        Forge forge = forges.of(context.settings().repository());
        Optional<Forge.PullRequest> open = Optional.ofNullable(context.change().getStatus().pullRequest)
                .map(pull -> pull.number)
                .flatMap(forge::get)
                .filter(pull -> pull.state() == PullRequestState.Open);
        if (open.isEmpty()) {
            return unread(new UnmetRule(Kind.CHECK_MISSING, "the pull request is not open"));
        }
        Forge.PullRequest pull = open.get();
        // The rules of an earlier head say nothing about the commit that will be merged.
        if (all && !isFinal(context, forge, pull)) {
            return unread(new UnmetRule(
                    Kind.CHECK_MISSING, "the pull request's branch does not have this plan's commit yet"));
        }
        if (hasNoEdits(context, forge, pull)) {
            return new BranchWait(Optional.of(pull.headCommit()), MergeRules.shown(context, forge, pull))
                    .only(rule -> WITHOUT_EDITS.contains(rule.kind()));
        }
        List<UnmetRule> unmet = MergeRules.unmet(context, forge, pull);
        return new BranchWait(
                Optional.of(pull.headCommit()),
                all
                        ? Stream.concat(unmet.stream(), refusals(context)).toList()
                        : withEarlierChecks(context, forge, pull, unmet));
    }

    /** CI may skip a plan commit or be slow to start on it. A missing check then has the result that it had for the same edits. */
    private static List<UnmetRule> withEarlierChecks(
            ChangeContext context, Forge forge, Forge.PullRequest pull, List<UnmetRule> unmet) {
        if (!lacksCheck(unmet) || !MergeRules.fetchHead(context, forge, pull)) {
            return unmet;
        }
        Set<UnmetRule> all = new LinkedHashSet<>(unmet);
        for (String commit : context.pullRequestCommits().downToSource(pull.headCommit()).stream()
                .skip(1)
                .toList()) {
            List<UnmetRule> earlier = forge.unmetRules(pull.at(commit));
            all.addAll(earlier);
            if (!lacksCheck(earlier)) {
                break;
            }
        }
        return List.copyOf(all);
    }

    private static boolean lacksCheck(List<UnmetRule> unmet) {
        return unmet.stream().anyMatch(rule -> rule.kind() == Kind.CHECK_MISSING);
    }

    private boolean hasNoEdits(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        return ChangeOrigin.pullRequest(context.change()).isEmpty()
                && MergeRules.fetchHead(context, forge, pull)
                && context.pullRequestCommits()
                        .pending(pull.headCommit())
                        .filter(Set::isEmpty)
                        .isPresent()
                && new PlanHeads(context, changes).hasEdits(pull.headCommit());
    }

    private boolean isFinal(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        PlanHeads heads = new PlanHeads(context, changes);
        String head = pull.headCommit();
        return MergeRules.fetchHead(context, forge, pull) && heads.hasEdits(head) && !heads.lacksPlanCommit(head);
    }

    private static Stream<UnmetRule> refusals(ChangeContext context) {
        return MergeRules.audits(context)
                .flatMap(audit -> Stream.ofNullable(audit.problems).flatMap(List::stream))
                .filter(problem -> Objects.equals(problem.blocksMerge, true))
                .map(problem -> new UnmetRule(
                        Kind.SETTINGS,
                        "the forge is not set up for the merge: " + problem.message + " (" + problem.remedy + ")"));
    }
}
