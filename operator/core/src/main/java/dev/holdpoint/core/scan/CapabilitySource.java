package dev.holdpoint.core.scan;

import java.util.List;

/** Finds one kind of {@link Capability}. */
interface CapabilitySource {

    /** @throws Undecidable if the configuration cannot be followed */
    List<Capability> of(DataFlow flow);
}
