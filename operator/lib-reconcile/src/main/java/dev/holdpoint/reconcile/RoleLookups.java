package dev.holdpoint.reconcile;

/** Gives each look and each step of a role its {@link Lookups}. */
public interface RoleLookups {

    /** For one {@link Look}. Answers from informers where it can, and from the API server otherwise. */
    Lookups cached();

    /** For one step or one batch. Reads the API server, and may remember each settings object from its first use. */
    Ports fresh();

    /** For a process without informers, in which every read is a request. */
    static RoleLookups uncached(Ports ports) {
        return new RoleLookups() {
            @Override
            public Lookups cached() {
                return ports;
            }

            @Override
            public Ports fresh() {
                return ports;
            }
        };
    }
}
