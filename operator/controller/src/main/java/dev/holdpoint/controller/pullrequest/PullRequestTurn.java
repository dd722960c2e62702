package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.watch.ForgePoller;
import dev.holdpoint.reconcile.watch.ObservedForge;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** What the changes of one batch share: the observation of their pull request, and the steps that are the same for all. For one thread. */
final class PullRequestTurn {
    private final Map<Forge, ObservedForge> forges = new HashMap<>();
    private final Map<List<Object>, Object> results = new HashMap<>();

    private final ForgePoller poller;

    PullRequestTurn(ForgePoller poller) {
        this.poller = poller;
    }

    ObservedForge observed(Forge forge) {
        return forges.computeIfAbsent(forge, poller::observeApart);
    }

    /** Takes a step, unless another change has taken it with the same inputs. */
    <T> T once(Class<T> result, List<Object> inputs, Supplier<T> step) {
        return result.cast(results.computeIfAbsent(inputs, any -> step.get()));
    }
}
