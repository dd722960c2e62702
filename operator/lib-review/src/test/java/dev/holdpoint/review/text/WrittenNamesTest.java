package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.engine.PlanJson;
import dev.holdpoint.review.scan.StaticScan;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value that is known only after apply is what the configuration makes of it, and plans show only of what. */
class WrittenNamesTest {
    private static final EffectivePolicy TERMS = new EffectivePolicy(
            true, List.of(), EffectivePolicy.MassDestroy.DEFAULT, EffectivePolicy.Permits.NONE, CatalogFiles.load());

    private static final String POLICY = """
            {"Statement": {"Effect": "Allow", "Action": "sqs:SendMessage", "Resource": "arn:aws:sqs:a:1:q"}}""";

    private static CheckInput made(String type, String attribute, String value, String of, String ofAttributes) {
        return read(json(type, attribute, value, of, ofAttributes));
    }

    private static String json(String type, String attribute, String value, String of, String ofAttributes) {
        boolean known = !value.isEmpty();
        return """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "OF.new", "mode": "managed", "type": "OF", "name": "new", "provider_name": "p",
                  "change": {"actions": ["create"], "before": null, "after": ATTRIBUTES, "after_unknown": {"id": true, "arn": true}}},
                 {"address": "TYPE.x", "mode": "managed", "type": "TYPE", "name": "x", "provider_name": "p",
                  "change": {"actions": ["create"], "before": null, "after": AFTER, "after_unknown": UNKNOWN}}],
                 "configuration": {"root_module": {"resources": [{"address": "TYPE.x", "mode": "managed", "type": "TYPE",
                  "expressions": {"NAME": {"references": ["OF.new.arn", "OF.new"]}}}]}}}""".replace("TYPE", type)
                .replace("OF", of)
                .replace("ATTRIBUTES", ofAttributes)
                .replace(
                        "AFTER",
                        "{\"rule\": [{\"expiration\": [{\"days\": 1}]}], \"policy\": \"{}\", \"roles\": [\"app\"]"
                                + (known ? ", \"NAME\": \"" + value + "\"" : "") + "}")
                .replace("UNKNOWN", known ? "{}" : "{\"NAME\": true}")
                .replace("NAME", attribute);
    }

    static CheckInput read(String json) {
        if (!(PlanJson.read(json.getBytes(StandardCharsets.UTF_8)) instanceof PlanReading.Sound(var plan))) {
            throw new AssertionError("not a plan: " + json);
        }
        return CheckInput.of(plan, TERMS).after(List.of());
    }

    static CheckInput written(CheckInput seen, String type, String attribute, String expression) {
        String main = "resource \"" + type + "\" \"x\" {\n  " + attribute + " = " + expression + "\n}\n";
        List<TreeEntry> files =
                List.of(new TreeEntry("main.tf", TreeEntry.REGULAR, main.getBytes(StandardCharsets.UTF_8)));
        if (!(Tree.read(files) instanceof Tree.Reading.Sound(Tree tree))) {
            throw new AssertionError("not a tree");
        }
        return seen.written(StaticScan.source(tree, new StackSpec()));
    }

    private static List<String> asked(CheckInput seen) {
        return Checks.judge(seen).findings().stream()
                .filter(finding -> finding.severity() != Severity.NOTE)
                // None of these plans has a state, which is another rule's business.
                .filter(finding -> !finding.rule().equals("state-lost"))
                .map(finding -> finding.rule() + ": " + finding.saw())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_iam_policy.new.arn |
        replace(aws_iam_policy.new.arn, "/.+/", "arn:aws:iam::aws:policy/AdministratorAccess") | identity-widened: `policy_arn` becomes known only after apply.
        aws_iam_policy.new.description | identity-widened: `policy_arn` becomes known only after apply.
        """)
    void a_policy_that_is_attached_is_the_one_that_was_read(String expression, String finding) {
        CheckInput seen = made(
                "aws_iam_role_policy_attachment",
                "policy_arn",
                "",
                "aws_iam_policy",
                "{\"policy\": \"" + POLICY.replace("\"", "\\\"") + "\"}");
        assertThat(asked(seen)).as("without the tree").isEmpty();
        assertThat(asked(written(seen, "aws_iam_role_policy_attachment", "policy_arn", expression)))
                .isEqualTo(finding == null ? List.of() : List.of(finding));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        aws_iam_policy.new[each.key].arn | 0
        aws_iam_policy.new[local.which].arn | 1
        """)
    void one_more_instance_may_be_given_to_somebody_but_not_the_old_one_beside_it(String expression, int findings) {
        String policy = "{\"policy\": \"" + POLICY.replace("\"", "\\\"") + "\"}";
        CheckInput seen = read(json("aws_iam_role_policy_attachment", "policy_arn", "", "aws_iam_policy", policy)
                .replace("\"address\": \"aws_iam_policy.new\"", "\"address\": \"aws_iam_policy.new[1]\"")
                .replace(
                        "\"configuration\"",
                        "\"prior_state\": {\"values\": {\"root_module\": {\"resources\": [{\"mode\": \"managed\","
                                + " \"address\": \"aws_iam_policy.new[0]\"}]}}}, \"configuration\""));
        String counted = expression + "\n}\nresource \"aws_iam_policy\" \"new\" {\n  count = 2";
        assertThat(asked(written(seen, "aws_iam_role_policy_attachment", "policy_arn", counted)))
                .filteredOn(one -> one.startsWith("identity-widened"))
                .hasSize(findings);
    }

