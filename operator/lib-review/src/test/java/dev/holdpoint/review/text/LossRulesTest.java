package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.engine.PlanJson;
import dev.holdpoint.testing.WorkLimit;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What goes with a thing, by the built-in catalog and by what the thing itself says. */
class LossRulesTest {
    private static final String DISK = "{\"ebs_block_device\": [{\"delete_on_termination\": true}]}";

    private static byte[] plan(String type, String before, String after) {
        String actions = after.equals("null") ? "[\"delete\"]" : "[\"delete\", \"create\"]";
        return """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "%s.x", "mode": "managed", "type": "%s", "name": "x", "provider_name": "p",
                  "action_reason": "delete_because_no_resource_config",
                  "change": {"actions": %s, "before": %s, "after": %s}}]}""".formatted(type, type, actions, before, after).getBytes(StandardCharsets.UTF_8);
    }

    private static List<Finding> judged(byte[] json, List<Guard> guards) {
        EffectivePolicy terms = new EffectivePolicy(
                true,
                guards,
                new EffectivePolicy.MassDestroy(9, 100),
                EffectivePolicy.Permits.NONE,
                CatalogFiles.load());
        if (!(PlanJson.read(json) instanceof PlanReading.Sound(var plan))) {
            throw new AssertionError("not a plan");
        }
        return Checks.judge(CheckInput.of(plan, terms)).findings().stream()
                .filter(finding -> finding.severity() != Severity.NOTE)
                .toList();
    }

