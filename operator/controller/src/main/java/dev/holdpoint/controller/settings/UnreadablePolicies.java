package dev.holdpoint.controller.settings;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.review.derive.RoundDerivation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds signed policies that cannot be evaluated, such as a rule with a typo or a time zone that Java does not know.
 * The API server accepts them, and every change under them is refused or waits, so the problem is reported in their
 * status in advance.
 */
final class UnreadablePolicies {
    private final RoundDerivation rounds;
    private final Map<String, Known> known = new HashMap<>();

    UnreadablePolicies(RoundDerivation rounds) {
        this.rounds = rounds;
    }

    /** Rules are compiled when a policy is another one, and not every few seconds. */
    private record Known(Long generation, Optional<String> problem) {}

    /** Why nothing passes under this policy. */
    Optional<String> problem(ChangePolicy policy) {
        Long generation = policy.getMetadata().getGeneration();
        return known.compute(
                        policy.getMetadata().getUid(),
                        (uid, before) -> before != null && Objects.equals(before.generation(), generation)
                                ? before
                                : new Known(generation, rounds.problem(policy.getSpec())))
                .problem();
    }

    /** Why nothing is applied to a stack with these. */
    Optional<String> problem(List<ChangePolicy> policies) {
        return policies.stream()
                .flatMap(policy -> problem(policy).stream()
                        .map(why -> "ChangePolicy " + policy.getMetadata().getName() + ": " + why))
                .findFirst();
    }
}
