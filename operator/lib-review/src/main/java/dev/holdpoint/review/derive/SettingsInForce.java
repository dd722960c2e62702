package dev.holdpoint.review.derive;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.core.apply.StackMode;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.ports.forge.ForgeProfile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The specs that decide what an approval on one stack means, all of them in force.
 *
 * @param policies in the order of the stack's list
 * @param guards of the stack, by name
 * @param digest names this very set, and of the roster only whether it is solo: a vote is judged under the roster of the moment
 */
public record SettingsInForce(
        InfrastructureStack stack,
        ChangeRepository repository,
        List<ChangePolicy> policies,
        List<DeletionGuard> guards,
        Roster roster,
        Sha256 digest) {
    public SettingsInForce {
        policies = List.copyOf(policies);
        guards = List.copyOf(guards);
    }

    /** What the policies and the stack's floor say, without the Kubernetes objects around it. */
    public List<PolicySpec> policySpecs() {
        return MinimumQuorum.under(policies.stream().map(ChangePolicy::getSpec).toList(), stack.getSpec());
    }

    /** The approvals that a plan of this tier needs before it is applied. */
    public Quorum toApply(Tier tier) {
        return roster.effective(Quorums.toApply(tier, policySpecs()));
    }

    /** Whether the stack only plans, so that its reviews are advice. */
    public boolean observes() {
        return stack.getSpec().observes();
    }

    public StackMode mode() {
        return observes() ? StackMode.OBSERVE : StackMode.ENFORCE;
    }

    /** Whether changes get pull requests. */
    public boolean hasForge() {
        return repository.getSpec().forge != null;
    }

    /** Only for a repository that {@linkplain #hasForge has a forge}. */
    public ForgeProfile forgeProfile() {
        return ForgeProfile.of(repository.getSpec().forge.type);
    }

    /** Whether reviews of the pull request count as approvals and rejections. */
    public boolean countsReviews() {
        return hasForge() && stack.getSpec().forgeReviews == ForgeReviews.Count;
    }

    /** The terms of the verdict, with these lifts. */
    public EffectivePolicy terms(Catalog catalog, GuardLifts lifts) {
        return EffectivePolicies.of(Optional.of(stack.getSpec()), policySpecs(), guardSpecs(), catalog)
                .lifting(lifts.addresses());
    }

    /** The same without one policy. */
    List<PolicySpec> policySpecsBesides(String name) {
        return MinimumQuorum.under(
                policies.stream()
                        .filter(policy -> !policy.getMetadata().getName().equals(name))
                        .map(ChangePolicy::getSpec)
                        .toList(),
                stack.getSpec());
    }

    /** What the guards say, by name. */
    Map<String, GuardSpec> guardSpecs() {
        return guards.stream()
                .collect(Collectors.toMap(guard -> guard.getMetadata().getName(), DeletionGuard::getSpec));
    }
}