    private static List<String> rules(byte[] json, List<Guard> guards) {
        return judged(json, guards).stream().map(Finding::rule).toList();
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_instance | {"ebs_block_device": [{"delete_on_termination": false}, {"delete_on_termination": true}]} | null | stateful-destroy
        aws_instance | {"ebs_block_device": [{"delete_on_termination": false}], "root_block_device": [{"delete_on_termination": true}]} | null | destroy
        aws_route53_zone | {"name": "a", "force_destroy": false} | null | destroy
        azurerm_linux_virtual_machine | {"os_disk": [{"name": "a"}]} | {"os_disk": [{"name": "a"}]} | destroy
        azurerm_windows_virtual_machine | {"os_disk": [{"name": "a"}]} | null | destroy
        azurerm_virtual_machine | {"delete_os_disk_on_termination": true, "delete_data_disks_on_termination": false} | null | destroy
        azurerm_virtual_machine | {"delete_data_disks_on_termination": true} | null | stateful-destroy
        google_compute_instance | {"boot_disk": [{"auto_delete": true}]} | {"boot_disk": [{"auto_delete": true}]} | destroy
        aws_route53_zone | {"name": "a", "force_destroy": true} | null | stateful-destroy
        aws_s3_bucket_object | {"key": "a"} | null | stateful-destroy
        aws_redshift_cluster_snapshot | {"snapshot_identifier": "a"} | null | stateful-destroy
        aws_docdb_cluster_snapshot | {} | null | stateful-destroy
        aws_fsx_backup | {} | null | stateful-destroy
        aws_workspaces_workspace | {} | null | stateful-destroy
        acme_store | {"deletion_protection": true, "retention_days": 7} | null | destroy-of-unknown
        aws_ssm_parameter | {"name": "a", "type": "String", "value": "b"} | null | destroy
        aws_ssm_parameter | {"name": "a", "type": "StringList", "value": "b,c"} | null | destroy
        aws_ssm_parameter | {"name": "a", "type": "SecureString", "value": "b"} | null | stateful-destroy
        azurerm_storage_data_lake_gen2_filesystem | {"name": "a"} | null | stateful-destroy
        kubernetes_manifest | {"manifest": {"kind": "PersistentVolumeClaim"}} | null | stateful-destroy
        kubernetes_manifest | {"manifest": {"kind": "PersistentVolumeClaim"}} | {"manifest": {"kind": "ConfigMap"}} | stateful-destroy
        kubernetes_manifest | {"manifest": {"kind": "ConfigMap"}} | null | destroy
        kubernetes_manifest | {"manifest": {"kind": "Widget"}} | null | destroy-of-unknown
        kubectl_manifest | {"yaml_body_parsed": "kind: PersistentVolumeClaim\\nmetadata: {name: a}\\n", "yaml_body": "x"} | null | stateful-destroy
        azapi_resource | {"type": "Microsoft.DBforPostgreSQL/flexibleServers@2024-08-01"} | null | stateful-destroy
        azapi_resource | {"type": "Microsoft.Acme/things@2024-08-01"} | null | destroy-of-unknown
        kubernetes_manifest | {"manifest": {"kind": "Widget"}} | {"manifest": {"kind": "ConfigMap"}} | destroy-of-unknown
        """)
    void what_goes_is_judged_by_what_it_holds(String type, String before, String after, String rule) {
        assertThat(rules(plan(type, before, after), List.of())).containsExactly(rule);
    }

    @Test
    void a_guard_on_data_covers_an_instance_with_a_disk_that_dies_with_it() {
        List<Guard> guards = List.of(new Guard("data", List.of(), List.of(), Set.of(Holds.DATA)));
        assertThat(rules(plan("aws_instance", DISK, "null"), guards)).contains("guarded");
        assertThat(rules(plan("aws_instance", "{\"ami\": \"a\"}", "null"), guards))
                .containsExactly("destroy");
    }

    /** An ordinary rotation of a password: the value gets a new version, and the secret stays. */
    @Test
    void a_guard_does_not_hold_back_what_is_edited_by_replacing() {
        List<Guard> guards = List.of(new Guard("secrets", List.of(), List.of(), Set.of(Holds.SECRETS)));
        assertThat(rules(Corpus.bytes("11-password-rotation.json"), guards)).isEmpty();
        assertThat(rules(plan("aws_secretsmanager_secret_version", "{\"secret_id\": \"a\"}", "null"), guards))
                .contains("guarded");
    }

    @Test
    void a_condition_that_does_not_hold_is_told_in_the_words_of_who_wrote_it() {
        String json = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "checks": [
                 {"address": {"kind": "check", "to_display": "check.a"}, "status": "pass"},
                 {"address": {"kind": "resource", "to_display": "db.a"}, "status": "unknown"},
                 {"address": {"kind": "check", "to_display": "check.health"}, "status": "fail", "instances": [
                  {"status": "fail", "problems": [{"message": "The site is down."}]}]}]}""";
        assertThat(judged(json.getBytes(StandardCharsets.UTF_8), List.of()))
                .singleElement()
                .satisfies(
                        one -> assertThat(one.address() + ": " + one.saw())
                                .isEqualTo(
                                        "check.health: A condition in the configuration fails. Its message: `The site is down.`."));
    }

