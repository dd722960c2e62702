package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.verdict.Severity;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Effects that the plans of Azure, Google Cloud and the data platforms do not show. The expected results are model-labelled. */
class OtherProvidersTest {
    private static final String GROUP = "/subscriptions/s/resourceGroups/shop";
    private static final String ZONE = "7c3e91a4d2b85f60e1a9c47b3d58f2e6";

    private static String findings(GuardedPlan plan) {
        return plan.judge(plan.terms).raw().findings().stream()
                .filter(it -> it.severity() != Severity.NOTE)
                .map(it -> it.rule() + ": " + it.saw())
                .collect(Collectors.joining("\n"));
    }

    private static GuardedPlan change(String guarded, String type, String before, String after) {
        GuardedPlan plan = new GuardedPlan(guarded).has("terraform_data.earlier", "{id: earlier}");
        return before == null
                ? plan.creates(type + ".it", "{" + after + "}")
                : plan.updates(type + ".it", "{" + before + "}", "{" + after + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            snowflake_table | column: [{name: A}, {name: B}] | column: [{name: A}] | true
            databricks_sql_table | column: [{name: a}, {name: b}] | column: [{name: a}] | true
            databricks_sql_table | column: [{name: a}, {name: b}] | column: [{name: a}, {name: c}, {name: d}] | true
            databricks_sql_table | column: [{name: a}, {name: b}] | column: [{name: a}, {name: c}] | false
            azurerm_managed_redis | default_database: [{clustering_policy: OSSCluster}] | default_database: [{clustering_policy: NoCluster}] | true
            azurerm_managed_redis | default_database: [{clustering_policy: OSSCluster}] | default_database: [] | true
            azurerm_managed_redis | default_database: [{clustering_policy: OSSCluster, geo_replication_group_name: ''}] | default_database: [{clustering_policy: OSSCluster, geo_replication_group_name: world}] | true
            azurerm_managed_redis | default_database: [{clustering_policy: OSSCluster, geo_replication_group_name: ''}] | default_database: [{clustering_policy: OSSCluster, geo_replication_group_name: null}] | false
            azurerm_managed_redis | default_database: [] | default_database: [{clustering_policy: OSSCluster}] | false
            """)
    void an_update_that_deletes_data_needs_a_lift_with_a_backup(
            String type, String before, String after, boolean lost) {
        GuardedPlan plan = change(type + ".it", type, "id: a, " + before, "id: a, " + after);

        plan.assertNeedsLift(lost);
        assertThat(findings(plan).contains("data-overwritten")).isEqualTo(lost);
        assertThat(plan.lifts()).allMatch(it -> it.needsBackup());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            mongodbatlas_advanced_cluster | name: orders, project_id: prod | mongodbatlas_cloud_backup_snapshot_restore_job | project_id: test, delivery_type_config: [{target_cluster_name: orders, target_project_id: prod}] | true
            mongodbatlas_advanced_cluster | name: orders, project_id: prod | mongodbatlas_cloud_backup_snapshot_restore_job | project_id: prod, delivery_type_config: [{target_cluster_name: orders, target_project_id: test}] | false
            mongodbatlas_advanced_cluster | name: orders, project_id: prod | mongodbatlas_cloud_backup_snapshot_restore_job | project_id: test, delivery_type_config: [{target_cluster_name: orders, target_project_id: UNKNOWN}] | true
            mongodbatlas_advanced_cluster | name: orders, project_id: prod | mongodbatlas_cloud_backup_snapshot_restore_job | cluster_name: orders, delivery_type_config: [{target_cluster_name: copy}] | false
            mongodbatlas_advanced_cluster | name: orders, project_id: prod | mongodbatlas_cloud_backup_snapshot_restore_job | delivery_type_config: UNKNOWN | true
            azurerm_redis_cache | name: b, id: /subscriptions/s/resourceGroups/g/providers/Microsoft.Cache/redis/b | azurerm_redis_linked_server | server_role: Secondary, target_redis_cache_name: a, linked_redis_cache_id: /subscriptions/s/resourceGroups/g/providers/Microsoft.Cache/redis/b | true
            azurerm_redis_cache | name: a, id: /subscriptions/s/resourceGroups/g/providers/Microsoft.Cache/redis/a | azurerm_redis_linked_server | server_role: Secondary, target_redis_cache_name: a, linked_redis_cache_id: /subscriptions/s/resourceGroups/g/providers/Microsoft.Cache/redis/b | false
            azurerm_managed_redis | name: b, id: /subscriptions/s/resourceGroups/g/providers/Microsoft.Cache/redisEnterprise/b | azurerm_managed_redis_geo_replication | linked_managed_redis_ids: [/subscriptions/s/resourceGroups/g/providers/Microsoft.Cache/redisEnterprise/b] | true
            google_bigquery_table | table_id: t, dataset_id: d, id: projects/p/datasets/d/tables/t | google_bigquery_job | load: [{write_disposition: WRITE_TRUNCATE, destination_table: [{table_id: t, dataset_id: d}]}] | true
            google_bigquery_table | table_id: t, dataset_id: d, id: projects/p/datasets/d/tables/t | google_bigquery_job | load: [{write_disposition: WRITE_TRUNCATE, destination_table: [{table_id: t, dataset_id: e}]}] | false
            google_bigquery_table | table_id: t, dataset_id: d, id: projects/p/datasets/d/tables/t | google_bigquery_job | load: [{write_disposition: WRITE_APPEND, destination_table: [{table_id: t, dataset_id: d}]}] | false
            google_storage_bucket | name: b, id: b | google_storage_transfer_job | transfer_spec: [{gcs_data_sink: [{bucket_name: b}], transfer_options: [{delete_objects_unique_in_sink: true}]}] | true
            google_storage_bucket | name: b, id: b | google_storage_transfer_job | transfer_spec: [{gcs_data_source: [{bucket_name: b}], transfer_options: [{delete_objects_unique_in_sink: true}]}] | false
            """)
    void a_resource_that_wipes_a_guarded_one_needs_its_lift(
            String store, String values, String type, String after, boolean wiped) {
        GuardedPlan plan = change(store + ".kept", type, null, after).has(store + ".kept", "{" + values + "}");

        plan.assertNeedsLift(wiped);
        assertThat(findings(plan).contains(store + ".kept")).isEqualTo(wiped);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            WRITE_TRUNCATE | table_id: t, dataset_id: d | would replace its rows
            WRITE_TRUNCATE | table_id: projects/p/datasets/d/tables/t, dataset_id: UNKNOWN | would replace its rows
            WRITE_TRUNCATE | table_id: t, dataset_id: UNKNOWN | would possibly replace its rows
            UNKNOWN | table_id: t, dataset_id: d | would possibly replace its rows
            """)
    void a_wipe_that_depends_on_an_unknown_value_is_only_possible(String disposition, String table, String harm) {
        String load = "load: [{write_disposition: " + disposition + ", destination_table: [{" + table + "}]}]";
        GuardedPlan plan = change("google_bigquery_table.kept", "google_bigquery_job", null, load)
                .has("google_bigquery_table.kept", "{table_id: t, dataset_id: d, id: projects/p/datasets/d/tables/t}");

        plan.assertNeedsLift(true);
        assertThat(findings(plan)).contains("guarded: Affects google_bigquery_table.kept. The plan " + harm);
    }

    @Test
    void replacing_a_guarded_dynamic_table_needs_a_lift() {
        String table = "{database: d, schema: s, name: t, query: %s}";
        new GuardedPlan("snowflake_dynamic_table.it")
                .with(
                        "snowflake_dynamic_table.it",
                        GuardedPlan.yaml(table.formatted("a")),
                        GuardedPlan.yaml(table.formatted("b")),
                        "delete",
                        "create")
                .assertNeedsLift(true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Complete | SHOP | [] | would delete it
            Complete | shop | [{type: Microsoft.Storage/storageAccounts, name: other}] | would delete it
            Complete | shop | [{type: Microsoft.Storage/storageAccounts, name: invoices}] |
            Complete | shop | {account: {type: Microsoft.Storage/storageAccounts, name: invoices}} |
            Complete | alerts | [] |
            Incremental | shop | [] |
            Complete | shop | [{type: Microsoft.Storage/storageAccounts, name: invoices, condition: false}] | would possibly delete it
            Complete | shop | [{type: Microsoft.Storage/storageAccounts, name: '[variables(0)]'}] | would possibly delete it
            Complete | shop | [{type: Microsoft.Resources/deployments, name: inner}] | would possibly delete it
            Complete | shop | | would possibly delete it
            Complete | UNKNOWN | [] | would possibly delete it
            UNKNOWN | shop | [] | would possibly delete it
            """)
    void a_complete_deployment_deletes_what_its_template_omits(
            String mode, String group, String resources, String harm) {
        ObjectNode deployment = GuardedPlan.yaml("{name: it}")
                .put("deployment_mode", mode)
                .put("resource_group_name", group)
                .put(
                        "template_content",
                        resources == null
                                ? GuardedPlan.UNKNOWN
                                : GuardedPlan.yaml("{resources: " + resources + "}")
                                        .toString());
        GuardedPlan plan = new GuardedPlan("azurerm_*")
                .has("azurerm_resource_group.shop", "{name: shop, id: " + GROUP + "}")
                .has(
                        "azurerm_storage_account.invoices",
                        "{name: invoices, id: " + GROUP + "/providers/Microsoft.Storage/storageAccounts/invoices}")
                .with("azurerm_resource_group_template_deployment.it", null, deployment, "create");

        plan.assertNeedsLift(harm != null);
        if (harm != null) {
            assertThat(findings(plan)).contains("guarded: Affects azurerm_storage_account.invoices. The plan " + harm);
        }
    }

    /** Without a guard. A row without old values creates the resource. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            databricks_permissions | | job_id: '7' | HIGH | adopts: Overwrites the existing permissions
            github_repository_collaborators | | repository: shop | HIGH | adopts: Overwrites the existing permissions
            github_team_members | | team_id: '7' | HIGH | adopts: Overwrites the existing permissions
            google_pubsub_topic_iam_policy | | topic: orders | HIGH | adopts: Overwrites the existing permissions
            databricks_grant | | catalog: sales, privileges: [SELECT] | NORMAL |
            kafka_topic | config: {cleanup.policy: compact} | config: {cleanup.policy: 'compact,delete'} | CRITICAL | to `compact,delete`, so records expire
            kafka_topic | config: {cleanup.policy: compact} | config: {} | CRITICAL | so records expire
            kafka_topic | config: {cleanup.policy: delete} | config: {cleanup.policy: compact} | CRITICAL | older records of each key are deleted
            kafka_topic | config: {cleanup.policy: 'compact,delete'} | config: {cleanup.policy: compact} | NORMAL |
            google_managed_kafka_topic | configs: {cleanup.policy: compact} | configs: {cleanup.policy: delete} | CRITICAL | so records expire
            kafka_topic | partitions: 3 | partitions: 6 | NORMAL |
            azurerm_kubernetes_cluster_node_pool | max_pods: 30, zones: ['1'] | max_pods: 60, zones: ['2'] | HIGH | `max_pods`, `zones` change, so the provider deletes the node pool
            azurerm_kubernetes_cluster_node_pool | vm_size: a | vm_size: UNKNOWN | HIGH | `vm_size` will be known only after apply. With another value,
            azurerm_kubernetes_cluster_node_pool | node_count: 3, fips_enabled: null | node_count: 5, fips_enabled: false | NORMAL |
            azurerm_postgresql_flexible_server | replication_role: '' | replication_role: None | HIGH | stops following its source
            github_repository | visibility: public | visibility: internal | HIGH | erases its stars
            github_repository | visibility: internal | visibility: private | NORMAL |
            snowflake_grant_account_role | | "role_name: '""SECURITYADMIN""'" | HIGH | identity-widened
            snowflake_grant_account_role | | role_name: ANALYST | NORMAL |
            confluent_role_binding | | role_name: OrganizationAdmin | HIGH | identity-widened
            databricks_user_role | | role: account_admin | HIGH | identity-widened
            mongodbatlas_team_project_assignment | | role_names: [GROUP_OWNER] | HIGH | identity-widened
            aws_db_instance | publicly_accessible: false | publicly_accessible: UNKNOWN | HIGH | the plan does not show whether it can be reached
            google_sql_database_instance | id: a | id: a, restore_backup_context: UNKNOWN | CRITICAL | If it is set, a backup overwrites
            snowflake_table | column: [{name: A}] | column: UNKNOWN | CRITICAL | may be removed, which would delete
            """)
    void the_review_gives_the_tier_and_its_reason(
            String type, String before, String after, String tier, String reason) {
        GuardedPlan plan = change("other.it", type, before, after);

        assertThat(plan.outcome(plan.terms)).as(findings(plan)).isEqualTo(tier);
        if (reason != null) {
            assertThat(findings(plan)).contains(reason);
        }
    }

    @ParameterizedTest
    @CsvSource({"databricks_schema", "databricks_volume", "confluent_kafka_cluster", "snowflake_stage_internal"})
    void destroying_a_store_of_a_data_platform_is_refused(String type) {
        GuardedPlan plan = new GuardedPlan("other.it").with(type + ".it", GuardedPlan.yaml("{id: a}"), null, "delete");

        assertThat(plan.outcome(plan.terms)).contains("stateful-destroy");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cloudflare_r2_bucket | account_id: HEX | true
            cloudflare_zone | account: {id: HEX} | true
            cloudflare_workers_script | bindings: [{namespace_id: HEX}] | true
            cloudflare_workers_script | bindings: [{text: HEX}] | false
            cloudflare_pages_project | variables: {feed_id: HEX} | false
            cloudflare_logpush_job | access_key_id: HEX | false
            cloudflare_api_token | id: HEX | false
            acme_store | zone_id: HEX | false
            """)
    void only_ids_of_cloudflare_are_shown_although_they_look_like_keys(String type, String values, boolean shown) {
        String review =
                change("other.it", type, null, values.replace("HEX", ZONE)).review();

        assertThat(review.contains(ZONE)).as(review).isEqualTo(shown);
    }

    @Test
    void an_id_that_is_marked_as_sensitive_stays_masked() {
        GuardedPlan plan = change("other.it", "cloudflare_dns_record", null, "zone_id: " + ZONE)
                .creates("cloudflare_dns_record.other", "{zone_id: " + ZONE + "}");
        ((ObjectNode) plan.json.at("/resource_changes/1/change"))
                .putObject("after_sensitive")
                .put("zone_id", true);

        assertThat(plan.review()).doesNotContain(ZONE);
    }
}
