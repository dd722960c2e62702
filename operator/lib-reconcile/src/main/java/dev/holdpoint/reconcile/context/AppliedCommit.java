package dev.holdpoint.reconcile.context;

import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.ports.Repository;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The commit last applied to a stack, as the ledger records it. A state import counts as an apply; a restore and a failed apply do not. */
public record AppliedCommit(String changeCommit, Optional<String> mergeCommit) {
    /** By stack name. A stack that was never applied is absent. */
    public static Map<String, AppliedCommit> byStack(History history) {
        return byStack(history, history.proven());
    }

    /** The same as of an earlier part of the ledger. */
    public static Map<String, AppliedCommit> byStack(History history, List<Proven> entries) {
        Map<String, AppliedCommit> last = new HashMap<>();
        for (Proven entry : entries) {
            if (entry.fact() instanceof ChangeEnded ended
                    && ended.end() == ChangeEnded.End.APPLIED
                    && ended.restoredFrom().isEmpty()) {
                ended.order()
                        .flatMap(order -> history.approval(order.place()))
                        .ifPresent(approved -> last.put(
                                approved.place().stack(),
                                new AppliedCommit(approved.template().subject().changeCommit(), ended.mergeCommit())));
            }
        }
        return last;
    }

    /** The change commit if it is in the history of {@code commit}; else the merge commit, as after a squash by hand; else empty. */
    public Optional<String> in(Repository repository, String commit) {
        return Stream.concat(Stream.of(changeCommit), mergeCommit.stream())
                .filter(candidate -> repository.contains(commit, candidate))
                .findFirst();
    }
}
