package dev.holdpoint.core.scan;

import java.util.List;

/**
 * Whether a stack's capabilities are compared with its baseline, or refused.
 *
 * @param offline whether a module from outside the repository may be missing from the tree; never for a run
 * @param inputs more paths of the repository that runs need
 */
public record CapabilitySettings(boolean enabled, boolean offline, List<String> inputs) {

    /** Of a stack that has not opted in. */
    public static final CapabilitySettings OFF = new CapabilitySettings(false, false, List.of());

    public static final CapabilitySettings ON = new CapabilitySettings(true, false, List.of());

    public CapabilitySettings {
        inputs = List.copyOf(inputs);
    }
}
