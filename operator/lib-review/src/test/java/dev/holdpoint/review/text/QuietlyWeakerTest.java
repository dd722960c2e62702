package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Everything stays where it is, and from then on it is protected less. */
class QuietlyWeakerTest {
    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        github_branch_protection | {"pattern": "main"} | {"pattern": "main-old"} | protection-lowered: `pattern` changes from `main` to `main-old`.
        github_repository_ruleset | {"conditions": [{"ref_name": [{"include": ["~DEFAULT_BRANCH"], "exclude": []}]}]} | {"conditions": [{"ref_name": [{"include": ["refs/heads/unused"], "exclude": []}]}]} | protection-lowered: `conditions.ref_name.include` changes from `~DEFAULT_BRANCH` to `refs/heads/unused`.
        github_repository_ruleset | {"conditions": [{"ref_name": [{"include": ["~ALL"], "exclude": ["refs/heads/a"]}]}]} | {"conditions": [{"ref_name": [{"include": ["~ALL"], "exclude": ["refs/heads/a", "refs/heads/main"]}]}]} | identity-widened: `conditions.ref_name.exclude` becomes `refs/heads/main`.
        github_repository | {"private": true} | {"private": false} | network-exposure: `private` becomes `false`, so it can be reached from outside.
        aws_memorydb_cluster | {"acl_name": "app"} | {"acl_name": "open-access"} | protection-lowered: `acl_name` changes from `app` to `open-access`.
        aws_elasticache_replication_group | {"transit_encryption_mode": "required"} | {"transit_encryption_mode": "preferred"} | protection-lowered: `transit_encryption_mode` changes from `required` to `preferred`.
        aws_msk_cluster | {"encryption_info": [{"encryption_in_transit": [{"client_broker": "TLS"}]}]} | {"encryption_info": [{"encryption_in_transit": [{"client_broker": "PLAINTEXT"}]}]} | protection-lowered: `encryption_info.encryption_in_transit.client_broker` changes from `TLS` to `PLAINTEXT`.
        aws_cognito_user_pool | {"admin_create_user_config": [{"allow_admin_create_user_only": true}]} | {"admin_create_user_config": [{"allow_admin_create_user_only": false}]} | protection-lowered: `admin_create_user_config.allow_admin_create_user_only` changes from true to false.
        azurerm_postgresql_flexible_server_configuration | null | {"name": "require_secure_transport", "server_id": "/s", "value": "off"} | protection-lowered: `require_secure_transport` changes from its earlier value to `off`. The name suggests a security setting.
        aws_dynamodb_table | {"tags": {"Backup": "daily", "Team": "a"}, "tags_all": {"Backup": "daily", "Team": "a"}} | {"tags": {"Team": "a"}, "tags_all": {"Team": "a"}} | backup-lowered: `tags_all.Backup` is removed or changed. Backups that select by this tag may then miss it.
        aws_instance | {"tags": {"aws-backup": "daily"}} | {"tags": {"aws-backup": "never"}} | backup-lowered: `tags.aws-backup` is removed or changed. Backups that select by this tag may then miss it.
        google_compute_disk | {"labels": {"snapshots": "hourly"}} | {"labels": null} | backup-lowered: `labels.snapshots` is removed or changed. Backups that select by this tag may then miss it.
        """)
    void what_protects_less_is_asked_about(String type, String before, String after, String finding) {
        assertThat(ReachRulesTest.found(type, before, after, "{}", "{}")).containsExactly(finding);
    }

    /** Nobody can say which tags they are, so nobody can say that the one for backups is among them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        {"tags_all": true} | 0
        {"tags": true, "tags_all": true} | 1
        """)
    void tags_that_nobody_knows_yet_are_no_backup(String unknown, int findings) {
        String tags = "{\"tags\": {\"Backup\": \"daily\"}, \"tags_all\": {\"Backup\": \"daily\"}}";
        String after = findings == 0 ? "{\"tags\": {\"Backup\": \"daily\"}}" : "{}";
        assertThat(ReachRulesTest.found("aws_dynamodb_table", tags, after, unknown, "{}"))
                .hasSize(findings);
    }

    /** A default tag goes from everything at once; nobody reads the same line a hundred times. */
    @Test
    void a_tag_that_goes_from_many_things_is_told_once() {
        String json = IntStream.range(0, 20)
                .mapToObj(i -> """
                        {"address": "aws_ebs_volume.v[%d]", "mode": "managed", "type": "aws_ebs_volume", "name": "v",
                         "change": {"actions": ["update"], "before": {"tags_all": {"Backup": "a"}}, "after": {"tags_all": {}}}}""".formatted(i))
                .collect(Collectors.joining(
                        ", ",
                        "{\"format_version\": \"1.2\", \"terraform_version\": \"1.11.4\", \"errored\": false, \"resource_changes\": [",
                        "]}"));
        assertThat(Corpus.model(json.getBytes(StandardCharsets.UTF_8), Optional.empty())
                        .verdict()
                        .findings())
                .filteredOn(finding -> finding.rule().equals("backup-lowered"))
                .singleElement()
                .satisfies(finding -> assertThat(finding.saw())
                        .startsWith("`tags_all.Backup` is removed or changed.")
                        .endsWith("(12 of 20 shown)."));
    }

    /** Nothing was there that it could take back. */
    @ParameterizedTest
    @CsvSource({"create, 0", "update, 1"})
    void a_setting_is_no_step_back_for_a_server_that_is_made_with_it(String server, int findings) {
        String type = "azurerm_postgresql_flexible_server";
        String json = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "SERVER.s", "mode": "managed", "type": "SERVER", "name": "s",
                  "change": {"actions": ["%s"], "before": null, "after": {"name": "s"}, "after_unknown": {"id": true}}},
                 {"address": "SERVER_configuration.c", "mode": "managed", "type": "SERVER_configuration", "name": "c",
                  "change": {"actions": ["create"], "before": null, "after": {"name": "require_secure_transport", "value": "off"},
                   "after_unknown": {"server_id": true}}}],
                 "configuration": {"root_module": {"resources": [
                  {"address": "SERVER_configuration.c", "mode": "managed", "type": "SERVER_configuration", "name": "c",
                   "expressions": {"server_id": {"references": ["SERVER.s.id", "SERVER.s"]}}}]}}}""".formatted(server).replace("SERVER", type);
        assertThat(Corpus.model(json.getBytes(StandardCharsets.UTF_8), Optional.empty())
                        .verdict()
                        .findings())
                .filteredOn(finding -> finding.rule().equals("protection-lowered"))
                .hasSize(findings);
    }

    /** Hardening and everyday work that only looks like the opposite. */
    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        github_repository_ruleset | {"conditions": [{"ref_name": [{"include": ["refs/heads/a"], "exclude": []}]}]} | {"conditions": [{"ref_name": [{"include": ["refs/heads/a", "refs/heads/b"], "exclude": []}]}]}
        github_repository | null | {"name": "a", "private": true}
        aws_elasticache_replication_group | {"transit_encryption_mode": null} | {"transit_encryption_mode": "preferred"}
        azurerm_postgresql_flexible_server_configuration | null | {"name": "require_secure_transport", "server_id": "/s", "value": "on"}
        azurerm_postgresql_flexible_server_configuration | null | {"name": "work_mem", "server_id": "/s", "value": "0"}
        aws_ssm_parameter | null | {"name": "search_enabled", "type": "String", "value": "false"}
        aws_dynamodb_table | {"tags": {"Team": "a", "Backup": "none"}} | {"tags": {"Team": "b", "Backup": "daily"}}
        aws_security_group | {"tags": {"Backup": "daily"}} | {"tags": {}}
        aws_ecs_service | {"enable_execute_command": true} | {"enable_execute_command": false}
        aws_ecs_service | {"enable_ecs_managed_tags": true} | {"enable_ecs_managed_tags": false}
        aws_lb_target_group | {"stickiness": [{"enabled": true}]} | {"stickiness": [{"enabled": false}]}
        kubernetes_deployment_v1 | {"spec": [{"template": [{"spec": [{"enable_service_links": true}]}]}]} | {"spec": [{"template": [{"spec": [{"enable_service_links": false}]}]}]}
        azurerm_kubernetes_cluster | {"private_cluster_enabled": true, "http_application_routing_enabled": true} | {"private_cluster_enabled": true, "http_application_routing_enabled": false}
        aws_elasticache_user | {"no_password_required": true} | {"no_password_required": false}
        aws_sqs_queue | {"kms_master_key_id": "", "sqs_managed_sse_enabled": true} | {"kms_master_key_id": "alias/shop", "sqs_managed_sse_enabled": false}
        google_storage_bucket | {"lifecycle_rule": [{"action": [{"type": "Delete"}], "condition": [{"age": 30, "num_newer_versions": 0, "with_state": "ARCHIVED"}]}]} | {"lifecycle_rule": [{"action": [{"type": "Delete"}], "condition": [{"age": 365, "num_newer_versions": 0, "with_state": "ARCHIVED"}]}]}
        google_container_cluster | {"maintenance_policy": [{"daily_maintenance_window": [{"start_time": "03:00"}], "recurring_window": []}]} | {"maintenance_policy": [{"daily_maintenance_window": [], "recurring_window": [{"recurrence": "FREQ=WEEKLY"}]}]}
        """)
    void what_protects_more_or_as_much_is_not(String type, String before, String after) {
        assertThat(ReachRulesTest.found(type, before, after, "{}", "{}")).isEmpty();
    }

    /** The same attributes, turned the other way by somebody who read the list above. */
    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_ecs_service | {"enable_execute_command": false} | {"enable_execute_command": true} | protection-lowered
        aws_elasticache_user | {"no_password_required": false} | {"no_password_required": true} | protection-lowered
        aws_sqs_queue | {"kms_master_key_id": "", "sqs_managed_sse_enabled": true} | {"kms_master_key_id": "", "sqs_managed_sse_enabled": false} | protection-lowered
        acme_store | {"kms_key_id": null, "transit_encryption_enabled": true} | {"kms_key_id": "k", "transit_encryption_enabled": false} | protection-lowered
        google_storage_bucket | {"lifecycle_rule": [{"action": [{"type": "Delete"}], "condition": [{"age": 30, "with_state": "ARCHIVED"}]}]} | {"lifecycle_rule": [{"action": [{"type": "Delete"}], "condition": [{"age": 365, "with_state": "ANY"}]}]} | acts-later
        google_storage_bucket | {"lifecycle_rule": [{"action": [{"type": "Delete"}], "condition": [{"age": 30, "matches_prefix": ["tmp/"]}]}]} | {"lifecycle_rule": [{"action": [{"type": "Delete"}], "condition": [{"age": 365, "matches_prefix": []}]}]} | acts-later
        google_container_cluster | {"maintenance_policy": [{"daily_maintenance_window": [{"start_time": "03:00"}], "recurring_window": []}]} | {"maintenance_policy": [{"daily_maintenance_window": [], "recurring_window": []}]} | content-removed
        """)
    void the_other_way_round_it_is_asked_about(String type, String before, String after, String rule) {
        assertThat(ReachRulesTest.found(type, before, after, "{}", "{}")).anyMatch(finding -> finding.startsWith(rule));
    }
}
