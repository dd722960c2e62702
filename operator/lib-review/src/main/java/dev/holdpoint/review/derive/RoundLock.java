package dev.holdpoint.review.derive;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.review.scan.NewProviders;
import java.util.List;
import java.util.Optional;

/** Checks the lock that came with a plan against the signed stack, the configuration and the ledger. */
public final class RoundLock {
    private RoundLock() {}

    /** Empty if the round may use the lock's engine and providers. */
    public static Optional<String> problem(
            String name, StackSpec stack, Tree tree, List<Proven> ledger, String lockFile) {
        String selected = EngineUpgrade.version(EngineUpgrade.forTree(stack, tree));
        String pinned = EngineUpgrade.version(EngineUpgrade.forLock(stack, lockFile));
        return selected.equals(pinned)
                ? StackLock.problem(
                        name, NewProviders.forTree(NewProviders.forLedger(stack, name, ledger), tree), lockFile)
                : Optional.of("the plan was made with " + stack.engine.name + " " + pinned
                        + ", but the configuration selects " + selected);
    }
}