    /** An address set of a firewall has thousands; each compared with each would take an hour. */
    @Test
    void a_long_list_that_is_another_one_is_compared_in_time() {
        String json = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "terraform_data.x", "mode": "managed", "type": "terraform_data", "name": "x",
                  "change": {"actions": ["update"], "before": {"input": [%s]}, "after": {"input": [%s]}}}]}""".formatted(numbers(0), numbers(100_000));
        assertThat(WorkLimit.within(() -> rules(json.getBytes(StandardCharsets.UTF_8), List.of())))
                .isEmpty();
    }

    private static String numbers(int from) {
        return IntStream.range(from, from + 100_000)
                .mapToObj(number -> "\"a" + number + "\"")
                .collect(Collectors.joining(", "));
    }

    @Test
    void what_a_thing_loses_is_told_with_what_dies() {
        String json = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "aws_lambda_function.x", "mode": "managed", "type": "aws_lambda_function", "name": "x",
                  "change": {"actions": ["update"], "before": {"environment": [{"variables": {"A": "1", "B": "2"}}]},
                   "after": {"environment": [{"variables": {"A": "1"}}]}}}]}""";
        assertThat(Review.of(Corpus.model(json.getBytes(StandardCharsets.UTF_8), Optional.empty())))
                .containsSubsequence("[!WARNING]", "(`content-removed`)", "### Changes");
    }

    /** Making an object replaces the one of that name; nearly always there is none, so nobody is asked. */
    @Test
    void what_may_be_written_over_is_told() {
        String json = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "aws_s3_bucket.new", "mode": "managed", "type": "aws_s3_bucket", "name": "new",
                  "change": {"actions": ["create"], "before": null, "after": {"bucket": "fresh"}}},
                 {"address": "aws_s3_object.a", "mode": "managed", "type": "aws_s3_object", "name": "a",
                  "change": {"actions": ["create"], "before": null, "after": {"bucket": "fresh", "key": "a"}}},
                 {"address": "aws_s3_object.b", "mode": "managed", "type": "aws_s3_object", "name": "b",
                  "change": {"actions": ["create"], "before": null, "after": {"bucket": "prod", "key": "customers.parquet"}}}],
                 "configuration": {"root_module": {"resources": [
                  {"address": "aws_s3_object.a", "expressions": {"bucket": {"references": ["aws_s3_bucket.new.bucket"]}}}]}}}""";
        assertThat(Corpus.model(json.getBytes(StandardCharsets.UTF_8), Optional.empty())
                        .verdict()
                        .findings())
                .filteredOn(finding -> finding.rule().equals("adopts"))
                .extracting(finding -> finding.severity() + " " + finding.saw())
                .containsExactly("NOTE Existing objects with the same names will be overwritten: aws_s3_object.b.");
    }

    /** Their length tells nobody anything, and a template or the values of a chart are all that a plan shows of what happens. */
    @Test
    void what_changes_in_a_text_is_shown() {
        String json = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "helm_release.x", "mode": "managed", "type": "helm_release", "name": "x",
                  "change": {"actions": ["update"], "before": {"values": ["image:\\n  tag: one\\nsize: 1\\npassword: hunter2-Hunter2\\n"]},
                   "after": {"values": ["image:\\n  tag: two\\nsize: 1\\npassword: hunter3-Hunter3\\n"]}}},
                 {"address": "acme_script.x", "mode": "managed", "type": "acme_script", "name": "x",
                  "change": {"actions": ["update"], "before": {"body": "#!/bin/sh\\nstart a\\nstart b\\n"},
                   "after": {"body": "#!/bin/sh\\nstart a\\nstop b\\n"}}}]}""";
        assertThat(Review.of(Corpus.model(json.getBytes(StandardCharsets.UTF_8), Optional.empty())))
                .contains(
                        "body = <<-EOT\n          # (2 unchanged lines hidden)\n-         start b\n+         stop b\n",
                        "tag = \"one\"",
                        "tag = \"two\"",
                        "password = (sensitive) -> (sensitive)")
                .doesNotContain("hunter");
    }

    /** A leaked key must go at once: a refusal would keep it alive. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        google_service_account_key | {"service_account_id": "ci"} | null | ASK HIGH
        github_repository_deploy_key | {"title": "ci"} | null | ASK HIGH
        mongodbatlas_database_user | {"username": "a"} | null | ASK HIGH
        google_secret_manager_secret | {"secret_id": "a"} | null | REFUSE CRITICAL
        null_resource | {"triggers": {}} | null | ASK NORMAL
        """)
    void a_credential_can_be_taken_back_and_what_is_in_the_state_alone(
            String type, String before, String after, String outcome) {
        assertThat(judged(plan(type, before, after), List.of()))
                .extracting(one -> one.severity() + " " + one.tier())
                .containsExactly(outcome);
    }

    /** Things of other providers and services are often called alike. */
    @Test
    void a_protection_is_not_that_of_a_namesake() {
        assertThat(outcomes("google_compute_address", "{\"name\": \"shop\"}")).doesNotContain("unprotect-and-destroy");
        assertThat(outcomes("github_repository", "{\"name\": \"shop\"}")).contains("unprotect-and-destroy");
    }

    private static List<String> outcomes(String type, String resource) {
        String json = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "github_branch_protection.x", "mode": "managed", "type": "github_branch_protection", "name": "x",
                  "action_reason": "delete_because_no_resource_config",
                  "change": {"actions": ["delete"], "before": {"repository_id": "shop"}, "after": null}},
                 {"address": "%s.y", "mode": "managed", "type": "%s", "name": "y",
                  "action_reason": "delete_because_no_resource_config",
                  "change": {"actions": ["delete"], "before": %s, "after": null}}]}""".formatted(type, type, resource);
        return rules(json.getBytes(StandardCharsets.UTF_8), List.of());
    }

    /** Certificates and credentials are renewed by replacing them; who gets a new credential is asked about all the same. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_acm_certificate | {"domain_name": "a.example.com"} | {"domain_name": "b.example.com"} | ~~
        tls_self_signed_cert | {"validity_period_hours": 10} | {"validity_period_hours": 20} | ~~
        aws_iam_access_key | {"user": "ci"} | {"user": "ci"} | identity-widened
        google_service_account_key | {"service_account_id": "ci"} | {"service_account_id": "ci"} | identity-widened
        aws_iam_access_key | {"user": "ci"} | null | stateful-destroy
        aws_s3_object | {"bucket": "releases", "key": "web-1.zip"} | {"bucket": "releases", "key": "web-2.zip"} | ~~
        aws_key_pair | {"public_key": "ssh-ed25519 A"} | {"public_key": "ssh-ed25519 B"} | protection-lowered
        aws_security_group_rule | {"type": "ingress", "cidr_blocks": ["10.0.0.0/8"]} | {"type": "ingress", "cidr_blocks": ["10.1.0.0/16"]} | ~~
        aws_lambda_permission | {"principal": "apigateway.amazonaws.com"} | {"principal": "events.amazonaws.com"} | ~~
        aws_backup_selection | {"plan_id": "p", "resources": ["a"]} | {"plan_id": "p", "resources": ["a", "b"]} | ~~
        aws_backup_selection | {"plan_id": "p", "resources": ["a"]} | {"plan_id": "p", "resources": ["b"]} | backup-lowered
        aws_backup_selection | {"plan_id": "p", "resources": ["*"]} | {"plan_id": "p", "resources": ["*"], "not_resources": ["prod"]} | protection-lowered
        aws_instance | {"ami": "a", "iam_instance_profile": "web"} | {"ami": "b", "iam_instance_profile": "api"} | destroy protection-lowered
        aws_ssm_parameter | {"type": "SecureString"} | {"type": "String"} | stateful-destroy unprotect-and-destroy protection-lowered
        tls_private_key | {"algorithm": "RSA"} | {"algorithm": "ED25519"} | stateful-destroy
        random_password | {"keepers": {"a": "1"}} | {"keepers": {"a": "2"}} | stateful-destroy
        null_resource | {"triggers": {"a": "1"}} | {"triggers": {"a": "2"}} | ~~
        kubernetes_secret_v1 | {"metadata": [{"name": "a-1"}]} | {"metadata": [{"name": "a-2"}]} | stateful-destroy
        github_actions_secret | {"secret_name": "a"} | {"secret_name": "a"} | ~~
        google_storage_bucket_object | {"name": "fn-1.zip"} | {"name": "fn-2.zip"} | ~~
        azurerm_storage_blob | {"name": "a", "type": "Block"} | {"name": "b", "type": "Block"} | ~~
        azurerm_storage_blob | {"name": "a", "type": "Page"} | {"name": "b", "type": "Page"} | stateful-destroy
        """)
    void what_is_renewed_is_not_lost(String type, String before, String after, String rule) {
        assertThat(String.join(" ", rules(plan(type, before, after), List.of())))
                .isEqualTo(rule);
    }
}
