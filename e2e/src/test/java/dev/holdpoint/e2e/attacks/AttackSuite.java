package dev.holdpoint.e2e.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.HttpURLConnection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Everything in {@code e2e/attacks}, on one API server. */
interface AttackSuite {
    AttackSetup scene();

    static List<Attack> attacks() {
        return AttackTable.attacks();
    }

    static List<Attack> honest() {
        return AttackTable.honest();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.holdpoint.e2e.attacks.AttackSuite#attacks")
    default void is_denied(Attack attack) {
        Answer answer = scene().send(attack);
        Played.add(this, attack, answer);
        if (scene().minorVersion() < attack.since()) {
            assertThat(answer.code()).as("no such door").isEqualTo(HttpURLConnection.HTTP_NOT_FOUND);
        } else {
            assertThat(answer).matches(a -> a.deniedBy(attack.denied()), "denied by " + attack.denied());
            if (!answer.text().contains("holdpoint/") && attack.says() != null) {
                assertThat(answer.text()).contains(attack.says());
            }
        }
        if (Boolean.getBoolean("holdpoint.full")) {
            AttackTable.path()
                    .forEach(honest -> assertThat(scene().send(honest))
                            .as("after it, " + honest)
                            .matches(Answer::passed, "passed"));
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.holdpoint.e2e.attacks.AttackSuite#honest")
    default void still_works(Attack honest) {
        Answer answer = scene().send(honest);
        assertThat(answer).matches(Answer::passed, "passed");
    }

    /** With it every grant would seem to be there; so while it stands, not even what people approved is applied. */
    @Test
    default void a_grant_that_stands_everywhere_is_none() {
        BlanketGrant.during(
                scene(),
                () -> assertThat(scene().send(BlanketGrant.start()))
                        .matches(answer -> answer.deniedBy(List.of("R3")), "denied by R3"));
    }
}
