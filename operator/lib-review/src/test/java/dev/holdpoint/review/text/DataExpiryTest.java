package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.verdict.check.LiftRequests;
import dev.holdpoint.core.verdict.dataloss.OutwardHarm;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.TestedBackup;
import dev.holdpoint.review.derive.VerdictFacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataExpiryTest {
    private static final String BUCKET = "module.files.aws_s3_bucket.this[0]";
    private static final String RULES = "aws_s3_bucket_lifecycle_configuration.files";
    private static final String DAY = "expiration: [{days: 1}]";

    private static GuardedPlan bucket() {
        return new GuardedPlan(BUCKET).has(BUCKET, "{id: files, bucket: files, arn: 'arn:aws:s3:::files'}");
    }

    private static String rule(String bucket, String rule) {
        return "{bucket: " + bucket + ", rule: [{" + (rule.contains("status") ? "" : "status: Enabled, ") + rule
                + "}]}";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            id: a | expiration: [{days: 365}], filter: [{prefix: tmp/}] | true
            expiration: [{days: 30}] | expiration: [{days: 29}] | true
            expiration: [{days: 30}] | expiration: [{days: UNKNOWN}] | true
            id: a, expiration: [{days: 30}] | id: b, expiration: [{days: 60}] | false
            status: Disabled, expiration: [{days: 30}] | expiration: [{days: 30}] | true
            id: a | status: Disabled, expiration: [{days: 1}] | false
            prefix: a/b/, expiration: [{days: 7}] | filter: [{prefix: a/}], expiration: [{days: 7}] | true
            prefix: a/, expiration: [{days: 7}] | filter: [{and: [{prefix: a/b/}]}], expiration: [{days: 7}] | false
            prefix: a/, expiration: [{days: 7}] | prefix: UNKNOWN, expiration: [{days: 7}] | true
            filter: [{tag: [{key: k, value: v}]}], expiration: [{days: 7}] | filter: [{and: [{tags: {k: v, l: w}}]}], expiration: [{days: 7}] | false
            filter: [{tag: [{key: k, value: v}]}], expiration: [{days: 7}] | expiration: [{days: 7}] | true
            expiration: [{date: '2030-01-01T00:00:00Z'}] | expiration: [{date: '2031-01-01T00:00:00Z'}] | false
            expiration: [{date: '2030-01-01T00:00:00Z'}] | expiration: [{date: '2029-01-01T00:00:00Z'}] | true
            id: a | noncurrent_version_expiration: [{noncurrent_days: 29}] | true
            id: a | noncurrent_version_expiration: [{noncurrent_days: 30}] | false
            noncurrent_version_expiration: [{noncurrent_days: 7}] | noncurrent_version_expiration: [{noncurrent_days: 14}] | false
            id: a | transition: [{days: 1, storage_class: GLACIER}] | false
            id: a | abort_incomplete_multipart_upload: [{days_after_initiation: 1}] | false
            id: a | expiration: [{days: 0, expired_object_delete_marker: true}] | false
            """)
    void a_bucket_needs_a_lift_only_if_more_expires(String before, String after, boolean lift) {
        bucket().updates(RULES, rule("files", before), rule("files", after)).assertNeedsLift(lift);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            age: 30, with_state: ANY | age: 60, with_state: UNKNOWN | false
            age: 30 | age: 0 | true
            age: 30, matches_prefix: [a/] | age: 30, matches_prefix: [a/, b/] | true
            age: 30, matches_prefix: [a/] | age: 30, matches_prefix: [a/, ''] | true
            age: 30, matches_suffix: [.a, .b] | age: 30, matches_suffix: [.a] | false
            age: 365 | days_since_noncurrent_time: 30 | false
            age: 365 | age: 30, with_state: ARCHIVED | true
            age: 365 | days_since_custom_time: 30, with_state: ARCHIVED | true
            age: 30, with_state: ARCHIVED | age: 60, with_state: ARCHIVED | false
            age: 365 | num_newer_versions: 1 | true
            age: 30, with_state: ARCHIVED | age: 30, with_state: ANY | true
            """)
    void all_conditions_of_a_google_rule_count(String before, String after, boolean lift) {
        String values = "{id: a, name: a, lifecycle_rule: [{action: [{type: Delete}], condition: [{@}]}]}";
        new GuardedPlan("*")
                .updates("google_storage_bucket.a", values.replace("@", before), values.replace("@", after))
                .assertNeedsLift(lift);
    }

    @Test
    void a_rule_may_move_from_the_bucket_into_its_own_resource() {
        new GuardedPlan(BUCKET)
                .has(BUCKET, "{id: files, bucket: files, lifecycle_rule: [{enabled: true, " + DAY + "}]}")
                .creates(RULES, rule("files", DAY))
                .assertNeedsLift(false);
    }

    @Test
    void an_old_rule_is_new_to_another_bucket() {
        bucket().creates(RULES, rule("scratch", DAY)).assertNeedsLift(false);
        bucket().with(
                        RULES,
                        GuardedPlan.yaml(rule("scratch", DAY)),
                        GuardedPlan.yaml(rule("files", DAY)),
                        "delete",
                        "create")
                .assertNeedsLift(true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            aws_s3_bucket.new.id | false
            local.name | false
            "${aws_s3_bucket.new.id}" | false
            try(aws_s3_bucket.new.id, null) | false
            one(aws_s3_bucket.new[*].id) | false
            join("", aws_s3_bucket.new[*].id) | false
            var.flag ? aws_s3_directory_bucket.none[0].bucket : aws_s3_bucket.new.id | false
            each.value.id | false
            aws_s3_bucket_versioning.new.bucket | false
            terraform_data.name.output | true
            replace(aws_s3_bucket.new.id, "new", "files") | true
            """)
    void an_unknown_name_is_harmless_if_it_is_that_of_a_new_bucket(String name, boolean lift) {
        String files = """
                variable "flag" { default = false }
                locals { name = aws_s3_bucket.new.id }
                resource "aws_s3_bucket" "new" { bucket = "new" }
                resource "aws_s3_bucket" "many" { for_each = toset(["a"]) }
                resource "aws_s3_directory_bucket" "none" { count = 0 }
                resource "aws_s3_bucket_versioning" "new" { bucket = aws_s3_bucket.new.id }
                resource "terraform_data" "name" { input = "files" }
                resource "aws_s3_bucket_lifecycle_configuration" "files" {
                  for_each = aws_s3_bucket.many
                  bucket   = %s
                }
                """.formatted(name);
        bucket().creates("aws_s3_bucket.new", "{id: UNKNOWN, bucket: new}")
                .has("aws_s3_bucket.many[\"old\"]", "{id: old}")
                .creates("aws_s3_bucket.many[\"a\"]", "{id: UNKNOWN}")
                .creates("aws_s3_bucket_versioning.new", "{bucket: UNKNOWN}")
                .creates(RULES + "[\"a\"]", rule("UNKNOWN", DAY))
                .written(Map.of("main.tf", ""), Map.of("main.tf", files))
                .assertNeedsLift(lift);
    }

    @Test
    void a_lift_allows_only_the_expiry_that_it_was_signed_for() {
        GuardedPlan signed = bucket().creates(RULES, rule("files", "prefix: tmp/, " + DAY));
        assertThat(signed.lifts()).singleElement().satisfies(it -> {
            assertThat(it.address()).isEqualTo(BUCKET);
            assertThat(it.scope().attributes())
                    .containsExactly("aws_s3_bucket_lifecycle_configuration.rule: current data, days 1, prefix tmp/");
        });
        assertThat(signed.outcome(GuardedPlan.lifted(signed.terms, signed.lifts(), false)))
                .isEqualTo("guarded");
        assertThat(bucket().creates(RULES, rule("files", DAY))
                        .outcome(GuardedPlan.lifted(signed.terms, signed.lifts(), true)))
                .isEqualTo("guarded");
    }

    @ParameterizedTest
    @CsvSource({"s3://vault/files, CRITICAL", "s3://files/backup, guarded", ", guarded"})
    void a_backup_counts_at_once_unless_it_expires_too(String copy, String outcome) {
        GuardedPlan plan = bucket().creates(RULES, rule("files", DAY));
        assertThat(plan.outcome(GuardedPlan.lifted(
                        plan.terms,
                        plan.lifts(),
                        it -> new GuardExemption(
                                Instant.EPOCH,
                                Optional.ofNullable(copy)
                                        .map(name -> new TestedBackup(name, Instant.EPOCH, Instant.EPOCH)),
                                Optional.of(it.scope()),
                                Optional.empty()))))
                .isEqualTo(outcome);
    }

    /** Recorded with OpenTofu 1.11.5 and the AWS provider 6.46.0 on moto. The provider fills in zeros and unknown values. */
    @Test
    void of_six_recorded_edits_only_the_new_and_the_wider_expiry_need_a_lift() throws IOException {
        Path folder = Corpus.folder().resolveSibling("expiry");
        GuardedPlan plan = new GuardedPlan("aws_s3_bucket.*")
                .written(Map.of("main.tf", ""), Map.of("main.tf", Files.readString(folder.resolve("main.tf"))));
        plan.json.setAll((ObjectNode)
                new ObjectMapper().readTree(folder.resolve("plan.json").toFile()));
        assertThat(plan.lifts())
                .extracting(LiftRequests.Request::address)
                .containsExactly("aws_s3_bucket.emptied", "aws_s3_bucket.wider");
        plan.assertNeedsLift(true);
    }

    @ParameterizedTest
    @CsvSource({
        "version, delete_after_days_since_creation, true",
        "snapshot, delete_after_days_since_creation_greater_than, false"
    })
    void an_azure_version_ages_while_it_is_current(String block, String age, boolean lift) {
        new GuardedPlan("azurerm_storage_account.a")
                .has("azurerm_storage_account.a", "{id: /subscriptions/1/a}")
                .creates(
                        "azurerm_storage_management_policy.a",
                        "{storage_account_id: /subscriptions/1/a, rule: [{enabled: true, actions: [{%s: [{%s: 30}]}]}]}"
                                .formatted(block, age))
                .assertNeedsLift(lift);
    }

    private static String inline(int days, String more) {
        return "{id: files, bucket: files, lifecycle_rule: [{enabled: true, expiration: [{days: " + days + "}]}" + more
                + "]}";
    }

    @ParameterizedTest
    @CsvSource({"8, '', true", "7, ', {enabled: false}', true", "7, '', false"})
    void an_inline_rule_drops_the_size_filter_of_a_lifecycle_configuration(int days, String more, boolean lift) {
        new GuardedPlan(BUCKET)
                .updates(BUCKET, inline(7, ""), inline(days, more))
                .has(RULES, rule("files", "filter: [{object_size_greater_than: 1000}], expiration: [{days: 7}]"))
                .assertNeedsLift(lift);
    }

    @ParameterizedTest
    @CsvSource({"'', true", "lifecycle_rule {}, false", "dynamic \"lifecycle_rule\" { for_each = [1] }, false"})
    void the_rules_in_a_bucket_count_only_if_they_were_written_there(String block, boolean lift) {
        String address = "aws_s3_bucket.a";
        String file = "resource \"aws_s3_bucket\" \"a\" {\nbucket = \"files\"\n@\n}\n";
        Map<String, String> base = Map.of("main.tf", file.replace("@", block));
        new GuardedPlan(address)
                .has(address, inline(1, ""))
                .creates(RULES, rule("files", DAY))
                .written(base, base)
                .assertNeedsLift(lift);
        new GuardedPlan(address)
                .updates(address, inline(7, ""), inline(8, ""))
                .written(base, Map.of("main.tf", file.replace("@", "lifecycle_rule {}")))
                .assertNeedsLift(lift);
        new GuardedPlan(address)
                .updates(address, inline(7, ""), inline(7, ""))
                .written(base, base)
                .assertNeedsLift(false);
    }

    @Test
    void an_age_that_derives_from_a_secret_is_in_no_finding_and_no_lift() {
        GuardedPlan plan = bucket().has("random_password.db", "{id: none, result: Planted0Example7}")
                .creates(RULES, rule("files", "expiration: [{days: 817}]"))
                .written(Map.of("main.tf", ""), Map.of("main.tf", """
                        resource "random_password" "db" {}
                        resource "aws_s3_bucket_lifecycle_configuration" "files" {
                          rule {
                            expiration { days = can(regex("^P", random_password.db.result)) ? 817 : 818 }
                          }
                        }
                        """));
        VerdictFacts.Judged judged = plan.judge(plan.terms);
        assertThat(plan.review()
                        + judged.raw()
                        + plan.lifts().getFirst().scope()
                        + OutwardHarm.of(judged.seen(), "staging", any -> true)
                                .getFirst()
                                .scope())
                .doesNotContain("817");
        plan.assertNeedsLift(true);
    }

    /** Otherwise a second change could declare the bucket's copy of the rule, and a third one edit it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        forget | filter: [{object_size_greater_than: 1000}], expiration: [{days: 7}] | true
        forget | filter: [{and: [{object_size_less_than: 1000}]}], expiration: [{days: 7}] | true
        forget | noncurrent_version_expiration: [{noncurrent_days: 7, newer_noncurrent_versions: 3}] | true
        forget | noncurrent_version_expiration: [{noncurrent_days: 30, newer_noncurrent_versions: 3}] | false
        forget | filter: [{prefix: tmp/, object_size_greater_than: 0, object_size_less_than: 0}], expiration: [{days: 7}] | false
        forget | filter: [{object_size_greater_than: 1000}], transition: [{days: 7}] | false
        delete | filter: [{object_size_greater_than: 1000}], expiration: [{days: 7}] | false
        """)
    void forgetting_a_filter_that_the_bucket_does_not_show_needs_a_lift(String action, String rule, boolean lift) {
        bucket().with(RULES, GuardedPlan.yaml(rule("files", rule)), null, action)
                .assertNeedsLift(lift);
    }
}
