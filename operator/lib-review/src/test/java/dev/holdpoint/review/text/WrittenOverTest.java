package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a plan calls an update or something new, and what is gone all the same. */
class WrittenOverTest {
    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        google_sql_database_instance | {"restore_backup_context": []} | {"restore_backup_context": [{"backup_run_id": 17, "instance_id": "shop"}]} | {} | `restore_backup_context` is set: a backup overwrites the current data.
        google_sql_database_instance | {"name": "shop"} | {"name": "shop"} | {"restore_backup_context": true} | `restore_backup_context` is known only after apply. If it is set, a backup overwrites the current data.
        google_sql_database_instance | {"backupdr_backup": null} | {"backupdr_backup": "projects/x/backups/1"} | {} | `backupdr_backup` is set: a backup overwrites the current data.
        acme_database | {"point_in_time_restore_context": []} | {"point_in_time_restore_context": [{"point_in_time": "2026"}]} | {} | `point_in_time_restore_context` is set: a backup overwrites the current data.
        mongodbatlas_cloud_backup_snapshot_restore_job | null | {"cluster_name": "shop"} | {} | Restores a backup, overwriting the data at its target.
        kubernetes_manifest | null | {"manifest": {"kind": "PerconaXtraDBClusterRestore"}} | {} | Restores a backup, overwriting the data at its target.
        snowflake_unsafe_execute | null | {"execute": "DROP DATABASE ANALYTICS", "revert": "SELECT 1"} | {} | `execute` runs during the apply, and drops or empties a data store.
        google_spanner_database | {"ddl": ["CREATE TABLE t"]} | {"ddl": ["CREATE TABLE t", "DROP TABLE t"]} | {} | `ddl.1` runs during the apply, and drops or empties a data store.
        google_sql_provision_script | null | {"script": "DELETE FROM orders"} | {} | `script` runs during the apply, and drops or empties a data store.
        azurerm_kusto_script | null | {"script_content": ".drop table Orders"} | {} | `script_content` runs during the apply, and drops or empties a data store.
        acme_statement | null | {"sql": ["begin", "drop/* a */table orders"]} | {} | `sql.1` runs during the apply, and drops or empties a data store.
        kubernetes_job_v1 | null | {"spec": [{"template": [{"spec": [{"container": [{"command": ["psql", "-c", "truncate table orders"]}]}]}]}]} | {} | `spec.0.template.0.spec.0.container.0.command` runs during the apply, and drops or empties a data store.
        """)
    void it_is_asked_about(String type, String before, String after, String unknown, String saw) {
        assertThat(ReachRulesTest.found(type, before, after, unknown, "{\"restore_backup_context\": {}}"))
                .contains("data-overwritten: " + saw);
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        google_sql_database_instance | null | {"restore_backup_context": [{"backup_run_id": 17}], "settings": []}
        google_sql_database_instance | {"restore_backup_context": [{"backup_run_id": 17}], "tier": "a"} | {"restore_backup_context": [{"backup_run_id": 17}], "tier": "b"}
        google_sql_database_instance | {"restore_backup_context": [{"backup_run_id": 17}]} | {"restore_backup_context": []}
        azurerm_recovery_services_vault | {"cross_region_restore_enabled": false} | {"cross_region_restore_enabled": true}
        mongodbatlas_cloud_backup_schedule | {"restore_window_days": 2} | {"restore_window_days": 7}
        google_spanner_database | null | {"ddl": ["CREATE TABLE t", "DROP TABLE t"]}
        google_sql_provision_script | null | {"script": "DELETE FROM locks WHERE id = 7"}
        aws_ebs_fast_snapshot_restore | null | {"snapshot_id": "snap-1"}
        snowflake_execute | {"execute": "CREATE DATABASE A", "revert": "x"} | {"execute": "CREATE DATABASE A", "revert": "DROP DATABASE A"}
        aws_wafv2_web_acl | null | {"name": "sql", "rule": [{"statement": "drop table x"}]}
        kubernetes_job_v1 | null | {"spec": [{"template": [{"spec": [{"container": [{"command": ["migrate", "up"]}]}]}]}]}
        """)
    void what_takes_nothing_away_is_not(String type, String before, String after) {
        assertThat(ReachRulesTest.found(type, before, after, "{}", "{}"))
                .noneMatch(finding -> finding.startsWith("data-overwritten"));
    }

    /** Nobody can read what it does, so its name has to do. */
    @ParameterizedTest
    @CsvSource({"acme_unsafe_execute, true", "acme_workspace_run, true", "acme_pipeline, false"})
    void a_type_that_no_catalog_knows_may_say_that_it_runs_something(String type, boolean asked) {
        assertThat(ReachRulesTest.found(type, "null", "{\"what\": \"a\"}", "{}", "{}"))
                .hasSize(asked ? 1 : 0)
                .allMatch(finding -> finding.startsWith("acts-later"));
    }
}
