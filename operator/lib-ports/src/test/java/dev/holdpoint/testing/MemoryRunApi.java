package dev.holdpoint.testing;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A role's desk in memory: it wants the runs of round 1, and keeps what the first pod of each hands over. */
public final class MemoryRunApi implements RunApi {
    private final Function<RunPod, Optional<Assignment>> tells;
    private final Map<String, Delivery> kept = new LinkedHashMap<>();
    private final List<RunPod> came = new ArrayList<>();

    /** Whether the role cannot be reached: nobody comes to its desk. */
    public volatile boolean away;

    /** @param tells what a pod shall do */
    public MemoryRunApi(Function<RunPod, Optional<Assignment>> tells) {
        this.tells = tells;
    }

    /** Who asked or handed over, in order. */
    public synchronized List<RunPod> came() {
        return List.copyOf(came);
    }

    /** The first product of each run. */
    public synchronized List<Delivery> kept() {
        return List.copyOf(kept.values());
    }

    @Override
    public synchronized Optional<Assignment> assignment(RunPod pod) {
        came.add(pod);
        return wants(pod) ? tells.apply(pod) : Optional.empty();
    }

    @Override
    public synchronized Receipt deliver(RunPod pod, Delivery delivery) {
        came.add(pod);
        if (!wants(pod)) {
            return Receipt.UNWANTED;
        }
        Delivery first = kept.putIfAbsent(pod.kind() + " of " + pod.changeUid(), delivery);
        return first == null
                ? Receipt.STORED
                : content(first).equals(content(delivery)) ? Receipt.STORED_ALREADY : Receipt.CONFLICT;
    }

    private static boolean wants(RunPod pod) {
        return pod.round() == 1;
    }

    /** Records compare arrays by identity, and a product that comes again is another array. */
    private static Object content(Delivery delivery) {
        return switch (delivery) {
            case Delivery.Plan plan -> Sha256.of(plan.plan());
            case Delivery.Rendered rendered -> Sha256.of(rendered.json());
            // All others hold words alone.
            default -> delivery;
        };
    }

    /** What a pod has in its hands, without a wire in between. */
    public RunClient line(RunPod pod) {
        return new RunClient() {
            @Override
            public Optional<Assignment> assignment() {
                return reached().assignment(pod);
            }

            @Override
            public Receipt deliver(Delivery delivery) {
                return reached().deliver(pod, delivery);
            }
        };
    }

    private RunApi reached() {
        if (away) {
            throw new Unavailable("the role is away");
        }
        return this;
    }
}
