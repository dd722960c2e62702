package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.e2e.forge.InPodLane;
import dev.holdpoint.review.text.EngineComparison;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares reviews with {@code show} and {@code show -json} of the same plan file, on a real engine. */
@InPodLane
class ReviewAgainstEngineTest {
    private static final Pattern HEADER = Pattern.compile("(?m)^  # (?=(?:data\\.)?terraform_)");

    @TempDir
    private Path folder;

    static LongStream seeds() {
        return LongStream.range(0, 30);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void random_values_are_shown_or_masked_for_a_reason(long seed) throws IOException {
        Random random = new Random(seed);
        StringBuilder before = new StringBuilder();
        StringBuilder after = new StringBuilder();
        for (int i = 0; i < 5; i++) {
            RandomEdit edit = RandomEdit.of(random, 3);
            String start =
                    "resource \"terraform_data\" \"r" + i + "\" {\n" + (i == 1 ? "triggers_replace" : "input") + " = ";
            before.append(i == 0 ? "" : start + edit.before() + "\n}\n");
            after.append(start + edit.after() + "\n}\n");
        }
        apply(before.toString());

        assertThat(compare(after.toString())).isNotEmpty().doesNotContain(RandomEdit.SECRET);
    }

    @Test
    void every_action_has_its_reason() throws IOException {
        String kept = """
                resource "terraform_data" "tainted" {}
                resource "terraform_data" "follower" {
                  lifecycle { replace_triggered_by = [terraform_data.tainted] }
                }
                """;
        apply(kept + """
                resource "terraform_data" "gone" {}
                resource "terraform_data" "old" {}
                resource "terraform_data" "counted" { count = 2 }
                resource "terraform_data" "keyed" { for_each = toset(["a", "b"]) }
                """);
        engine("taint", "terraform_data.tainted");

        assertThat(compare(kept + """
                resource "terraform_data" "counted" { count = 1 }
                resource "terraform_data" "keyed" { for_each = toset(["a"]) }
                resource "terraform_data" "renamed" {}
                moved {
                  from = terraform_data.old
                  to   = terraform_data.renamed
                }
                resource "terraform_data" "found" {}
                import {
                  to = terraform_data.found
                  id = "server-7"
                }
                data "terraform_remote_state" "later" {
                  backend    = "local"
                  config     = { path = "later.tfstate" }
                  depends_on = [terraform_data.tainted]
                }
                """))
                .contains(
                        "is tainted", "replace_triggered_by", "out of range", "has moved", "server-7", "later.tfstate");
    }

    /** Returns the review's entries for the resources that {@code show} prints. */
    private String compare(String configuration) throws IOException {
        Files.writeString(folder.resolve("main.tf"), configuration);
        engine("plan", "-out=plan");
        EngineComparison review =
                EngineComparison.of(engine("show", "-json", "plan").getBytes(StandardCharsets.UTF_8));
        String state = Files.readString(folder.resolve("terraform.tfstate"));
        StringBuilder entries = new StringBuilder();
        HEADER.splitAsStream(engine("show", "-no-color", "plan")).skip(1).forEach(shown -> {
            String entry = review.entry(shown.substring(0, shown.indexOf(' ')));
            entries.append(entry);
            RandomEdit.WORD
                    .matcher(shown)
                    .results()
                    .map(MatchResult::group)
                    .filter(word -> !state.contains(word))
                    .forEach(word ->
                            assertThat(entry).as("the engine shows%n%s", shown).contains(word));
        });
        return entries.toString();
    }

    private void apply(String configuration) throws IOException {
        Files.writeString(folder.resolve("main.tf"), configuration);
        engine("apply", "-auto-approve");
    }

    private String engine(String... arguments) throws IOException {
        Path settings = Files.writeString(folder.resolve("empty.tfrc"), "");
        return Processes.must(
                folder,
                Stream.concat(
                                Stream.of(
                                        "env",
                                        "TF_CLI_CONFIG_FILE=" + settings,
                                        PlayedPod.engine().toString()),
                                Stream.of(arguments))
                        .toArray(String[]::new));
    }
}