    /** Since version 6 of the AWS provider each thing may have a region of its own, as each of Google's has a project. */
    @ParameterizedTest
    @CsvSource({"region, here, 0", "region, there, 1", "project, here, 0", "project, there, 1"})
    void a_namesake_in_another_place_is_another_thing(String place, String value, int findings) {
        String type = "aws_ecr_lifecycle_policy";
        CheckInput seen = read(json(
                        type,
                        "repository",
                        "orders",
                        "aws_ecr_repository",
                        "{\"name\": \"orders\", \"" + place + "\": \"" + value + "\"}")
                .replace("\"roles\":", "\"" + place + "\": \"here\", \"roles\":"));
        assertThat(asked(written(seen, type, "repository", "aws_ecr_repository.new.name")))
                .hasSize(findings);
    }

    @ParameterizedTest
    @CsvSource({"aws_subnet, true", "aws_default_subnet, false", "aws_default_vpc, false"})
    void what_is_made_by_taking_it_over_is_not_new(String of, boolean isNew) {
        String type = "aws_route_table_association";
        CheckInput seen = written(made(type, "subnet_id", "", of, "{}"), type, "subnet_id", of + ".new.id");
        assertThat(seen.made().newAt(of + ".new").isPresent()).isEqualTo(isNew);
    }

    @ParameterizedTest
    @CsvSource({"aws_lambda_function, arn, 0", "aws_lambda_function, description, 1"})
    void a_schedule_is_aimed_at_a_thing_only_by_the_name_that_its_provider_gives(String of, String name, int findings) {
        String type = "aws_cloudwatch_event_target";
        assertThat(asked(written(made(type, "arn", "", of, "{}"), type, "arn", of + ".new." + name)))
                .filteredOn(one -> one.startsWith("acts-later"))
                .hasSize(findings);
    }

    @ParameterizedTest
    @CsvSource({"description, 0", "arn, 1"})
    void an_arn_that_somebody_wrote_is_nobodys_name(String written, int findings) {
        String type = "aws_lambda_permission";
        String both = "aws_sns_topic_policy.new.arn\n}\nresource \"aws_sns_topic_policy\" \"new\" {\n  " + written
                + " = local.any";
        assertThat(asked(written(made(type, "principal", "", "aws_sns_topic_policy", "{}"), type, "principal", both)))
                .filteredOn(one -> one.startsWith("network-exposure"))
                .hasSize(findings);
    }

    @Test
    void nobody_read_the_policy_that_is_only_replaced() {
        String powerful =
                "{\"policy\": \"" + POLICY.replace("sqs:SendMessage", "*").replace("\"", "\\\"") + "\"}";
        String json = json("aws_iam_role_policy_attachment", "policy_arn", "", "aws_iam_policy", powerful);
        CheckInput replaced = read(json.replaceFirst(
                "\\[\"create\"], \"before\": null",
                Matcher.quoteReplacement("[\"create\", \"delete\"], \"before\": " + powerful)));
        assertThat(asked(written(replaced, "aws_iam_role_policy_attachment", "policy_arn", "aws_iam_policy.new.arn")))
                .contains("identity-widened: `policy_arn` becomes known only after apply.");
    }

    @Test
    void a_harmless_new_policy_may_be_given_to_somebody() {
        String policy = "{\"policy\": \"" + POLICY.replace("\"", "\\\"") + "\"}";
        CheckInput seen = made("aws_iam_policy_attachment", "policy_arn", "", "aws_iam_policy", policy);
        assertThat(asked(written(seen, "aws_iam_policy_attachment", "policy_arn", "aws_iam_policy.new.arn")))
                .isEmpty();
    }

    /** Each region and account has its own. */
    @Test
    void a_registry_is_the_new_one_only_where_it_is_named_as_that() {
        String type = "aws_ecr_lifecycle_policy";
        CheckInput seen = made(type, "repository", "orders", "aws_ecr_repository", "{\"name\": \"orders\"}");
        assertThat(asked(written(seen, type, "repository", "aws_ecr_repository.new.name")))
                .isEmpty();
        assertThat(asked(written(seen, type, "repository", "\"orders\""))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_s3_bucket.new.id | false
        replace(aws_s3_bucket.new.id, "/.+/", "orders") | true
        """)
    void an_expiry_for_a_bucket_that_was_there_is_asked_about(String expression, boolean asked) {
        CheckInput seen = made("aws_s3_bucket_lifecycle_configuration", "bucket", "", "aws_s3_bucket", "{}");
        assertThat(asked(seen)).as("without the tree").isEmpty();
        assertThat(asked(written(seen, "aws_s3_bucket_lifecycle_configuration", "bucket", expression)))
                .hasSize(asked ? 1 : 0)
                .allMatch(one -> one.startsWith("acts-later"));
    }

    @Test
    void a_bucket_that_is_known_by_name_is_the_new_one_only_if_it_has_that_name() {
        String type = "aws_s3_bucket_lifecycle_configuration";
        assertThat(asked(made(type, "bucket", "fresh", "aws_s3_bucket", "{\"bucket\": \"fresh\"}")))
                .isEmpty();
        assertThat(asked(made(type, "bucket", "orders", "aws_s3_bucket", "{\"bucket\": \"fresh\"}")))
                .hasSize(1);
        assertThat(asked(made(type, "bucket", "orders", "aws_sqs_queue", "{\"name\": \"orders\"}")))
                .as("a queue may have any bucket's name")
                .hasSize(1);
    }
}
