package dev.holdpoint.review.derive;

import dev.holdpoint.api.DriftReport;
import dev.holdpoint.api.InventorySpec;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.core.plan.PlanEffects;
import dev.holdpoint.core.plan.RegisteredState;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.dataloss.CloudIndex;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Derives the verdict, quorum, review and redacted plan from the evidence. It is pure and deterministic, so every
 * component gets the same result.
 */
public interface Derivation {
    /** Derives. Evidence that cannot be read is a refusal with a finding, never an exception and never a yes. */
    Derived derive(Evidence evidence);

    /** The drifted resources of a plan, redacted. Throws {@code Stalled} if the plan is unreadable or incomplete. */
    DriftReport drift(PlanDrift plan, List<PolicySpec> policies);

    /** The resources of a state, redacted; without ids and names if the secrets are not known. Throws {@code Stalled} if it is unreadable. */
    InventorySpec inventory(byte[] state, SettingsInForce settings, Optional<Set<String>> secrets);

    /** Takes out of an engine's words what is known to be secret; of words that cannot be judged nothing is left. */
    UnaryOperator<String> scrub(KnownSecrets known);

    /** Addresses of the managed things in a state as {@code state pull} prints it; empty when it cannot be read. */
    Optional<Set<String>> managed(byte[] state);

    /** See {@link Formats#effects}. */
    Optional<PlanEffects> effects(byte[] planFile);

    /** The parsed state; empty when it cannot be read. */
    Optional<RegisteredState> state(byte[] state);

    /** The managed resources by their names; empty when the state cannot be read. */
    Optional<CloudIndex> resources(byte[] state);

    /** What in a policy cannot be read: while it stands there, every plan is refused or nothing is applied. */
    Optional<String> problem(PolicySpec policy);

    /** What types are, with what policies add. */
    Catalog catalog(List<PolicySpec> policies);
}
