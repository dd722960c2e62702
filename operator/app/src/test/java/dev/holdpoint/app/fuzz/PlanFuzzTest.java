package dev.holdpoint.app.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.check.CheckCommand;
import dev.holdpoint.review.text.Corpus;
import dev.holdpoint.testing.Tries;
import dev.holdpoint.testing.WorkLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan that is not as an engine wrote it, through the door of {@code check}. */
class PlanFuzzTest {
    /** In all others something is done to things, and whatever else is said of that, somebody has to be asked. */
    private static final Set<String> HARMLESS = Set.of("02-noop.json", "34-refresh-only.json");

    private static final List<String> FORMATS = List.of("text", "json", "sarif");

    @Property(tries = 60, seed = "20261220", shrinking = ShrinkingMode.OFF)
    void a_spoiled_plan_is_an_error_with_a_place_or_asks_as_before(@ForAll long seed) {
        Tries.named(seed, PlanFuzzTest::play);
    }

    @Test
    @Tag("long")
    void so_are_thousands_of_others() {
        Tries.more(20_000, PlanFuzzTest::play);
    }

    private static void play(long seed) {
        Random random = new Random(seed);
        try {
            List<String> plans = Corpus.plans();
            String name = plans.get(random.nextInt(plans.size()));
            byte[] whole = Corpus.bytes(name);
            byte[] spoiled = random.nextBoolean() ? Spoiled.bytes(whole, random) : Spoiled.tree(whole, random);
            Cli said = check(spoiled, FORMATS.get(random.nextInt(FORMATS.size())));
            assertThat(said.exit()).as(name + ": " + said.output()).isIn(0, 2, 3, 4);
            if (said.exit() == Exit.BAD_INPUT) {
                assertThat(said.output()).containsPattern("^error: the plan .* cannot be read \\((line|the) .*\\): ");
            } else if (!HARMLESS.contains(name)) {
                assertThat(said.exit()).as(name + " asks nobody").isNotEqualTo(Exit.DONE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Cli check(byte[] plan, String format) throws IOException {
        Path file = Files.createTempFile("spoiled", ".json");
        try {
            Files.write(file, plan);
            return WorkLimit.within(() -> Cli.run(new CheckCommand(), file.toString(), "-o", format));
        } finally {
            Files.delete(file);
        }
    }

    /** Found by the mutations above: an engine's field in other letters is a field of a newer engine, and was passed over. */
    @Test
    void a_plan_that_has_lost_its_list_of_changes_is_not_taken_for_one_without_any() throws IOException {
        String plan = new String(Corpus.bytes("03-destroy-all.json"), StandardCharsets.UTF_8)
                .replace("\"resource_changes\"", "\"resource_chances\"")
                .replace("\"output_changes\"", "\"output_chances\"");
        Cli said = check(plan.getBytes(StandardCharsets.UTF_8), "text");
        assertThat(said.exit()).isEqualTo(Exit.HUMANS);
        assertThat(said.output()).contains("plan-incomplete", "something to apply, and the plan lists nothing");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"output_changes\": {\"a\": {\"actions\": [\"zap\"]}}",
                "\"resource_drift\": [{\"address\": \"t.n\", \"mode\": \"managed\", \"type\": \"t\", \"change\": {\"actions\": [\"zap\"]}}]"
            })
    void an_action_that_nobody_knows_is_refused_wherever_it_stands(String part) throws IOException {
        String plan =
                "{\"format_version\": \"1.2\", \"terraform_version\": \"1.11.4\", \"errored\": false, " + part + "}";
        Cli said = check(plan.getBytes(StandardCharsets.UTF_8), "text");
        assertThat(said.exit()).isEqualTo(Exit.REFUSED);
        assertThat(said.output()).contains("engine-unsupported");
    }
}
