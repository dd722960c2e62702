package dev.holdpoint.core.scan;

/** An effect of a configuration edit that no plan shows. */
public sealed interface QuietChange {
    /**
     * A {@code prevent_destroy} that may have been true is removed, alone or with its resource, or may now be false.
     *
     * @param address as it stands in the configuration, without instance keys
     */
    record Unprotected(String address) implements QuietChange {}

    /**
     * Things that stay would be managed in another place: account, region, project, endpoint.
     *
     * @param provider its local name and alias, as {@code aws.west}, below the module that configures it
     * @param setting attribute that differs
     * @param sure whether both values stand written; else something that they are made from differs
     * @param resources how many resources of the configuration are managed through it; 0 when data alone is read through it
     */
    record Retargeted(String provider, String setting, boolean sure, int resources) implements QuietChange {}

    /**
     * A thing that stays would be managed through another configuration of its provider.
     *
     * @param address as it stands in the configuration, without instance keys
     * @param before local name and alias
     * @param after likewise
     * @param same whether both are written to point at the same place
     */
    record Rebound(String address, String before, String after, boolean same) implements QuietChange {}

    /**
     * A provider may spare less than before when it deletes, as with the {@code features} of Azure's.
     *
     * @param provider as in {@link Retargeted}
     * @param setting attribute that differs
     */
    record Loosened(String provider, String setting) implements QuietChange {}

    /** One of the two configurations cannot be read as a whole, so there may be any of the others. */
    record Unread() implements QuietChange {}
}
