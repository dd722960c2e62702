package dev.holdpoint.reconcile.round;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.PlanEffects;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.branch.RebuiltEdits;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.derive.RoundSources;
import dev.holdpoint.review.scan.StaticScan;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/**
 * Compares the current round with an earlier one by Git and by both plan files. The earlier round's files and plan are checked
 * against the digests that its approvers signed, so neither the ledger nor the operator is trusted for them.
 */
record ReplanCheck(
        RoundDerivation rounds, ChangeContext context, ChangeBranch.Standing standing, RoundSources sources) {
    /** Why approvals of the earlier round do not cover the current one; empty if they do. */
    Optional<String> problem(VoteContext earlier, byte[] earlierPlan) {
        ApprovalStatement.Pins signed = earlier.template().pins();
        if (!Sha256.of(earlierPlan).equals(signed.plan())) {
            return Optional.of("the stored plan is not the one that was approved");
        }
        return plans(earlierPlan)
                .or(() -> inputs(earlier.basis().orElseThrow().baseCommit(), signed.inputs()))
                .or(this::programs);
    }

    private Optional<String> plans(byte[] earlierPlan) {
        Optional<PlanBundle> before = PlanBundle.read(earlierPlan);
        Optional<PlanBundle> now = PlanBundle.read(sources.planFile());
        Optional<PlanEffects> approved = before.flatMap(it -> rounds.effects(it.planFile()));
        Optional<PlanEffects> planned = now.flatMap(it -> rounds.effects(it.planFile()));
        if (approved.isEmpty() || planned.isEmpty()) {
            return Optional.of("a plan file cannot be read");
        }
        return planned.get().differenceFrom(approved.get()).or(() -> bundles(before.get(), now.get()));
    }

    private static Optional<String> bundles(PlanBundle before, PlanBundle now) {
        if (!before.secrets().equals(now.secrets()) || !before.upstreams().equals(now.upstreams())) {
            return Optional.of("the stack's secrets or the outputs of its upstream stacks changed");
        }
        boolean same = before.files().keySet().equals(now.files().keySet())
                && now.files().entrySet().stream()
                        .allMatch(file ->
                                Arrays.equals(file.getValue(), before.files().get(file.getKey())));
        return same ? Optional.empty() : Optional.of("the files that the plan generates differ");
    }

    /** Today's edits, modules, providers and engine on the earlier base commit must give the inputs that were approved. */
    private Optional<String> inputs(String base, Sha256 approved) {
        String lock = Objects.requireNonNullElse(sources.plan().getSpec().lockFile, "");
        Optional<Tree> before = new RebuiltEdits(context, standing)
                .on(base)
                .filter(tree -> RoundDerivation.inputs(context.change(), context.settings(), tree, lock)
                        .equals(approved));
        if (before.isEmpty()) {
            return Optional.of("the edits, the modules, the providers or Holdpoint's review format changed");
        }
        // Equal values mean something else if an applied change pointed their provider at another account or region.
        return StaticScan.capabilities(before, standing.tree(), stack(), false).isEmpty()
                ? Optional.empty()
                : Optional.of("a provider's configuration or another capability changed");
    }

    /**
     * Terragrunt's hooks and commands appear in no plan. Any other program raises the tier to high, unless it is an unchanged data
     * source that ran during the plan. Its results are then among the compared effects and files.
     */
    private Optional<String> programs() {
        return UnitManifest.of(standing.tree(), context.stackPath())
                .filter(unit -> !unit.hooks().isEmpty()
                        || unit.uses().stream().anyMatch(use -> use.rule().equals("capability-program")))
                .map(unit -> "the plan runs a program");
    }

    private StackSpec stack() {
        return context.settings().stack().getSpec();
    }
}
