package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.AddressText;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DataLossTest {
    private static ReviewModel model(String plan) {
        Subject subject = new Subject("agents", "drop", 1, "Drop it", "Unused.", "agent", "holdpoint/agents/drop");
        return Corpus.model(Corpus.bytes(plan + ".json"), Optional.of(subject));
    }

    /** As under a lifted guard. */
    private static ReviewModel approvable(String plan, Tier tier) {
        ReviewModel it = model(plan);
        return new ReviewModel(
                it.seen(),
                new Verdict.Humans(tier, List.of()),
                it.quorum(),
                it.standing(),
                it.redactor(),
                it.subject(),
                it.place(),
                it.remarks(),
                true,
                false,
                false);
    }

    @Test
    void only_resources_with_data_in_an_approvable_critical_plan_are_asked_for() {
        assertThat(DataLoss.toConfirm(approvable("03-destroy-all", Tier.CRITICAL)))
                .contains("aws_db_instance.prod", "aws_s3_bucket.uploads", "aws_kms_key.main")
                .doesNotContain("aws_security_group.db");
        assertThat(DataLoss.toConfirm(approvable("05-replace-db-encrypted", Tier.CRITICAL)))
                .containsExactly("aws_db_instance.prod");
        assertThat(DataLoss.toConfirm(approvable("17-delete-db-block", Tier.NORMAL)))
                .isEmpty();
        assertThat(DataLoss.toConfirm(model("17-delete-db-block")))
                .as("refused")
                .isEmpty();
        assertThat(DataLoss.toConfirm(model("08-deletion-protection-off"))).isEmpty();
    }

    @Test
    void the_review_says_what_to_type_and_a_copy_of_it_confirms_nothing() {
        String review = Review.of(approvable("17-delete-db-block", Tier.CRITICAL));

        assertThat(review)
                .contains(
                        "counts only if you type this address:** `aws_db_instance.prod`",
                        "`holdpoint approve` asks for each address");
        assertThat(AddressText.inReview(review)).isEmpty();
        assertThat(AddressText.inReview(review.replaceAll("(?m)^", "> "))).isEmpty();
    }

    private static List<String> differences(String earlier, String current) {
        return PlanComparison.between(PlanSummary.of(model(earlier)), PlanSummary.of(model(current)))
                .orElseThrow();
    }

    @Test
    void two_real_plans_are_compared_by_resource_action_and_attribute() {
        assertThat(differences("07-inplace-instance-class", "07-inplace-instance-class"))
                .isEmpty();
        assertThat(differences("07-inplace-instance-class", "17-delete-db-block"))
                .startsWith("`aws_db_instance.prod` has another action: delete instead of update.");
        assertThat(differences("07-inplace-instance-class", "08-deletion-protection-off"))
                .contains("`aws_db_instance.prod` differs in `deletion_protection`, `instance_class`.");
        assertThat(differences("07-inplace-instance-class", "13-sg-open-world"))
                .contains(
                        "`aws_security_group.db` is new in the plan: update.",
                        "`aws_db_instance.prod` is no longer in the plan (was update).");
        assertThat(PlanComparison.between(new byte[] {'{'}, PlanSummary.of(model("02-noop"))))
                .isEmpty();
    }

    @Test
    void a_truncated_resource_or_another_move_is_not_called_the_same() {
        String plan = """
                {"changes": [{"address": "a.big", "effect": "update", "attributesOmitted": 3},
                             {"address": "a.moved", "effect": "move", "previousAddress": "%s"}]}""";

        assertThat(PlanComparison.between(
                        plan.formatted("a.x").getBytes(StandardCharsets.UTF_8),
                        plan.formatted("a.y").getBytes(StandardCharsets.UTF_8)))
                .contains(List.of("`a.big` has too many attributes to compare.", "`a.moved` differs in `moved.from`."));
    }
}
