package dev.holdpoint.core.ledger;

import java.util.Optional;

/** Finds the entry that released a change's apply pod. No rejection stops the apply after it. */
public final class OrderReleases {
    private OrderReleases() {}

    public static Optional<Entry> of(History history, String changeUid) {
        return history.proven().reversed().stream()
                .filter(entry -> entry.fact() instanceof PodIntended intent
                        && history.approval(intent.place())
                                .filter(order ->
                                        order.template().subject().uid().equals(changeUid))
                                .isPresent())
                .map(Proven::entry)
                .findFirst();
    }
}
