package dev.holdpoint.app.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Sarif;
import dev.holdpoint.cli.check.CheckCommand;
import dev.holdpoint.cli.check.ReviewCommand;
import dev.holdpoint.core.testing.FuzzBudget;
import dev.holdpoint.core.testing.Seeds;
import dev.holdpoint.review.text.Corpus;
import dev.holdpoint.review.text.PlanSummary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No secret that an engine marks is in anything that a command says of a plan. */
@Tag("slow")
class LeaksTest {
    @TempDir
    private Path folder;

    /** The fixed seeds put a secret in a firewall rule's protocol, and an escaped one in a value that a finding quotes. */
    static LongStream seeds() {
        return LongStream.concat(
                LongStream.rangeClosed(1, FuzzBudget.tries(12)), LongStream.of(5_021_734_509_373L, 3_081_073_373L));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void what_is_planted_in_a_real_plan_does_not_leave(long seed) throws IOException {
        List<String> plans = Corpus.plans();
        String name = plans.get(new Random(seed).nextInt(plans.size()));
        Planted planted = new Planted(seed);
        byte[] json = planted.in(Corpus.bytes(name));
        String plan = Files.write(folder.resolve("plan.json"), json).toString();
        String state =
                Files.write(folder.resolve("state"), planted.state("l", 7)).toString();

        for (String format : List.of("text", "json", "sarif")) {
            for (List<String> given : List.of(List.of(plan), List.of(plan, "--state", state))) {
                String[] arguments =
                        Stream.concat(given.stream(), Stream.of("-o", format)).toArray(String[]::new);
                Cli said = Cli.run(new CheckCommand(), arguments);
                assertThat(said.exit()).as(said.output()).isIn(0, 3, 4);
                if (format.equals("sarif")) {
                    assertThat(Sarif.problems(said.output())).as(name).isEmpty();
                }
                planted.areNotIn("check -o " + format + " of " + name, said.output());
            }
        }
        for (String format : List.of("text", "diff", "tfplan")) {
            Cli said = Cli.run(new ReviewCommand(), plan, "--state", state, "-o", format);
            assertThat(said.output()).containsAnyOf("aws_iam_role_policy.told", "the plan has errors");
            planted.areNotIn("review -o " + format + " of " + name, said.output());
        }
        planted.areNotIn(
                "the redacted plan of " + name,
                new String(PlanSummary.of(Corpus.model(json, Optional.empty())), StandardCharsets.UTF_8));
    }

    @Test
    @Tag("long")
    void nor_do_hundreds_of_others() throws IOException {
        assumeTrue(Boolean.getBoolean("holdpoint.full"), "500 planted plans run with -Dholdpoint.full=true");
        long first = Seeds.ofCommit();
        for (long seed = first; seed < first + 500; seed++) {
            try {
                what_is_planted_in_a_real_plan_does_not_leave(seed);
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }
}
