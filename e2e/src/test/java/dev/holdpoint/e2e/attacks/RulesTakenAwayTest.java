package dev.holdpoint.e2e.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.policy.AdmissionPolicy;
import dev.holdpoint.admission.policy.Policies;
import dev.holdpoint.admission.policy.PolicyValues;
import dev.holdpoint.core.testing.Seeds;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.e2e.policies.Removal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each rule carries: without it an attack gets through that it denied, and is denied again when it is back. Some of them,
 * drawn by a seed that is printed ({@code -Dholdpoint.seed=N} draws the same again), and all with {@code --full}.
 */
@ExtendWith(ClusterExtension.class)
class RulesTakenAwayTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final long SEED = Seeds.ofCommit();
    private static final int SAMPLE = 6;

    private static AttackSetup scene;
    private static Removal rules;

    @BeforeAll
    static void estate(TestCluster test) {
        scene = AttackSetup.open(test);
        rules = new Removal(test);
    }

    @AfterAll
    static void leave() {
        if (scene != null) {
            scene.close();
        }
    }

    @AfterEach
    void restore() {
        rules.restore();
    }

    /** The API server learns of each within a second or two, so not all are played every time. */
    static List<String> rules() {
        List<String> all = new ArrayList<>(Policies.of(PolicyValues.PLACEHOLDERS).stream()
                .map(AdmissionPolicy::id)
                .toList());
        if (Boolean.getBoolean("holdpoint.full")) {
            return all;
        }
        System.err.println(
                "rules taken away: " + SAMPLE + " drawn by seed " + SEED + "; -Dholdpoint.full=true takes all");
        Collections.shuffle(all, new Random(SEED));
        return all.subList(0, SAMPLE);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rules")
    void lets_an_attack_through_without(String id) {
        String rule = id.toUpperCase(Locale.ROOT);
        List<Attack> own = AttackTable.attacks().stream()
                .filter(attack -> attack.denied().equals(List.of(rule))
                        || (attack.denied().contains(rule) && !attack.behind().isEmpty()))
                .toList();
        assertThat(own).as("attacks that " + rule + " alone denies").isNotEmpty();
        Set<String> away = Stream.concat(own.stream().flatMap(attack -> attack.behind().stream()), Stream.of(rule))
                .map(one -> "holdpoint-" + one.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
        away.forEach(rules::remove);
        Wait.until(
                "an attack gets through without " + rule,
                SOON,
                () -> own.stream().anyMatch(attack -> scene.send(attack).gotThrough(attack)));
        rules.restore();
        Wait.until(
                "the same attacks are denied with " + rule,
                SOON,
                () -> own.stream().allMatch(attack -> scene.send(attack).deniedBy(attack.denied())));
    }
}
