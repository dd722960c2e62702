package dev.holdpoint.core.approval;

import dev.holdpoint.core.verdict.Tier;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The people on a roster who could approve a plan, computed before anyone votes: those who may vote on its stack and
 * tier, have a key that counts, and are not behind the change.
 *
 * @param people by name, in the roster's order
 * @param lacking why they cannot reach the quorum, however they decide; empty if they can
 */
public record Electorate(List<String> people, Optional<String> lacking) {
    /** Copies its list. */
    public Electorate {
        people = List.copyOf(people);
    }

    /**
     * What is asked.
     *
     * @param stack empty when nobody said; then everyone may vote on it
     * @param requester the account that asked for the change; empty when there is no change yet
     * @param reviews whether forge reviews count on the stack
     */
    public record Question(
            Optional<String> stack, Optional<String> requester, Tier tier, Quorum quorum, boolean reviews) {
        /** For a stack on which only signed tags count. */
        public Question(Optional<String> stack, Optional<String> requester, Tier tier, Quorum quorum) {
            this(stack, requester, tier, quorum, false);
        }
    }

    /** Who it is. */
    public static Electorate of(Roster roster, Question asked, Instant now) {
        Set<String> barred = Set.of();
        if (asked.requester().isPresent()) {
            switch (roster.barred(new Origin(asked.requester().get(), Set.of()))) {
                case Parsed.Bad<Set<String>>(var reason) -> {
                    return new Electorate(List.of(), Optional.of(reason));
                }
                case Parsed.Ok<Set<String>>(var behind) -> barred = behind;
            }
        }
        Set<String> behind = barred;
        List<Person> people = roster.content().people().stream()
                .filter(person -> !behind.contains(person.name()))
                .filter(person -> asked.stack().map(person::mayVoteOn).orElse(true))
                .filter(person -> asked.tier().compareTo(person.maxTier()) <= 0)
                .filter(person -> signs(person, asked, now)
                        || (asked.reviews() && !person.forgeAccounts().isEmpty()))
                .toList();
        return new Electorate(people.stream().map(Person::name).toList(), lacking(people, asked, now));
    }

    private static boolean signs(Person person, Question asked, Instant now) {
        return person.keys().stream().anyMatch(key -> counts(key, asked, now));
    }

    private static boolean counts(Person.Key key, Question asked, Instant now) {
        return key.objection(asked.tier(), now).isEmpty();
    }

    private static Optional<String> lacking(List<Person> people, Question asked, Instant now) {
        int required = asked.quorum().required();
        if (people.size() < required) {
            return Optional.of(required + (required == 1 ? " person" : " people") + " must approve, and the roster has "
                    + (people.isEmpty() ? "nobody" : "only " + people.getFirst().name()) + " who may");
        }
        long signers =
                people.stream().filter(person -> signs(person, asked, now)).count();
        if (signers < asked.quorum().signedTags()) {
            return Optional.of(asked.quorum().signedTags() + " of them must sign a tag, and " + signers + " can");
        }
        boolean touch = people.stream()
                .flatMap(person -> person.keys().stream())
                .anyMatch(key -> counts(key, asked, now) && key.key().type().onDevice());
        return asked.quorum().hardwareTouch() && !touch
                ? Optional.of("one of them must sign with a security key, and none has one that counts")
                : Optional.empty();
    }
}
