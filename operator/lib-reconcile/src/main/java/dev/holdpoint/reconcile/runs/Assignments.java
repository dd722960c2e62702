package dev.holdpoint.reconcile.runs;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.ReplaceAddresses;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.SecretValues;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.state.StateRestores;
import dev.holdpoint.review.derive.CloudEnvironment;
import dev.holdpoint.review.derive.EngineUpgrade;
import dev.holdpoint.review.derive.StackEngine;
import dev.holdpoint.review.derive.StackLock;
import dev.holdpoint.review.derive.StackVariables;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the assignments of runs. Each kind of run gets only the data that it needs. */
public final class Assignments {
    /** The name of no resource, so that the engine configures no provider and reads nothing. */
    private static final String NO_RESOURCE = "-target=terraform_data.holdpoint_skipped_plan";

    private Assignments() {}

    /** A plan run sees the tree and the state, and starts from the dependency lock that the stack's settings stand for. */
    public static Assignment plan(ChangeContext context, ChangeBranch.Standing standing, Optional<byte[]> state) {
        String lock = StackLock.of(context.stack(), context.settings().stack().getSpec())
                .text();
        if (StateRestores.of(context.change()).filter(RestoreSource::skipsPlan).isPresent()) {
            // A round is identified by its plan, so this one gets an empty plan that no state can break.
            Assignment empty =
                    withTree(context, standing, RunKind.PLAN, new Product(lock, Optional.empty(), Optional.empty()));
            return empty.with(empty.inputs().withPlanFlags(List.of(NO_RESOURCE)));
        }
        Assignment plan = withTree(context, standing, RunKind.PLAN, new Product(lock, state, Optional.empty()));
        ChangeSpec spec = context.change().getSpec();
        return plan.with(plan.inputs()
                .withPlanFlags(Stream.concat(
                                ReplaceAddresses.of(spec.replace).stream().map(address -> "-replace=" + address),
                                PlanScopes.of(spec).flags().stream())
                        .toList()));
    }

    /** A render run sees the plan file alone, without the files and secrets that are stored with it. */
    public static Assignment render(ChangeContext context, byte[] plan, String lock) {
        byte[] planFile = PlanBundle.read(plan).map(PlanBundle::planFile).orElse(plan);
        return of(
                context,
                EngineUpgrade.forLock(context.settings().stack().getSpec(), lock),
                Map.of(),
                "",
                new Product(lock, Optional.empty(), Optional.of(planFile)));
    }

    /** An apply run sees the same tree in the same place, since the plan may read files of it. */
    public static Assignment apply(
            ChangeContext context, ChangeBranch.Standing standing, byte[] plan, String lock, Optional<byte[]> state) {
        return withTree(context, standing, RunKind.APPLY, new Product(lock, state, Optional.of(plan)));
    }

    private static Assignment withTree(
            ChangeContext context, ChangeBranch.Standing standing, RunKind kind, Product product) {
        StackSpec stack = context.settings().stack().getSpec();
        Tree tree = StackVariables.tree(standing.tree(), stack);
        return of(
                        context,
                        EngineUpgrade.forTree(stack, standing.tree()),
                        files(tree),
                        tree.digest().hex(),
                        product)
                .in(CloudEnvironment.of(context.stack(), kind, stack))
                .with(StackVariables.inputs(stack, SecretValues.NONE));
    }

    private record Product(String lock, Optional<byte[]> state, Optional<byte[]> plan) {}

    private static Map<String, byte[]> files(Tree tree) {
        Map<String, byte[]> files = new LinkedHashMap<>();
        tree.files().forEach((path, bytes) -> files.put(path.text(), bytes));
        return files;
    }

    private static Assignment of(
            ChangeContext context, StackSpec stack, Map<String, byte[]> files, String manifest, Product product) {
        StackEngine engine = StackEngine.of(stack);
        StackTimes times = StackTimes.of(stack);
        boolean apply = product.plan().isPresent() && !files.isEmpty();
        return new Assignment(
                engine.name().name(),
                engine.version(),
                engine.sha256(),
                context.stackPath(),
                files,
                manifest,
                product.lock(),
                product.state(),
                product.plan(),
                Math.toIntExact((apply ? times.apply() : times.plan()).toSeconds()));
    }
}
