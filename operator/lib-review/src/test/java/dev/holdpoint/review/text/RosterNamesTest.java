package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.Agent;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.RosterContent;
import dev.holdpoint.core.verdict.Tier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RosterNamesTest {
    static final Roster ROSTER = Roster.of(new RosterContent(
                    1,
                    RosterContent.Profile.EVALUATION,
                    List.of(new Person(
                            "ada",
                            Set.of(),
                            Set.of("oidc:1234"),
                            List.of(),
                            Optional.empty(),
                            Tier.CRITICAL,
                            account(7))),
                    List.of(
                            new Agent("system:serviceaccount:agents:claude", Set.of("ada"), Set.of(), account(8)),
                            new Agent("system:serviceaccount:shop:ci", Set.of("ada"), Set.of()),
                            new Agent("system:serviceaccount:bank:ci", Set.of("ada"), Set.of()),
                            new Agent("renovate", Set.of("ada"), Set.of(), account(9))),
                    Set.of("ada"),
                    Map.of()))
            .orThrow();

    private static Set<ForgeAccount> account(long id) {
        return Set.of(new ForgeAccount("git.example:3000", id));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            oidc:1234,                                         ada
            forge:git.example:3000:7,                          ada
            system:serviceaccount:agents:claude,               claude (agent)
            forge:git.example:3000:8,                          claude (agent)
            forge:git.example:3000:9,                          renovate (agent)
            system:serviceaccount:shop:ci,                     shop/ci (agent)
            system:serviceaccount:holdpoint-system:controller, Holdpoint
            forge:other.example:7,                             account 7 on other.example (not on the roster)
            system:serviceaccount:other:claude,                other/claude (not on the roster)
            ada,                                               ada (not on the roster)
            """)
    void a_requester_gets_the_name_on_the_roster_and_no_stranger_passes_for_a_member(String requester, String name) {
        assertThat(RosterNames.of(ROSTER, requester)).isEqualTo(name);
    }

    @Test
    void a_name_is_one_visible_line() {
        assertThat(RosterNames.of(ROSTER, "a\nb\u202e")).isEqualTo("a\\u{a}b\\u{202e} (not on the roster)");
    }
}
