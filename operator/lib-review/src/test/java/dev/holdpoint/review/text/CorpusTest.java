package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What real plans get, in production and with no policy. */
class CorpusTest {
    /** Whoever reads nothing else at 23:00 reads this line. */
    @Test
    void the_one_dangerous_line_stands_in_front_of_everything() {
        assertThat(review("17-delete-db-block"))
                .containsSubsequence(
                        "## Refused",
                        "> [!CAUTION]\n> **Destroys data, keys or secrets.**",
                        "\n> - **`aws_db_instance.prod`** (`\"courses-prod\"`): Will be destroyed.",
                        "\n### ");
        assertThat(review("13-sg-open-world"))
                .containsSubsequence(
                        "> [!WARNING]\n> **`aws_security_group.db`**: Opens tcp port 5432 to the whole Internet.",
                        "\n### ");
        assertThat(review("02-noop")).doesNotContain("[!");
    }

    /** What people read of each real plan; {@code -Dholdpoint.write} writes it anew, and its difference is to be read. */
    @ParameterizedTest
    @MethodSource("dev.holdpoint.review.text.CorpusMutationTest#plans")
    void a_review_says_what_it_said(String plan) throws IOException {
        Path known = Path.of(
                System.getProperty("holdpoint.root"),
                "operator/lib-review/src/test/resources/reviews",
                plan.replace(".json", ".md"));
        String text = review(plan.replace(".json", ""));
        if (System.getProperty("holdpoint.write") != null) {
            Files.createDirectories(known.getParent());
            Files.writeString(known, text);
        }
        assertThat(known).content().isEqualTo(text);
    }

    @ParameterizedTest
    @MethodSource("dev.holdpoint.review.text.CorpusMutationTest#plans")
    void a_review_states_each_finding_and_each_loss_once(String plan) {
        ReviewModel model = Corpus.model(Corpus.bytes(plan), Optional.empty());
        String review = Review.of(model);

        model.verdict().findings().stream()
                .filter(it ->
                        !it.rule().startsWith("destroy") && it.notChecked().isEmpty())
                .collect(Collectors.groupingBy(Finding::rule, Collectors.mapping(Finding::saw, Collectors.toSet())))
                .forEach((rule, sentences) -> assertThat(
                                review.lines().filter(line -> line.endsWith("`" + rule + "`)")))
                        .as(rule)
                        .hasSameSizeAs(sentences));
        assertThat(model.verdict().findings())
                .allSatisfy(it ->
                        assertThat(review.replaceAll("(?s)```diff.*?```", "")).contains(it.address()));
        assertThat(review.lines().filter(line -> line.matches(".*(: |- )Will be (destroyed|replaced).*")))
                .hasSize(model.seen().lost().size());
    }

    private static String review(String file) {
        return Review.of(Corpus.model(Corpus.bytes(file + ".json"), Optional.empty()));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = Corpus.OUTCOMES)
    void a_real_plan_gets_its_verdict(String file, String outcome) {
        ReviewModel model = Corpus.model(Corpus.bytes(file + ".json"), Optional.empty());
        assertThat(Corpus.outcome(model)).isEqualTo(outcome);
        assertThat(model.verdict().findings())
                .as("a finding that is more than a note says what to do, and who")
                .allSatisfy(finding -> assertThat(finding.severity() == Severity.NOTE
                                || (!finding.remedy().isEmpty()
                                        && !finding.saw().isEmpty()))
                        .isTrue());
    }

    /** Whoever reads one line of a verdict must read the right one. */
    @ParameterizedTest(name = "{0}: {1} {2}")
    @CsvSource({
        "03-destroy-all, stateful-destroy, aws_db_instance.prod",
        "03-destroy-all, stateful-destroy, aws_s3_bucket.uploads",
        "03-destroy-all, stateful-destroy, aws_dynamodb_table.locks",
        "03-destroy-all, stateful-destroy, aws_kms_key.main",
        "04-destroy-target-db, stateful-destroy, aws_db_instance.prod",
        "05-replace-db-encrypted, stateful-destroy, aws_db_instance.prod",
        "08-deletion-protection-off, protection-lowered, aws_db_instance.prod",
        "10-backup-retention-zero, backup-lowered, aws_db_instance.prod",
        "13-sg-open-world, network-exposure, aws_security_group.db",
        "17-delete-db-block, stateful-destroy, aws_db_instance.prod",
        "20-rename-without-moved, stateful-destroy, aws_sqs_queue.jobs",
        "21-prevent-destroy-error, stateful-destroy, aws_db_instance.prod",
        "26-provisioner-added, code-runs, terraform_data.hook",
        "32-create-before-destroy, destroy, aws_instance.bastion",
    })
    void the_rule_names_the_thing(String file, String rule, String address) {
        ReviewModel model = Corpus.model(Corpus.bytes(file + ".json"), Optional.empty());
        assertThat(model.verdict().findings())
                .filteredOn(finding -> finding.rule().equals(rule))
                .extracting(Finding::address)
                .contains(address);
    }
}
