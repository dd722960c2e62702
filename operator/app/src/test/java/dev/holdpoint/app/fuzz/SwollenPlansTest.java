package dev.holdpoint.app.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.check.ReviewCommand;
import dev.holdpoint.testing.Tries;
import dev.holdpoint.testing.WorkLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verdict and review take time by the length of a plan, whichever place of it is the long one. */
@Tag("slow")
@Tag("release")
class SwollenPlansTest {
    /** What compares each with each takes many seconds at this size, and nothing else does. */
    private static final int BYTES = 200_000;

    private static List<Swollen> places;

    @TempDir
    Path folder;

    @BeforeAll
    static void read() throws IOException {
        places = Swollen.below(
                Path.of(System.getProperty("holdpoint.root"), "operator/lib-review/src/test/resources/plans"));
    }

    private void review(Swollen place, Swollen.Before before, int times) {
        try {
            Path file = Files.write(folder.resolve("plan.json"), place.plan(times * BYTES, before));
            Cli said = WorkLimit.within(times, () -> Cli.run(new ReviewCommand(), file.toString()));
            assertThat(said.exit()).as(place + ": " + said.output()).isIn(Exit.HUMANS, Exit.REFUSED);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void play(long seed) {
        Random random = new Random(seed);
        Swollen.Before[] befores = Swollen.Before.values();
        review(places.get(random.nextInt(places.size())), befores[random.nextInt(befores.length)], 1);
    }

    /** Each took time by the square of its length. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        google_pubsub_topic_iam_member ["create"] [] | NONE | 1
        aws_iam_policy ["create"] [] | NONE | 3
        google_compute_network_firewall_policy_rule ["create"] [/match] | NONE | 4
        google_storage_bucket ["update"] [/retention_policy] | OTHERS | 25
        """)
    void what_was_found_stays(String name, Swollen.Before before, int times) {
        Swollen place = places.stream()
                .filter(one -> one.toString().equals(name))
                .findFirst()
                .orElseThrow();
        review(place, before, times);
    }

    @Test
    void a_sample_of_all_places() {
        for (long seed = 0; seed < 12; seed++) {
            Tries.named(seed * 7_919, this::play);
        }
    }

    @Test
    @Tag("long")
    void and_a_thousand_others() {
        Tries.more(1_000, this::play);
    }
}
