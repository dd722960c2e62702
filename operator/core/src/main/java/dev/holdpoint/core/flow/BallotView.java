package dev.holdpoint.core.flow;

import dev.holdpoint.core.ledger.Rejection;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The vote count of a round, as the state machine needs it. */
public sealed interface BallotView {
    /** Not enough yet. */
    record Pending(int counted, int required) implements BallotView {}

    /**
     * Somebody with a say rejected.
     *
     * @param overruledBy empty unless every rejection is overruled or has lapsed
     * @param lapsed whether all who rejected have left the roster
     */
    record Denied(String by, String overruledBy, boolean lapsed) implements BallotView {
        public Denied(String by, String overruledBy) {
            this(by, overruledBy, false);
        }

        /** @param people all whose rejection blocks, also those that the ledger lacks */
        public static Denied of(Collection<String> people, List<Rejection> rejections) {
            List<Rejection> blocking =
                    rejections.stream().filter(Rejection::blocks).toList();
            Set<String> present = new HashSet<>(people);
            rejections.stream()
                    .filter(it -> it.effect() == Rejection.Effect.LEFT_ROSTER)
                    .map(Rejection::person)
                    .forEach(present::remove);
            boolean overruled =
                    blocking.stream().noneMatch(it -> it.overruledBy().isEmpty())
                            && blocking.stream().map(Rejection::person).toList().containsAll(present);
            return new Denied(
                    String.join(", ", new TreeSet<>(people)),
                    blocking.stream()
                            .filter(any -> overruled)
                            .flatMap(it -> it.overruledBy().stream())
                            .distinct()
                            .sorted()
                            .collect(Collectors.joining(", ")),
                    present.isEmpty());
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
