package dev.holdpoint.runner.gate;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.SecretValues;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.CloudEnvironment;
import dev.holdpoint.review.derive.EngineUpgrade;
import dev.holdpoint.review.derive.StackEngine;
import dev.holdpoint.review.derive.StackSecretValues;
import dev.holdpoint.review.derive.StackVariables;
import dev.holdpoint.review.scan.NewProviders;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Compares the assignment that the controller sent with what the apply pod reads itself: the tree that the plan may
 * read files from, the provider lock and the engine. The controller is trusted for none of them.
 */
final class AssignmentCheck {
    private AssignmentCheck() {}

    /** What differs; empty when nothing does. */
    static Optional<String> problem(
            Assignment given, ChangeContext context, ChangeBranch.Standing standing, InfrastructurePlan plan) {
        StackSpec stack = context.settings().stack().getSpec();
        if (!given.manifest()
                .equals(StackVariables.tree(standing.tree(), stack).digest().hex())) {
            return Optional.of("the files that this pod received differ from those in Git");
        }
        if (!given.lockFile().equals(Objects.requireNonNullElse(plan.getSpec().lockFile, ""))) {
            return Optional.of("the provider lock that this pod received is not the plan's");
        }
        if (!given.environment().equals(CloudEnvironment.of(context.stack(), RunKind.APPLY, stack))) {
            return Optional.of("the cloud environment that this pod received is not what the stack's settings name");
        }
        SecretValues secrets = given.inputs().secrets();
        if (!given.inputs().equals(StackVariables.inputs(stack, secrets))
                || !StackSecretValues.areNamedBy(stack, RunKind.APPLY, secrets)) {
            return Optional.of("the variables or secrets that this pod received are not those that the stack names");
        }
        if (NewProviders.areAsked(stack)) {
            Set<String> unrecorded = NewProviders.usedBy(
                    NewProviders.forLedger(
                            stack, context.stack(), context.history().proven()),
                    standing.tree());
            if (!unrecorded.isEmpty()) {
                return Optional.of("the ledger has no permission for the provider " + String.join(", ", unrecorded));
            }
        }
        StackEngine named = StackEngine.of(EngineUpgrade.forTree(stack, standing.tree()));
        boolean engine = given.engine().equals(named.name().name())
                && given.engineVersion().equals(named.version())
                && given.engineSha256().equals(named.sha256())
                && given.stackPath().equals(context.stackPath());
        return engine
                ? Optional.empty()
                : Optional.of("the engine or the folder that this pod received is not what the stack's settings name");
    }
}
