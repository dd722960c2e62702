package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What somebody changes past the gate is judged as if it had been planned, by the built-in catalog. */
class DriftRulesTest {
    private static List<String> asked(String type, String before, String after, String configuration) {
        return said(type, before, after, configuration, "").stream()
                .filter(finding -> !finding.startsWith("drift NONE"))
                .toList();
    }

    private static List<String> said(String type, String before, String after, String configuration, String planned) {
        String json = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_drift": [{"address": "T.x",
                 "mode": "managed", "type": "T", "name": "x", "provider_name": "p",
                 "change": {"actions": ["update"], "before": B, "after": A}}], "resource_changes": [P],
                 "configuration": {"root_module": {"resources": [C]}}}""".replace("update", after.equals("null") ? "delete" : "update")
                .replace("B,", before + ",")
                .replace("A}", after + "}")
                .replace("[C]", "[" + configuration + "]")
                .replace("[P]", "[" + planned + "]")
                .replace("T.x", type + ".x")
                .replace("\"T\"", "\"" + type + "\"");
        return Corpus.model(json.getBytes(StandardCharsets.UTF_8), Optional.empty()).verdict().findings().stream()
                .map(finding -> finding.rule() + " " + finding.tier() + ": " + finding.saw())
                .toList();
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_db_instance | {"publicly_accessible": false} | {"publicly_accessible": true} | `publicly_accessible` becomes `true`, so it can be reached from outside.
        aws_cloudwatch_log_group | {"retention_in_days": 0} | {"retention_in_days": 1} | `retention_in_days` becomes `1`, so older logs are deleted.
        """)
    void it_is_asked_about(String type, String before, String after, String saw) {
        assertThat(asked(type, before, after, "")).containsExactly("drift HIGH: Changed outside Holdpoint: " + saw);
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_db_instance | {"publicly_accessible": true, "tags": {"a": "1"}, "latest_restorable_time": "1"} | {"publicly_accessible": true, "tags": {}, "latest_restorable_time": "2"}
        aws_security_group | {"ingress": [{"from_port": 22, "to_port": 22, "protocol": "tcp", "cidr_blocks": ["0.0.0.0/0"]}]} | {"ingress": []}
        """)
    void harmless_drift_is_not(String type, String before, String after) {
        assertThat(asked(type, before, after, "")).isEmpty();
    }

    /** Providers show the rules and policies that stand in resources of their own in the thing itself, one refresh later. */
    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_security_group | {"ingress": []} | {"ingress": [{"from_port": 22, "to_port": 22, "protocol": "tcp", "cidr_blocks": ["0.0.0.0/0"]}]} | opens tcp port 22 to the whole Internet.
        aws_s3_bucket | {"policy": ""} | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Principal\\": \\"*\\", \\"Action\\": \\"s3:GetObject\\", \\"Resource\\": \\"x\\"}}"} | it is open to everybody.
        """)
    void what_a_resource_of_the_stack_may_have_done_is_said_and_not_asked(
            String type, String before, String after, String saw) {
        assertThat(asked(type, before, after, "")).isEmpty();
        assertThat(said(type, before, after, "", "")).contains("drift NONE: Changed since the last apply: " + saw);
    }

    /** A wrong account, region or alias looks exactly like a loss. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_dynamodb_table | {"name": "a"} | drift CRITICAL: It stores data, and the refresh did not find it. The apply removes it from the state.
        acme_store | {"name": "a"} | drift HIGH: Its type is not in the catalog, and the refresh did not find it. The apply removes it from the state.
        aws_s3_bucket_public_access_block | {"bucket": "a"} | drift CRITICAL: Changed outside Holdpoint: this protection is destroyed, so its target is no longer protected.
        """)
    void what_vanished_is_asked_about(String type, String before, String finding) {
        assertThat(asked(type, before, "null", "")).containsExactly(finding);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_security_group | {"name": "a"}
        aws_ssm_parameter | {"name": "a", "type": "String"}
        local_sensitive_file | {"filename": "a"}
        """)
    void what_vanished_and_can_be_made_again_is_said(String type, String before) {
        assertThat(asked(type, before, "null", "")).isEmpty();
    }

    /** An empty database in place of the real one is what nobody may approve. */
    @Test
    void what_held_data_and_vanished_is_not_made_anew() {
        assertThat(said("aws_dynamodb_table", "{\"name\": \"a\"}", "null", "", made("{\"name\": \"a\"}")))
                .contains(
                        "reality-lost CRITICAL: The refresh did not find aws_dynamodb_table.x, which stores data, and the plan"
                                + " would recreate it empty.");
    }

    /** Whoever switched it off, the plan that switches it on again is the one to apply. */
    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        [{"status": "Enabled"}] | false
        [{"status": "Suspended"}] | true
        """)
    void a_protection_that_comes_back_as_it_was_is_not_asked_about(String planned, boolean asked) {
        String type = "aws_s3_bucket_versioning";
        String before = "{\"bucket\": \"a\", \"versioning_configuration\": [{\"status\": \"Enabled\"}]}";
        String after = "{\"bucket\": \"a\", \"versioning_configuration\": " + planned + "}";
        assertThat(said(type, before, "null", "", made(after)).stream()
                        .anyMatch(finding -> finding.startsWith("drift CRITICAL")))
                .isEqualTo(asked);
    }

    @Test
    void a_switch_that_the_plan_turns_back_is_not_asked_about() {
        String planned = """
                {"address": "aws_db_instance.x", "mode": "managed", "type": "aws_db_instance", "name": "x", "provider_name": "p",
                 "change": {"actions": ["update"], "before": {"deletion_protection": false}, "after": {"deletion_protection": true}}}""";
        String on = "{\"deletion_protection\": true}";
        String off = "{\"deletion_protection\": false}";
        assertThat(said("aws_db_instance", on, off, "", planned)).noneMatch(finding -> finding.startsWith("drift C"));
        assertThat(said("aws_db_instance", on, off, "", "")).anyMatch(finding -> finding.startsWith("drift C"));
    }

    private static String made(String after) {
        return """
                {"address": "T.x", "mode": "managed", "type": "T", "name": "x", "provider_name": "p",
                 "change": {"actions": ["create"], "before": null, "after": %s}}""".formatted(after);
    }

    /** The plan that closes a hole is the one that people must be able to apply. */
    @Test
    void what_the_plan_puts_back_is_not_asked() {
        String planned = """
                {"address": "aws_db_instance.x", "mode": "managed", "type": "aws_db_instance", "name": "x", "provider_name": "p",
                 "change": {"actions": ["update"], "before": {"publicly_accessible": true}, "after": {"publicly_accessible": false}}}""";
        String closed = "{\"publicly_accessible\": false}";
        String open = "{\"publicly_accessible\": true}";
        assertThat(said("aws_db_instance", closed, open, "", planned))
                .noneMatch(finding -> finding.startsWith("drift HIGH"));
        assertThat(said("aws_db_instance", closed, open, "", "")).anyMatch(finding -> finding.startsWith("drift HIGH"));
    }
}
