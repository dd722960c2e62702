package dev.holdpoint.core.verdict.catalog;

import java.util.Locale;

/** The kind of content that a resource has, for weighing its loss; ordered from irreplaceable to replaceable. */
public enum Holds {
    DATA,
    KEYS,
    SECRETS,
    IDENTITY,
    ACTOR,
    NETWORK,
    ROUTING,
    COMPUTE,
    NOTHING;

    /** Whether its loss cannot be undone by applying again. */
    public boolean stateful() {
        return this == DATA || this == KEYS || this == SECRETS;
    }

    /** The heavier of two. */
    public Holds or(Holds other) {
        return compareTo(other) <= 0 ? this : other;
    }

    /** The word in the catalog and in reviews. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
