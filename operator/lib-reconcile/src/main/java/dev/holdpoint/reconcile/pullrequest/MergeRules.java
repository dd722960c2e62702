package dev.holdpoint.reconcile.pullrequest;

import dev.holdpoint.api.BranchRequirement;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.ForgeAuditStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.MergeMode;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.git.UntrustedRef;
import dev.holdpoint.reconcile.commits.MergeRule;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The base branch's rules for merging a pull request: those that the forge shows, and those in {@code spec.forge.requires}. */
public final class MergeRules {
    private MergeRules() {}

    /** The rules that keep the head from being merged now, apart from Holdpoint's own status. */
    public static List<UnmetRule> unmet(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        Set<UnmetRule> unmet = new LinkedHashSet<>(shown(context, forge, pull));
        if (declares(context, BranchRequirement.UpToDate) && !containsBase(context, forge, pull)) {
            unmet.add(UnmetRule.OUTDATED);
        }
        if (!fetchHead(context, forge, pull)) {
            unmet.add(UnmetRule.OTHER_HEAD);
            return List.copyOf(unmet);
        }
        if (needsResolving(context, context.baseHead(), pull)) {
            unmet.removeAll(List.of(UnmetRule.CONFLICT, UnmetRule.CHECKING));
            if (!updateVoidsReviews(context)) {
                unmet.add(UnmetRule.OUTDATED);
            }
        }
        List<String> sameEdits = context.pullRequestCommits().downToSource(pull.headCommit());
        unmet.addAll(orUnknown(() -> forge.omittedChecks(pull, sameEdits.subList(1, sameEdits.size()))));
        boolean declared = declares(context, BranchRequirement.SignedCommits);
        if (declared
                || (forgeMerges(context)
                        && audits(context).noneMatch(audit -> Objects.equals(audit.bypassesSignatures, true)))) {
            unmet.addAll(orUnknown(() -> forge.unmetSignatures(
                    pull,
                    declared,
                    commit -> context.repository().contains(commit, commit) && context.isSignedByOperator(commit))));
        }
        return List.copyOf(unmet);
    }

    /**
     * The unmet rules that the forge shows. The ledger decides whether a request for changes that it has recorded blocks an apply, so
     * such a request is unmet only while the forge refuses the merge for it. The approvers must then end it there.
     */
    public static List<UnmetRule> shown(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        List<UnmetRule> unmet = new ArrayList<>();
        for (UnmetRule rule : forge.unmetRules(pull)) {
            if (rule.reviewer()
                    .filter(it -> isRecorded(context, forge, pull, it.account()))
                    .isEmpty()) {
                unmet.add(rule);
            } else if (!rule.isAdvisory()) {
                unmet.add(new UnmetRule(UnmetRule.Kind.REVIEWS, rule.text()));
            }
        }
        return List.copyOf(unmet);
    }

    /** Whether the ledger has the account's latest request for changes. */
    private static boolean isRecorded(ChangeContext context, Forge forge, Forge.PullRequest pull, long account) {
        return forge.reviews(pull.number()).stream()
                .filter(review -> review.account().id() == account && review.decision() == Decision.REJECT)
                .max(Comparator.comparingLong(ForgeReview::id))
                .flatMap(review -> new Rejections(context.history().proven()).entryOf(review))
                .isPresent();
    }

    /** A rule that cannot be read must not discard those that were read, such as a red check. */
    private static List<UnmetRule> orUnknown(Supplier<List<UnmetRule>> rules) {
        try {
            return rules.get();
        } catch (Stalled e) {
            return List.of(new UnmetRule(UnmetRule.Kind.UNKNOWN, "a rule cannot be read: " + e.getMessage()));
        }
    }

    /** Whether the branch must be up to date and is not. Asks the forge only if Git and the settings do not tell. */
    public static boolean isOutdated(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        return !containsBase(context, forge, pull)
                && (declares(context, BranchRequirement.UpToDate)
                        || needsResolving(context, context.baseHead(), pull)
                        || forge.unmetRules(pull).contains(UnmetRule.OUTDATED));
    }

    /** Whether the forge sees a conflict with this base commit that Holdpoint resolves by updating its own branch. */
    private static boolean needsResolving(ChangeContext context, String base, Forge.PullRequest pull) {
        Repository repository = context.repository();
        return MergeRule.ofBranch(pull.head()) == MergeRule.PROPOSAL
                && repository.contains(pull.headCommit(), pull.headCommit())
                && new PullRequestCommits(repository, base).conflictsOnlyInGit(pull.headCommit());
    }

    /**
     * Whether the base branch is to be merged into the pull request now. A conflict of added blocks is resolved with each new plan, because
     * it confuses reviewers, and GitHub starts no check until then.
     */
    public static boolean isUpdateDue(ChangeContext context, Forge.PullRequest pull) {
        ChangeStatus status = context.change().getStatus();
        return awaitsUpdate(context.change())
                || (status.phase == Phase.AwaitingApproval
                        && status.branch != null
                        && (!updateVoidsReviews(context) || hasNoApproval(status))
                        && context.repository().contains(context.baseHead(), status.branch.base)
                        && needsResolving(context, status.branch.base, pull));
    }

    /** If so, a reviewed branch is resolved after its apply, when the forge itself can be asked to merge. */
    private static boolean updateVoidsReviews(ChangeContext context) {
        return context.settings().forgeProfile().updateMayVoidReviews();
    }

    private static boolean hasNoApproval(ChangeStatus status) {
        return status.round.equals(status.countedRound) && status.line == null && status.votes == null;
    }

    /** Whether the attestor holds this approved change until the base branch is merged into its pull request. */
    public static boolean awaitsUpdate(InfrastructureChange change) {
        return Optional.ofNullable(change.getStatus())
                .map(status -> status.branchWait)
                .map(wait -> wait.update)
                .orElse(false);
    }

    /** Fetches the pull request's head if it is missing. Returns false if the forge no longer has it. */
    public static boolean fetchHead(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        String head = pull.headCommit();
        return context.repository().contains(head, head)
                || context.repository().holding(context.refs(), forge.headRef(pull.number()), head)
                        instanceof UntrustedRef.Here;
    }

    /** Whether the forge merges, and so applies its rules. The repository must have a forge. */
    public static boolean forgeMerges(ChangeContext context) {
        return context.settings().repository().getSpec().forge.merge == MergeMode.PullRequest;
    }

    /** The roles' audits under the current settings. Only the operator's own audit knows its rights. */
    public static Stream<ForgeAuditStatus> audits(ChangeContext context) {
        ChangeRepository repository = context.settings().repository();
        return Stream.ofNullable(repository.getStatus())
                .flatMap(status -> Stream.ofNullable(status.forgeAudits).flatMap(List::stream))
                .filter(audit -> Objects.equals(
                        audit.observedGeneration, repository.getMetadata().getGeneration()));
    }

    private static boolean containsBase(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        return fetchHead(context, forge, pull) && context.repository().contains(pull.headCommit(), context.baseHead());
    }

    private static boolean declares(ChangeContext context, BranchRequirement rule) {
        List<BranchRequirement> declared = context.settings().repository().getSpec().forge.requires;
        return declared != null && declared.contains(rule);
    }
}
