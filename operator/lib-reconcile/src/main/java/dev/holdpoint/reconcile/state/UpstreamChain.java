package dev.holdpoint.reconcile.state;

import dev.holdpoint.api.StateVersion;
import dev.holdpoint.ports.SettingsSource;
import dev.holdpoint.ports.state.StateLookup;
import dev.holdpoint.ports.state.StateOutputs;
import dev.holdpoint.ports.state.UpstreamStates;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.review.derive.StackUpstreams;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The current state of an upstream, and of every stack that it reads directly or through others. Terraform drops the
 * sensitive mark of a remote output, so an upstream can pass on another stack's secret as a plain output.
 */
final class UpstreamChain {
    private final SettingsSource settings;
    private final StateLookup states;
    private final StateVersion own;
    private final SortedMap<String, StateVersion> sources = new TreeMap<>();

    /** Also true if no source has a stored state. Everything that was read from such a source counts as secret. */
    private boolean hasSources;

    private UpstreamChain(SettingsSource settings, StateLookup states, StateVersion own) {
        this.settings = settings;
        this.states = states;
        this.own = own;
    }

    /** Empty if the upstream has no state. */
    static Optional<UpstreamChain> of(SettingsSource settings, StateLookup states, String upstream) {
        return current(states, upstream).map(own -> new UpstreamChain(settings, states, own).withSourcesOf(upstream));
    }

    static Optional<StateVersion> current(StateLookup states, String stack) {
        return states.find(stack).flatMap(state -> new StateView(state).current());
    }

    private UpstreamChain withSourcesOf(String upstream) {
        Set<String> seen = new HashSet<>(Set.of(upstream));
        Deque<String> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            settings.stack(open.remove()).stream()
                    .flatMap(stack -> StackUpstreams.names(stack.getSpec()).stream())
                    .filter(seen::add)
                    .forEach(name -> {
                        open.add(name);
                        hasSources = true;
                        current(states, name).ifPresent(version -> sources.put(name, version));
                    });
        }
        return this;
    }

    /** Changes whenever {@link #outputs} may change. */
    String key() {
        StringBuilder key = new StringBuilder(own.digest);
        sources.forEach(
                (name, version) -> key.append(' ').append(name).append(' ').append(version.digest));
        return key.toString();
    }

    /** The upstream's outputs. Those that contain a secret of one of its sources are marked for masking. */
    String outputs() {
        byte[] state = states.bytes(own);
        if (!hasSources) {
            return StateOutputs.of(state);
        }
        Map<String, String> outputs = new HashMap<>();
        sources.forEach((name, version) -> outputs.put(name, StateOutputs.of(states.bytes(version))));
        UpstreamStates read = new UpstreamStates(outputs);
        // Until a stack is applied again, its outputs contain the values that it read last.
        Set<String> secrets = new HashSet<>(read.secrets(Optional.of(state)));
        sources.values().forEach(version -> secrets.addAll(read.secrets(Optional.of(states.bytes(version)))));
        return StateOutputs.of(state, secrets);
    }
}
