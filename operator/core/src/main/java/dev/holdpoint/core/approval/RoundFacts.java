package dev.holdpoint.core.approval;

import dev.holdpoint.core.digest.Sha256;

/**
 * The current facts of a round, freshly read from their sources, for comparison with what the votes name.
 *
 * @param round the change's current round
 * @param plan the digest of the plan's bytes, hashed again
 * @param inputs of the tree, engine and providers now
 * @param settings of the specs in force now
 * @param state registered now
 */
public record RoundFacts(int round, Sha256 plan, Sha256 inputs, Sha256 settings, ApprovalStatement.State state) {
    /** The facts as a statement names them, for a round that is over or already has its order. */
    public static RoundFacts asNamed(ApprovalStatement template) {
        ApprovalStatement.Pins pins = template.pins();
        return new RoundFacts(template.round(), pins.plan(), pins.inputs(), pins.settings(), template.state());
    }

    /** Whether nothing moved since a round was put before the reviewers. */
    public boolean fit(ApprovalStatement template) {
        ApprovalStatement.Pins pins = template.pins();
        return round == template.round()
                && plan.equals(pins.plan())
                && inputs.equals(pins.inputs())
                && settings.equals(pins.settings())
                && state.equals(template.state());
    }
}
