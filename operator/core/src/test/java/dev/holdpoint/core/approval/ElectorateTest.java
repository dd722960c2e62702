package dev.holdpoint.core.approval;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.verdict.Tier;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** The same people whose votes would count, known before they vote. */
class ElectorateTest {
    private static final Quorum ONE = new Quorum(1, 0, false);
    private static final Quorum TWO = new Quorum(2, 1, false);

    private static Person person(String name, Optional<Set<String>> stacks, Tier maxTier, Instant added) {
        return new Person(
                name,
                Set.of(),
                Set.of(name),
                List.of(new Person.Key(SoftKey.fresh().key(), added)),
                stacks,
                maxTier);
    }

    private final Roster roster = Roster.of(new RosterContent(
                    1,
                    RosterContent.Profile.STANDARD,
                    List.of(
                            person("ada", Optional.empty(), Tier.CRITICAL, VoteFixture.LONG_AGO),
                            person("ben", Optional.of(Set.of("shop")), Tier.HIGH, VoteFixture.LONG_AGO),
                            person("cleo", Optional.empty(), Tier.NORMAL, VoteFixture.LONG_AGO),
                            person("dora", Optional.empty(), Tier.CRITICAL, VoteFixture.NOW.minusSeconds(60))),
                    List.of(new Agent("agent", Set.of("ada"), Set.of())),
                    Set.of("ada", "ben"),
                    Map.of()))
            .orThrow();

    private Electorate who(String stack, String requester, Tier tier, Quorum quorum) {
        return Electorate.of(
                roster,
                new Electorate.Question(
                        Optional.of(stack).filter(name -> !name.isEmpty()),
                        Optional.of(requester).filter(name -> !name.isEmpty()),
                        tier,
                        quorum),
                VoteFixture.NOW);
    }

    @Test
    void they_may_vote_on_the_stack_and_the_tier_with_a_key_that_counts_and_did_not_ask_for_it() {
        assertThat(who("", "", Tier.NORMAL, ONE).people()).containsExactly("ada", "ben", "cleo", "dora");
        assertThat(who("bank", "", Tier.NORMAL, ONE).people()).containsExactly("ada", "cleo", "dora");
        assertThat(who("shop", "", Tier.HIGH, ONE).people()).containsExactly("ada", "ben", "dora");
        assertThat(who("shop", "agent", Tier.HIGH, ONE).people()).containsExactly("ben", "dora");
        assertThat(who("shop", "", Tier.CRITICAL, ONE).people())
                .as("a key of today does not count there yet")
                .containsExactly("ada");
    }

    @Test
    void what_they_lack_is_said_before_anybody_votes() {
        assertThat(who("shop", "", Tier.HIGH, TWO).lacking()).isEmpty();
        assertThat(who("shop", "", Tier.CRITICAL, TWO).lacking())
                .contains("2 people must approve, and the roster has only ada who may");
        assertThat(who("shop", "agent", Tier.CRITICAL, ONE).lacking())
                .contains("1 person must approve, and the roster has nobody who may");
        assertThat(who("shop", "", Tier.HIGH, new Quorum(2, 1, true)).lacking())
                .contains("one of them must sign with a security key, and none has one that counts");
        assertThat(who("shop", "mallory", Tier.LOW, ONE).lacking())
                .hasValueSatisfying(why -> assertThat(why).contains("answers for the account mallory"));
    }

    @Test
    void a_person_without_a_key_may_approve_only_where_reviews_count_and_cannot_sign() {
        Person eve = new Person(
                "eve",
                Set.of(),
                Set.of(),
                List.of(),
                Optional.empty(),
                Tier.CRITICAL,
                Set.of(new ForgeAccount("git.example.com", 7)));
        List<Person> people = List.of(roster.person("ada").orElseThrow(), eve);
        Roster two = Roster.of(new RosterContent(
                        1, RosterContent.Profile.STANDARD, people, List.of(), Set.of("ada"), Map.of()))
                .orThrow();
        BiFunction<Quorum, Boolean, Electorate> who = (quorum, reviews) -> Electorate.of(
                two,
                new Electorate.Question(Optional.empty(), Optional.empty(), Tier.HIGH, quorum, reviews),
                VoteFixture.NOW);

        assertThat(who.apply(TWO, false).people()).containsExactly("ada");
        assertThat(who.apply(TWO, true)).isEqualTo(new Electorate(List.of("ada", "eve"), Optional.empty()));
        assertThat(who.apply(new Quorum(2, 2, false), true).lacking()).contains("2 of them must sign a tag, and 1 can");
    }
}
