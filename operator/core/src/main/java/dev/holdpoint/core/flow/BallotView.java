package dev.holdpoint.core.flow;

import dev.holdpoint.core.ledger.Rejection;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The vote count of a round, as the state machine needs it. */
public sealed interface BallotView {
    /** Not enough yet. */
    record Pending(int counted, int required) implements BallotView {}

    /**
     * Somebody with a say rejected.
     *
     * @param overruledBy empty unless every rejection is overruled
     */
    record Denied(String by, String overruledBy) implements BallotView {
        /** @param people all whose rejection blocks, also those that the ledger lacks */
        public static Denied of(Collection<String> people, List<Rejection> rejections) {
            List<Rejection> blocking =
                    rejections.stream().filter(Rejection::blocks).toList();
            boolean overruled =
                    blocking.stream().noneMatch(it -> it.overruledBy().isEmpty())
                            && blocking.stream().map(Rejection::person).toList().containsAll(people);
            return new Denied(
                    String.join(", ", new TreeSet<>(people)),
                    blocking.stream()
                            .filter(any -> overruled)
                            .flatMap(it -> it.overruledBy().stream())
                            .distinct()
                            .sorted()
                            .collect(Collectors.joining(", ")));
        }
    }

    /** Enough people approved this very plan. */
    record Granted(int counted) implements BallotView {}

    /**
     * Nobody has to: people said so beforehand.
     *
     * @param by the standing rule, for people
     */
    record Covered(String by) implements BallotView {}
}
