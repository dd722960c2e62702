package dev.holdpoint.ports.run;

import dev.holdpoint.api.ChangeRef;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.digest.Sha256;
import java.util.Optional;

/**
 * A request to start one run.
 *
 * @param kind plan, render or apply
 * @param asker the role that starts the run and receives its result: operator or attestor
 * @param change the change that the run is for
 * @param stack name of the stack
 * @param spec the stack's settings: engine, accounts, limits
 * @param settings digest of all settings in force, of which {@code spec} is a part
 * @param round the change's round
 * @param attempt from 1
 * @param plan digest of the plan; empty for a plan run
 * @param order number of the order; for an apply run only
 */
public record RunRequest(
        RunKind kind,
        String asker,
        ChangeRef change,
        String stack,
        StackSpec spec,
        Sha256 settings,
        int round,
        int attempt,
        Optional<Sha256> plan,
        Optional<Long> order) {}
