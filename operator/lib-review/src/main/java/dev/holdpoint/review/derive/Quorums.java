package dev.holdpoint.review.derive;

import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.TierName;
import dev.holdpoint.api.TierRule;
import dev.holdpoint.api.TouchNeed;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.verdict.Tier;
import java.util.List;

/**
 * Computes the approvals that a tier requires: each policy's rule or else the default, and across policies the
 * strictest in every respect. High and critical always require at least one signed tag, and no tier requires less than
 * a policy sets for a lower one.
 */
public final class Quorums {
    /**
     * The plan file comes from a pod in which the change's own code ran. Until it is repacked from what Git and the state
     * say, a file that shows nothing may do something; so there is always somebody who looks (docs/security/security-model.md).
     */
    private static final Quorum SOMEBODY = new Quorum(1, 0, false);

    private Quorums() {}

    /** What a plan needs before the operator applies it: the quorum for its tier, and at least one person. */
    public static Quorum toApply(Tier tier, List<PolicySpec> policies) {
        return of(tier, policies).and(SOMEBODY);
    }

    /** The quorum for a tier. */
    public static Quorum of(Tier tier, List<PolicySpec> policies) {
        if (policies.isEmpty()) {
            return table(tier);
        }
        Quorum strictest = Quorum.nobody();
        for (PolicySpec policy : policies) {
            strictest = strictest.and(ofOne(tier, policy));
        }
        return strictest;
    }

    /**
     * Whether anybody else asks for a person, where one policy has a standing rule: it speaks for its own policy alone.
     *
     * @param others the stack's floor and all policies but that one
     */
    public static boolean asks(Tier tier, List<PolicySpec> others) {
        return !others.isEmpty() && of(tier, others).required() > 0;
    }

    private static Quorum ofOne(Tier tier, PolicySpec policy) {
        List<TierRule> rules = policy.tiers == null ? List.of() : policy.tiers;
        Quorum strictest = null;
        for (TierRule rule : rules) {
            if (tier(rule.tier) == tier) {
                Quorum one = rule(rule, tier);
                strictest = strictest == null ? one : strictest.and(one);
            }
        }
        Quorum needed = strictest == null ? table(tier) : strictest;
        // Else whoever adds something dangerous to a change would need fewer people for it.
        for (TierRule rule : rules) {
            Tier lower = tier(rule.tier);
            if (lower != null && lower.compareTo(tier) < 0) {
                needed = needed.and(written(rule));
            }
        }
        return needed;
    }

    /** What a rule says itself, without what the table has for its tier. */
    private static Quorum written(TierRule rule) {
        int tags = rule.signedTags == null ? 0 : rule.signedTags;
        boolean touch = rule.touch == TouchNeed.Required;
        int people = rule.approvals == null ? 0 : rule.approvals;
        return new Quorum(Math.max(Math.max(people, tags), touch ? 1 : 0), tags, touch);
    }

    private static Quorum rule(TierRule rule, Tier tier) {
        Quorum table = table(tier);
        int floor = table.signedTags() > 0 ? 1 : 0;
        int tags = Math.max(floor, rule.signedTags == null ? table.signedTags() : rule.signedTags);
        boolean touch = rule.touch == null ? table.hardwareTouch() : rule.touch == TouchNeed.Required;
        int people = rule.approvals == null ? table.required() : rule.approvals;
        return new Quorum(Math.max(Math.max(people, tags), touch ? 1 : 0), tags, touch);
    }

    /** The defaults, as docs/policy/policies-and-guards.md lists them. */
    private static Quorum table(Tier tier) {
        return switch (tier) {
            case NONE -> Quorum.nobody();
            case LOW, NORMAL -> new Quorum(1, 0, false);
            case HIGH -> new Quorum(2, 1, false);
            case CRITICAL -> new Quorum(2, 1, true);
        };
    }

    /** A rule whose tier cannot be read covers no tier, so that the table stands. */
    private static Tier tier(TierName name) {
        if (name == null) {
            return null;
        }
        return switch (name) {
            case None -> Tier.NONE;
            case Low -> Tier.LOW;
            case Normal -> Tier.NORMAL;
            case High -> Tier.HIGH;
            case Critical -> Tier.CRITICAL;
        };
    }
}
