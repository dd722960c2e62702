package dev.holdpoint.core.approval;

import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Rosters for the tests of other packages. */
public final class NamedRosters {
    private NamedRosters() {}

    /** The first two sign settings. */
    public static Roster of(String... names) {
        List<Person> people = Stream.of(names)
                .map(name -> VoteFixture.person(
                        name, SoftKey.from(new SecureRandom()).key(), VoteFixture.LONG_AGO))
                .toList();
        return Roster.of(new RosterContent(
                        1, RosterContent.Profile.STANDARD, people, List.of(), Set.of(names[0], names[1]), Map.of()))
                .orThrow();
    }
}
