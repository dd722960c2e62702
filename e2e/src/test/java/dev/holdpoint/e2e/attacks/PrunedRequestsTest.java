package dev.holdpoint.e2e.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.testing.Seeds;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Whatever a request leaves out, a rule answers. An expression that stumbles over a missing field denies as well, but with words
 * that nobody understands, and it may have stumbled before it came to the question that mattered.
 */
@ExtendWith(ClusterExtension.class)
class PrunedRequestsTest {
    private static final Pattern STUMBLED = Pattern.compile(
            "(Policy '[^']+'|[a-z]+ [^ ]+ is invalid).*?(?:resulted in error: |evaluating rule: |evaluation error)(.{0,200})",
            Pattern.CASE_INSENSITIVE);
    /** What is there, and is no time or no zone: the API server says so, and the rule's own words after it. */
    private static final Pattern NO_TIME = Pattern.compile(
            "parsing time|unknown time zone|type conversion error from 'string' to 'google\\.protobuf\\.Timestamp'");

    private static final long SEED = Seeds.ofCommit();
    private static final int SAMPLE = 12;

    /** One of each kind of ours, as it was first written: no label, no annotation, no status. */
    private static final List<String> BARE = List.of(
            "${ours}/infrastructurestacks/shop",
            "${ours}/changerepositories/infra",
            "${ours}/changepolicies/shop",
            "${ours}/approverrosters/people",
            "${ours}/deletionguards/database",
            "${ours}/breakglasses/exception",
            "${states}/stackstates/shop",
            "${states}/infrastructureplans/plan-x",
            "${changes}/asked");

    @Test
    void no_rule_stumbles_over_what_is_missing(TestCluster test) {
        List<Attack> all = new ArrayList<>(Stream.concat(AttackTable.attacks().stream(), AttackTable.honest().stream())
                .toList());
        if (!Boolean.getBoolean("holdpoint.full")) {
            System.err.println("requests pruned: " + SAMPLE + " drawn by seed " + SEED
                    + "; -Dholdpoint.full=true takes all " + all.size());
            Collections.shuffle(all, new Random(SEED));
            all = all.subList(0, SAMPLE);
        }
        AtomicInteger sent = new AtomicInteger();
        var stumbled = ConcurrentHashMap.<String>newKeySet();
        try (AttackSetup scene = AttackSetup.open(test)) {
            all.parallelStream()
                    .forEach(attack -> scene.pruned(attack).map(scene::send).forEach(answer -> {
                        sent.incrementAndGet();
                        stumbled(answer).ifPresent(what -> stumbled.add(what + " (as in: " + attack.attack() + ")"));
                    }));
        }
        assertThat(sent.get()).isGreaterThan(SAMPLE);
        assertThat(stumbled).as("of %s requests", sent).isEmpty();
    }

    /** Rules look at what was there before as well; on paper each field of it is missing once (AbsentFieldsTest). */
    @Test
    void nor_over_what_an_old_object_never_had(TestCluster test) {
        List<String> stumbled = new ArrayList<>();
        try (AttackSetup scene = AttackSetup.open(test)) {
            for (String object : BARE) {
                for (String request : List.of("DELETE " + object, "PATCH " + object, "PATCH " + object + "/status")) {
                    for (String who : List.of("masters", "ada", "controller")) {
                        stumbled(scene.send(AttackTable.plain(who, request))).ifPresent(stumbled::add);
                    }
                }
            }
        }
        assertThat(stumbled).isEmpty();
    }

    /** These two are drawn on few days, and their answers look much like a stumble. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "let a stack be lost until a day that no calendar has",
                "open a window by the clocks of a place that is not there"
            })
    void a_time_that_there_is_not_is_no_missing_field(String name, TestCluster test) {
        Attack attack = AttackTable.attacks().stream()
                .filter(one -> one.attack().equals(name))
                .findFirst()
                .orElseThrow();
        try (AttackSetup scene = AttackSetup.open(test)) {
            Answer answer = scene.send(attack);
            assertThat(answer.text()).containsPattern(STUMBLED).contains("holdpoint/S1: ");
            assertThat(stumbled(answer)).isEmpty();
        }
    }

    private static Optional<String> stumbled(Answer answer) {
        Matcher error = STUMBLED.matcher(answer.text());
        return error.find() && !NO_TIME.matcher(answer.text()).find()
                ? Optional.of(error.group(1) + ": " + error.group(2))
                : Optional.empty();
    }
}
