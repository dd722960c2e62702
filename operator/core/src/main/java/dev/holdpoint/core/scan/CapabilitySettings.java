package dev.holdpoint.core.scan;

import dev.holdpoint.core.text.Frozen;
import java.util.List;
import java.util.Set;

/**
 * Whether a stack's capabilities are compared with its baseline, or refused.
 *
 * @param offline whether a module from outside the repository may be missing from the tree; never for a run
 * @param inputs more paths of the repository that runs need
 * @param upstreams the addresses of the states whose outputs Holdpoint supplies
 * @param oldOpenTofu whether the engine may be an OpenTofu before 1.8, which ignores {@code .tofu} files
 */
public record CapabilitySettings(
        boolean enabled, boolean offline, List<String> inputs, Set<String> upstreams, boolean oldOpenTofu) {

    /** Of a stack that has not opted in. */
    public static final CapabilitySettings OFF = new CapabilitySettings(false, false, List.of());

    public static final CapabilitySettings ON = new CapabilitySettings(true, false, List.of());

    public CapabilitySettings {
        inputs = List.copyOf(inputs);
        upstreams = Frozen.set(upstreams);
    }

    public CapabilitySettings(boolean enabled, boolean offline, List<String> inputs) {
        this(enabled, offline, inputs, Set.of(), false);
    }
}
