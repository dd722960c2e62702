package dev.holdpoint.reconcile;

import dev.holdpoint.ports.run.GrantLookup;
import dev.holdpoint.ports.run.Grants;
import java.util.Set;

/** Remembers which changes have a grant. The attestor may not watch Roles, but it is their only writer. */
final class RememberedGrants implements Grants {

    private final Grants real;

    /** By UID, whether a change has a grant. */
    private final BoundedCache<Boolean> known = new BoundedCache<>();

    RememberedGrants(Grants real) {
        this.real = real;
    }

    /** Asks the API server only about a change that is not remembered. */
    GrantLookup cached() {
        return new GrantLookup() {
            @Override
            public boolean stands(Grant grant) {
                return any(grant.changeUid());
            }

            @Override
            public boolean any(String changeUid) {
                return known.get(changeUid).orElseGet(() -> RememberedGrants.this.any(changeUid));
            }
        };
    }

    @Override
    public boolean stands(Grant grant) {
        return real.stands(grant);
    }

    @Override
    public boolean any(String changeUid) {
        boolean any = real.any(changeUid);
        known.put(changeUid, any);
        return any;
    }

    @Override
    public Set<String> changes() {
        Set<String> granted = real.changes();
        granted.forEach(known::forget);
        return granted;
    }

    @Override
    public void write(Grant grant) {
        known.put(grant.changeUid(), true);
        real.write(grant);
    }

    @Override
    public void drop(String changeUid) {
        real.drop(changeUid);
        known.put(changeUid, false);
    }
}
