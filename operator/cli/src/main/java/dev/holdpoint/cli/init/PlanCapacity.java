package dev.holdpoint.cli.init;

import dev.holdpoint.ports.run.Installation;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Optional;

/** Chooses the chart value {@code concurrentPlans} from a cluster's nodes. */
final class PlanCapacity {
    /** More nodes would not raise the result. */
    static final long ENOUGH_NODES = 100;

    /** A plan pod and a render pod start together. */
    private static final int PROCESSORS_PER_PLAN = 2;

    private PlanCapacity() {}

    /** Empty if no node reports its processors. Several nodes may be an autoscaler's minimum, so they get the default at least. */
    static Optional<Integer> of(List<Node> nodes) {
        double processors = nodes.stream()
                .filter(node -> node.getStatus() != null && node.getStatus().getAllocatable() != null)
                .map(node -> node.getStatus().getAllocatable().getOrDefault("cpu", new Quantity("0")))
                .mapToDouble(cpu -> cpu.getNumericalAmount().doubleValue())
                .sum();
        int least = nodes.size() == 1 ? 1 : Installation.USUAL_CONCURRENT_PLANS;
        return processors == 0
                ? Optional.empty()
                : Optional.of(Math.clamp(
                        Math.round(processors) / PROCESSORS_PER_PLAN, least, Installation.MAX_CONCURRENT_PLANS));
    }
}
