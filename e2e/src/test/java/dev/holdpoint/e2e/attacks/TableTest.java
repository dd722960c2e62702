package dev.holdpoint.e2e.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.e2e.cluster.TestCluster;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table that a security engineer reads is what is played. */
class TableTest {
    private static final Path REPORT = AttackTable.ROOT.resolve("e2e/attack-suite.md");
    private static final int PROMISED = 150;

    @Test
    void the_committed_report_is_what_the_attacks_make_it() {
        String made = report();
        if (System.getProperty("holdpoint.write") != null) {
            TextFile.write(REPORT, made);
        }
        assertThat(TextFile.readIfThere(REPORT)).contains(made);
    }

    /** What people read first counts them too. */
    @Test
    void the_front_page_says_how_many_there_are() {
        String many = "[" + AttackTable.attacks().size() + " attacks]";
        Path page = AttackTable.ROOT.resolve("README.md");
        String text = TextFile.readIfThere(page).orElseThrow();
        if (System.getProperty("holdpoint.write") != null) {
            text = text.replaceAll("\\[\\d+ attacks]", Matcher.quoteReplacement(many));
            TextFile.write(page, text);
        }
        assertThat(text).contains(many);
    }

    @Test
    void each_attack_has_a_name_of_its_own_a_rule_and_a_reason() {
        List<Attack> attacks = AttackTable.attacks();
        assertThat(attacks).hasSizeGreaterThanOrEqualTo(PROMISED);
        Set<String> names = new HashSet<>();
        assertThat(attacks).allSatisfy(attack -> {
            assertThat(names.add(attack.toString())).as(attack + " twice").isTrue();
            assertThat(attack.denied()).as(attack.toString()).isNotEmpty();
            assertThat(attack.why()).as(attack.toString()).isNotBlank();
        });
    }

    @Test
    void each_attack_in_several_steps_is_a_test_that_is_there() {
        assertThat(AttackTable.steps()).isNotEmpty().allSatisfy(steps -> {
            String[] test = steps.test().split("#");
            assertThat(Class.forName("dev.holdpoint.e2e." + test[0]).getDeclaredMethods())
                    .as(steps.test())
                    .extracting(Method::getName)
                    .contains(test[1]);
        });
    }

    private static String report() {
        List<Played> played = Stream.of(ApiProfileTest.class, StaticProfileTest.class)
                .flatMap(suite -> Played.last(suite).stream())
                .toList();
        StringBuilder text = new StringBuilder("""
                # Attack suite

                <!-- Generated. Edit e2e/attacks, then: mvn -pl e2e -am test -Dtest=TableTest -Dholdpoint.write -->

                %d harmful requests, all from identities that are bound to `cluster-admin`, including compromised Holdpoint
                accounts. `./holdpoint test` sends each to a real kube-apiserver in the API profile, with none of
                Holdpoint's own programs running. The test fails if a request gets through, if another rule than the named one
                denies it, or if one of %d legitimate requests is denied. It also removes a sample of the policies, and expects
                an attack to get through without each.

                `--full` removes every policy and every condition in turn, sends the requests of a legitimate change after each
                attack, and also tests the static profile on %s and the API profile on %s.

                [Admission policies](../docs/security/admission-policies.md#denials) explains the denials, and [e2e/attacks](attacks/README.md) the identities.
                The [security model](../docs/security/security-model.md#what-it-does-not-stop) lists what admission cannot see.
                """.formatted(
                        AttackTable.attacks().size(),
                        AttackTable.honest().size(),
                        AttackTable.kubernetes("kubernetes"),
                        AttackTable.kubernetes(TestCluster.OLDER)));
        for (AttackTable.Theme theme : AttackTable.themes()) {
            text.append("\n## ")
                    .append(theme.title())
                    .append("\n\n| who | wants to | denied by | because |\n|---|---|---|---|\n");
            for (Attack attack : theme.attacks()) {
                text.append("| ")
                        .append(attack.who())
                        .append(attack.impersonated()
                                .map(user -> " as `" + user + "`")
                                .orElse(""))
                        .append(" | ")
                        .append(attack.attack())
                        .append(" | ")
                        .append(
                                played.stream().anyMatch(suite -> suite.gotThrough(attack))
                                        ? Played.NOBODY
                                        : String.join(" or ", attack.denied()))
                        .append(" | ")
                        .append(attack.why())
                        .append(" |\n");
            }
        }
        text.append("""

                ## Attacks in several steps

                Each is a test of its own.

                | wants to | and | because | played by |
                |---|---|---|---|
                """);
        AttackTable.steps()
                .forEach(steps -> text.append("| ")
                        .append(steps.attack())
                        .append(" | ")
                        .append(steps.answer())
                        .append(" | ")
                        .append(steps.why())
                        .append(" | `")
                        .append(steps.test().replaceAll("^.*\\.|#.*$", ""))
                        .append("` |\n"));
        return text.toString();
    }
}
