package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;

/**
 * The tier of an action that no rule flags: normal in production or for a resource with data, otherwise low, and none
 * if nothing changes.
 */
final class Ordinary {
    private Ordinary() {}

    /** The tier of the plan's plain effects together. */
    static Tier tier(CheckInput seen) {
        Tier highest = seen.plan().outputs().isEmpty() ? Tier.NONE : base(seen);
        for (ClassifiedChange one : seen.classified()) {
            Tier tier = of(one, seen);
            highest = tier.compareTo(highest) > 0 ? tier : highest;
        }
        return highest;
    }

    /** One tier up. */
    static Tier above(Tier tier) {
        return switch (tier) {
            case NONE -> Tier.LOW;
            case LOW -> Tier.NORMAL;
            case NORMAL -> Tier.HIGH;
            case HIGH, CRITICAL -> Tier.CRITICAL;
        };
    }

    private static Tier of(ClassifiedChange one, CheckInput seen) {
        return switch (one.judgedAs()) {
            case CREATE -> one.facts().known() ? weight(one, seen) : Tier.NORMAL;
            case UPDATE, MOVE, IMPORT -> weight(one, seen);
            case REPLACE_DESTROY_FIRST, REPLACE_CREATE_FIRST, DELETE, FORGET, DEPOSED_DELETE -> Tier.NORMAL;
            case RUN, UNKNOWN -> Tier.HIGH;
            case READ, OPEN, NOOP -> Tier.NONE;
        };
    }

    private static Tier weight(ClassifiedChange one, CheckInput seen) {
        return one.facts().holds().stateful() && one.judgedAs() != Effect.CREATE ? Tier.NORMAL : base(seen);
    }

    private static Tier base(CheckInput seen) {
        return seen.terms().production() ? Tier.NORMAL : Tier.LOW;
    }
}
