package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.verdict.check.Checks;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What attributes say by their names: providers add them faster than a catalog learns, and to types that none knows. */
class TellingNamesTest {
    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        google_compute_disk | {"deletion_policy": "PREVENT"} | {"deletion_policy": "DELETE"} | protection-lowered: `deletion_policy` changes from `PREVENT` to `DELETE`.
        google_compute_disk | {"deletion_policy": "PREVENT"} | {"deletion_policy": "ABANDON"} | protection-lowered: `deletion_policy` changes from `PREVENT` to `ABANDON`.
        azurerm_mssql_database | {"long_term_retention_policy": [{"weekly_retention": "P1Y"}]} | {"long_term_retention_policy": [{"weekly_retention": "P51W"}]} | backup-lowered: `long_term_retention_policy.weekly_retention` changes from `P1Y` to `P51W`.
        azurerm_storage_account | {"account_replication_type": "GZRS"} | {"account_replication_type": "ZRS"} | backup-lowered: `account_replication_type` changes from `GZRS` to `ZRS`.
        google_filestore_instance | {"deletion_protection": true} | {"deletion_protection": false} | protection-lowered: `deletion_protection` changes from true to false.
        acme_gate | {"rules": [{"name": "a", "enabled": true}, {"name": "b", "enabled": true}]} | {"rules": [{"name": "b", "enabled": false}, {"name": "a", "enabled": true}]} | protection-lowered: `rules.enabled` changes from true to false. The name suggests a security setting.
        acme_policy | {"spec": {"validationFailureAction": "Enforce"}} | {"spec": {"validationFailureAction": "Audit"}} | protection-lowered: `spec.validationFailureAction` changes from `Enforce` to `Audit`. The name suggests a security setting.
        acme_backup_plan | {"daily": [{"retention_value": 30}]} | {"daily": [{"retention_value": 1}]} | backup-lowered: `daily.retention_value` changes from 30 to 1.
        azurerm_cosmosdb_account | {"extra": "{\\"backup\\": {\\"retentionHours\\": 720}}"} | {"extra": "{\\"backup\\": {\\"retentionHours\\": 8}}"} | backup-lowered: `extra.backup.retentionHours` changes from 720 to 8.
        acme_server | {"network": [{"publicNetworkAccess": "Disabled"}]} | {"network": [{"publicNetworkAccess": "Enabled"}]} | protection-lowered: `network.publicNetworkAccess` changes from `Disabled` to `Enabled`. The name suggests a security setting.
        helm_release | {"values": ["persistence:\\n  enabled: true\\n  size: 8Gi\\n"]} | {"values": ["persistence:\\n  enabled: false\\n  size: 8Gi\\n"]} | backup-lowered: `values.persistence.enabled` changes from true to false.
        helm_release | {"set": [{"name": "auth.enabled", "value": "true"}]} | {"set": [{"name": "auth.enabled", "value": "false"}]} | protection-lowered: `set.auth.enabled` changes from true to false. The name suggests a security setting.
        azurerm_postgresql_flexible_server_configuration | {"name": "require_secure_transport", "value": "on"} | {"name": "require_secure_transport", "value": "off"} | protection-lowered: `require_secure_transport` changes from `on` to `off`. The name suggests a security setting.
        acme_firewall | null | {"inbound_rule": [{"port_range": "22", "source_addresses": ["0.0.0.0/0", "::/0"]}]} | network-exposure: Access is opened to everyone by `inbound_rule.source_addresses`.
        google_storage_bucket_iam_member | null | {"role": "roles/storage.objectAdmin", "member": "user:eve@mail.example"} | identity-widened: `member` becomes `user:eve@mail.example`.
        acme_bucket_iam_member | null | {"role": "reader", "member": "allUsers"} | network-exposure: Access is opened to everyone by `member`.
        """)
    void a_name_tells(String type, String before, String after, String finding) {
        assertThat(ReachRulesTest.found(type, before, after, "{}", "{}")).containsExactly(finding);
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        google_pubsub_topic | {"deletion_policy": null} | {"deletion_policy": "DELETE"}
        aws_db_instance | {"performance_insights_retention_period": 731} | {"performance_insights_retention_period": 7}
        acme_gate | {"rules": [{"name": "a", "enabled": true}]} | {"rules": [{"name": "b", "enabled": false}, {"name": "a", "enabled": true}]}
        acme_server | {"network": [{"publicNetworkAccess": "Enabled"}]} | {"network": [{"publicNetworkAccess": "Disabled"}]}
        acme_app | {"environment": {"NEW_CHECKOUT_ENABLED": "true"}} | {"environment": {"NEW_CHECKOUT_ENABLED": "false"}}
        kubernetes_config_map_v1 | {"data": {"search.enabled": "true"}} | {"data": {"search.enabled": "false"}}
        helm_release | {"values": ["metrics:\\n  enabled: true\\nimage: a\\n"]} | {"values": ["metrics:\\n  enabled: false\\nimage: b\\n"]}
        azurerm_kusto_database | {"soft_delete_period": "P1Y"} | {"soft_delete_period": "P12M"}
        azurerm_mssql_database | {"long_term_retention_policy": [{"weekly_retention": "P4W"}]} | {"long_term_retention_policy": [{"weekly_retention": "P8W"}]}
        azurerm_storage_account | {"account_replication_type": "LRS"} | {"account_replication_type": "GRS"}
        acme_proxy | {"keepalive_timeout": 60} | {"keepalive_timeout": 30}
        acme_firewall | null | {"outbound_rule": [{"destination_addresses": ["0.0.0.0/0"]}], "inbound_rule": [{"source_addresses": ["10.0.0.0/8"]}]}
        acme_rule | null | {"action": "deny", "source_ranges": ["0.0.0.0/0"]}
        acme_api | null | {"cors": [{"allowed_origins": ["*"], "allowed_methods": ["*"]}]}
        """)
    void an_everyday_change_of_such_a_name_asks_nobody_more(String type, String before, String after) {
        assertThat(ReachRulesTest.found(type, before, after, "{}", "{}")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"P7D, P30D, false", "P1Y, P1D, true", "a year, a day, true"})
    void a_protection_that_is_made_anew_goes_on_only_where_it_is_seen_to_keep_as_long(
            String before, String after, boolean asked) {
        String json = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "TYPE.x", "mode": "managed", "type": "TYPE", "name": "x", "provider_name": "p",
                  "change": {"actions": ["delete", "create"], "before": {"disk": "a", "retention": "%s"},
                   "after": {"disk": "a", "retention": "%s"}}}]}""".formatted(before, after).replace("TYPE", "google_compute_disk_resource_policy_attachment");
        assertThat(Checks.judge(WrittenNamesTest.read(json)).findings().stream()
                        .anyMatch(finding -> finding.rule().endsWith("-lowered")))
                .isEqualTo(asked);
    }
}
