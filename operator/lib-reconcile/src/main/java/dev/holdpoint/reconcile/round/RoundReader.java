package dev.holdpoint.reconcile.round;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.reconcile.MemoryBudget;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.state.StateImports;
import dev.holdpoint.reconcile.state.StateRestores;
import dev.holdpoint.reconcile.state.UpstreamOutputs;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.derive.RoundSources;
import java.util.Objects;
import java.util.Optional;

/** Loads a round's inputs and derives its preview. */
public final class RoundReader {

    /** So many times its size may be in a plan file: configuration and two states, compressed. */
    private static final int PACKED = 8;

    private final RenderCache renders;
    private final UpstreamOutputs upstreams;
    private final MemoryBudget memoryBudget = new MemoryBudget();
    private final PreviewCache previews;

    public RoundReader(Ports ports, RenderCache renders) {

        this.renders = renders;
        this.previews = new PreviewCache(ports.rounds());
        this.upstreams = new UpstreamOutputs(ports);
    }

    /** Whether a plan's upstreams still have the outputs that it was made with, and its review still names the right outside writes. */
    public Basis upstreams(ChangeContext context, InfrastructurePlan plan) {
        Basis takeIns = context.takeInBasis(plan);
        return takeIns.stale().isPresent() ? takeIns : upstreams.basis(context, plan);
    }

    /** What passes hold of sources; each gives it back at its end. */
    public MemoryBudget memoryBudget() {
        return memoryBudget;
    }

    /** A round's sources, when its plan is rendered and its state is still the registered one. */
    public Optional<RoundSources> sources(
            ChangeContext context, ChangeBranch.Standing standing, InfrastructurePlan plan) {
        Optional<Integer> length = renders.length(context.uid(), plan.getSpec().round, plan.getSpec().digest);
        if (length.isEmpty()) {
            return Optional.empty();
        }
        Optional<StateVersion> current = new StateView(context.state()).current();
        memoryBudget.enter(length.get()
                + PACKED * Objects.requireNonNullElse(plan.getSpec().size, 0L)
                + (ChangeOperation.of(context.change()) instanceof ChangeOperation.Restore ? 2 : 1)
                        * current.map(version -> version.size).orElse(0L));
        Optional<byte[]> json = renders.find(context.uid(), plan.getSpec().round, plan.getSpec().digest);
        if (json.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(standing.sources(
                context,
                plan,
                context.lookups().plans().bytes(plan),
                json.get(),
                StateImports.plannedState(context, context.lookups().stateStore()),
                StateRestores.replaced(context, context.lookups().stateStore())));
    }

    /** What is put before the reviewers, derived from these sources. */
    public Preview preview(RoundSources sources) {
        return previews.derive(sources);
    }

    /** Whether a plan's inputs are still those that it was made from. They include the release's preview format. */
    public static Basis inputsBasis(ChangeContext context, ChangeBranch.Standing standing, InfrastructurePlan plan) {
        return inputs(context, standing, plan).hex().equals(plan.getSpec().inputs)
                ? Basis.STANDS
                : Basis.changed("the plan's inputs have changed");
    }

    /** Digest of what the plan of this round is made from, as this role reads it. */
    public static Sha256 inputs(ChangeContext context, ChangeBranch.Standing standing, InfrastructurePlan plan) {
        String lock = plan.getSpec().lockFile;
        return RoundDerivation.inputs(context.change(), context.settings(), standing.tree(), lock == null ? "" : lock);
    }
}
