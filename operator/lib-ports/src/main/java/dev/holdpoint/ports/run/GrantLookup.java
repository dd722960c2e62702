package dev.holdpoint.ports.run;

/** The reads of {@link Grants} that a cache can answer too. */
public interface GrantLookup {

    /** Whether this grant exists. */
    boolean stands(Grants.Grant grant);

    /** Whether the change has a grant, for any round. */
    boolean any(String changeUid);
}
