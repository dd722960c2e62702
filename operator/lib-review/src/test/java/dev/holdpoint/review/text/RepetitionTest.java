package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.plan.EffectCounts;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.derive.VerdictFacts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A review says each sentence and shows each diff once, and still names every resource. */
class RepetitionTest {
    private static GuardedPlan ledgers(int count) {
        GuardedPlan plan = new GuardedPlan("acme_ledger.part");
        for (int i = 0; i < count; i++) {
            plan.updates(
                    "acme_ledger.part[" + i + "]",
                    "{name: p" + i + ", layout: rows}",
                    "{name: p" + i + ", layout: columns}");
        }
        return plan;
    }

    @Test
    void equal_findings_and_diffs_appear_once_and_a_different_one_stays_apart() {
        String review = ledgers(9)
                .updates(
                        "acme_ledger.part[9]",
                        "{name: p9, layout: rows, shards: 1}",
                        "{name: p9, layout: columns, shards: 2}")
                .review();

        assertThat(review)
                .containsOnlyOnce("updating `layout`. ")
                .containsOnlyOnce("updating `layout`, `shards`")
                .contains("Each of 9 resources");
        assertThat(Review.diffIn(review).lines().filter(line -> line.startsWith("! resource")))
                .hasSize(2);
        for (int i = 1; i < 9; i++) {
            assertThat(review)
                    .contains(
                            "`acme_ledger.part[" + i + "]`",
                            "# (same diff: acme_ledger.part[" + i + "], name = \"p" + i + "\")");
        }
    }

    @Test
    void json_and_the_complete_diff_keep_an_entry_for_each_resource() throws IOException {
        GuardedPlan plan = ledgers(9);
        VerdictFacts.Judged judged = plan.judge(plan.terms);
        ReviewModel model = TemplatePlan.model(judged.shown(), judged.raw());

        assertThat(GuardedPlan.YAML
                        .readTree(VerdictJson.of(model.verdict(), model.quorum(), EffectCounts.of(model.plan())))
                        .findValuesAsText("rule"))
                .filteredOn("guarded-update"::equals)
                .hasSize(9);
        assertThat(new String(CompleteDiff.of(model), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("! resource")))
                .hasSize(9);
    }

    @Test
    void a_long_list_of_addresses_hides_no_other_finding() {
        String review = ledgers(2_000)
                .updates("acme_ledger.part[2000]", "{shards: 1}", "{shards: 2}")
                .review();

        assertThat(review)
                .hasSizeLessThanOrEqualTo(Review.LIMIT)
                .contains("Each of 2000 resources", "updating `shards`")
                .containsPattern("` and \\d+ more below");
    }

    @Test
    void resources_whose_access_differs_are_not_folded() {
        assertThat(new GuardedPlan("aws_ebs_volume.other")
                        .updates("acme_rule.a", "{source: office, port: 1}", "{source: office, port: 22}")
                        .updates("acme_rule.b", "{source: anywhere, port: 1}", "{source: anywhere, port: 22}")
                        .review())
                .contains("office", "anywhere")
                .doesNotContain("same diff");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        update | app web | The output `vpc` changes. The stacks `app`, `web` read this stack's outputs, and will plan with the new values.
        delete | app     | The output `vpc` is removed. The stack `app` reads this stack's outputs, and cannot be planned while it uses a removed one.
        create | app     |
        update |         |
        """)
    void a_changed_output_names_the_stacks_that_read_it(String action, String consumers, String note) {
        GuardedPlan plan = new GuardedPlan("aws_ebs_volume.other").has("aws_ebs_volume.other", "{id: vol-1}");
        plan.json.set("output_changes", GuardedPlan.yaml("{vpc: {actions: [" + action + "], before: a, after: b}}"));
        StackSpec stack = new StackSpec();
        stack.outputConsumers = consumers == null ? null : List.of(consumers.split(" "));

        Verdict verdict = plan.judge(EffectivePolicies.of(Optional.of(stack), List.of(), Map.of(), GuardedPlan.CATALOG))
                .raw();

        assertThat(verdict.tier()).isEqualTo(Tier.NORMAL);
        assertThat(verdict.findings().stream()
                        .filter(it -> it.rule().equals("output-changed"))
                        .map(Finding::saw))
                .containsExactlyElementsOf(Stream.ofNullable(note).toList());
    }

    @Test
    void equal_losses_share_their_sentences() {
        GuardedPlan plan = new GuardedPlan("aws_s3_bucket.old");
        for (int i = 0; i < 4; i++) {
            plan.with("aws_s3_bucket.old[" + i + "]", GuardedPlan.yaml("{bucket: b" + i + "}"), null, "delete");
        }

        assertThat(plan.review())
                .containsOnlyOnce("Will be destroyed. It stores data.")
                .containsOnlyOnce("the guard 'shop-data' covers it")
                .contains("**`aws_s3_bucket.old[3]`** (`\"b3\"`), each:");
    }
}
