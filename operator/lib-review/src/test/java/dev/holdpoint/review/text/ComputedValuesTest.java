package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An unknown value counts only if the configuration may set it. */
class ComputedValuesTest {
    private static final String TYPE = "aws_s3_bucket_server_side_encryption_configuration";
    private static final String RULE =
            "{bucket: b, rule: [{apply_server_side_encryption_by_default: [{sse_algorithm: AES256, kms_master_key_id: %s}]}]}";

    private static GuardedPlan plan() {
        return new GuardedPlan("aws_ebs_volume.other").has("aws_ebs_volume.other", "{id: vol-1}");
    }

    private static Map<String, String> files(String type, String body) {
        return Map.of(
                "main.tf",
                "variable \"key\" { default = null }\nresource \"%s\" \"it\" {\n%s\n}\n"
                        .formatted(type, body.replace(';', '\n')));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rule {; BLOCK { sse_algorithm = "AES256" }; }                                                         | NORMAL
        rule {; BLOCK { KEY = var.key }; }                                                                    | NORMAL
        dynamic "rule" {; for_each = [{ a = 1 }]; content {; BLOCK { KEY = try(rule.value.key, null) }; }; }  | NORMAL
        rule {; BLOCK { KEY = aws_kms_key.new.arn }; }                                                        | HIGH
        rule {; BLOCK { KEY = var.key == null ? uuid() : null }; }                                            | HIGH
        rule {; dynamic "BLOCK" {; for_each = [1]; content { KEY = aws_kms_key.new.arn }; }; }                | HIGH
        dynamic "rule" {; for_each = aws_kms_key.new; iterator = var; content {; BLOCK { KEY = var.key }; }; } | HIGH
        rule = [{ BLOCK = [{ KEY = aws_kms_key.new.arn }] }]                                                  | HIGH
        rule {; BLOCK {; _ { KEY = aws_kms_key.new.arn }; }; }                                                | HIGH
        """)
    void a_nested_key_counts_if_the_files_may_set_it(String body, String tier) {
        Map<String, String> files = files(
                TYPE,
                body.replace("BLOCK", "apply_server_side_encryption_by_default").replace("KEY", "kms_master_key_id"));
        GuardedPlan updated = plan().updates(TYPE + ".it", RULE.formatted("''"), RULE.formatted("UNKNOWN"))
                .written(files, files);
        GuardedPlan created =
                plan().creates(TYPE + ".it", RULE.formatted("UNKNOWN")).written(files, files);

        assertThat(List.of(updated.outcome(updated.terms), created.outcome(created.terms)))
                .containsOnly(tier);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [{sse_algorithm: {constant_value: AES256}}]                  | NORMAL
        [{kms_master_key_id: {references: [aws_kms_key.new.arn]}}]   | HIGH
        []                                                           | HIGH
        """)
    void without_the_files_the_plan_must_show_every_block(String blocks, String tier) {
        GuardedPlan plan = plan().updates(TYPE + ".it", RULE.formatted("''"), RULE.formatted("UNKNOWN"));
        plan.json.set(
                "configuration",
                GuardedPlan.yaml(
                        "{root_module: {resources: [{address: %s.it, expressions: {rule: [{apply_server_side_encryption_by_default: %s}]}}]}}"
                                .formatted(TYPE, blocks)));

        assertThat(plan.outcome(plan.terms)).isEqualTo(tier);
    }

    @Test
    void a_new_block_still_shows_through_its_computed_attribute() {
        Map<String, String> files = files("google_compute_instance", "network_interface {; access_config {}; }");

        assertThat(plan().updates(
                                "google_compute_instance.it",
                                "{network_interface: [{access_config: []}]}",
                                "{network_interface: [{access_config: [{network_tier: UNKNOWN}]}]}")
                        .written(files, files)
                        .review())
                .contains("network-exposure");
    }

    @ParameterizedTest
    @CsvSource({"settings {}, NORMAL", "settings { layout = 1 }, HIGH"})
    void a_guard_asks_about_a_nested_argument_that_is_removed(String before, String tier) {
        GuardedPlan plan = new GuardedPlan("acme_store.it")
                .updates("acme_store.it", "{settings: [{layout: 1}]}", "{settings: [{layout: UNKNOWN}]}")
                .written(files("acme_store", before), files("acme_store", "settings {}"));

        assertThat(plan.outcome(plan.terms)).isEqualTo(tier);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        aws_instance                 | associate_public_ip_address | {}                                         | null | NORMAL
        aws_instance                 | associate_public_ip_address | {open: {constant_value: null}}             | null | NORMAL
        aws_instance                 | associate_public_ip_address | {open: {references: [var.unset]}}          | null | NORMAL
        aws_instance                 | associate_public_ip_address | {open: {references: [var.given]}}          | null | HIGH
        aws_instance                 | associate_public_ip_address | {open: {references: [aws_vpc.new.id]}}     | null | HIGH
        aws_instance                 | associate_public_ip_address | {open: {}}                                 | null | HIGH
        aws_instance                 | associate_public_ip_address | {open: {constant_value: null}}             | true | HIGH
        google_compute_forwarding_rule | load_balancing_scheme     | {}                                         | null | NORMAL
        azurerm_mysql_flexible_server | public_network_access      | {}                                         | null | NORMAL
        azurerm_mysql_flexible_server | public_network_access      | {open: {references: [local.open]}}         | null | HIGH
        """)
    void a_module_variable_that_stays_null_sets_nothing(
            String type, String argument, String passed, String fallback, String tier) {
        GuardedPlan plan = plan().creates("module.m." + type + ".it", "{" + argument + ": UNKNOWN}");
        plan.json.set("variables", GuardedPlan.yaml("{unset: {value: null}, given: {value: true}}"));
        plan.json.set("configuration", GuardedPlan.yaml("""
                root_module:
                  variables: {unset: {default: null}, given: {default: null}}
                  module_calls:
                    m:
                      expressions: %s
                      module:
                        resources: [{address: %s.it, expressions: {%s: {references: [var.open]}}}]
                        variables: {open: {default: %s}}
                """.formatted(passed, type, argument, fallback)));

        assertThat(plan.outcome(plan.terms)).isEqualTo(tier);
    }
}
