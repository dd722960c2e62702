package dev.holdpoint.review.derive;

import dev.holdpoint.api.KeptTier;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.Edition;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Combines {@code keepApprovals} of a stack's policies. The option loosens a policy, so it applies only if all of them have it. */
public final class KeptTiers {
    private KeptTiers() {}

    /** @param policies with the stack's floor, which counts as a policy without the option */
    public static Set<Tier> of(List<PolicySpec> policies) {
        Set<Tier> tiers = EnumSet.noneOf(Tier.class);
        for (KeptTier kept : KeptTier.values()) {
            if (!policies.isEmpty()
                    && policies.stream().allMatch(it -> it.keepApprovals != null && it.keepApprovals.contains(kept))) {
                tiers.add(
                        switch (kept) {
                            case Low -> Tier.LOW;
                            case Normal -> Tier.NORMAL;
                        });
            }
        }
        if (!tiers.isEmpty() && EffectivePolicies.edition(policies).includes(Edition.SECOND)) {
            tiers.add(Tier.NONE);
        }
        return tiers;
    }
}
