package dev.holdpoint.kubernetes.storage;

import java.util.Optional;

/**
 * What plans may take of the cluster's etcd: half of what the installation gives to states and plans. Whoever may ask for
 * changes decides how many plans there are, and a state must find its place whatever they do.
 *
 * @param limit bytes
 */
public record PlanShare(long limit) {
    public static PlanShare of(long budget) {
        return new PlanShare(budget / 2);
    }

    /** Why there is no room for so many bytes more, and who must act; empty while there is. */
    public Optional<String> problem(long taken, long more) {
        return taken + more <= limit
                ? Optional.empty()
                : Optional.of("the plans of all changes take " + StorageUsage.megabytes(taken)
                        + " MB of the cluster's etcd and may"
                        + " take " + StorageUsage.megabytes(limit)
                        + "; withdraw changes that nobody needs, refused ones too, and decide those that wait (their"
                        + " plans go within half an hour), or have the platform give them more (custodyMegabytes)");
    }
}
