package dev.holdpoint.kubernetes.storage;

import java.util.Optional;

/**
 * The etcd space that plans may use: half of the budget for states and plans. Requesters control the number of plans,
 * and there must always be room for a state.
 *
 * @param limit bytes
 */
public record PlanShare(long limit) {
    public static PlanShare of(long budget) {
        return new PlanShare(budget / 2);
    }

    /** Whether retention frees the plans that nobody can approve. It starts at half, because it runs only every few minutes. */
    public boolean isCrowded(long taken) {
        return taken > limit / 2;
    }

    /** Why there is no room for so many bytes more, and who must act; empty while there is. */
    public Optional<String> problem(long taken, long more) {
        return taken + more <= limit
                ? Optional.empty()
                : Optional.of(
                        "the plans of all changes take " + StorageUsage.megabytes(taken)
                                + " MB of the cluster's etcd and may"
                                + " take " + StorageUsage.megabytes(limit)
                                + "; those of drafts, refused and ended changes are freed within minutes. If that is not enough,"
                                + " withdraw changes or decide those that wait, or have the platform give them more (custodyMegabytes)");
    }
}
