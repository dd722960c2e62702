package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.api.CatalogAddition;
import dev.holdpoint.api.HoldsKind;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.engine.PlanJson;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An update of a guarded resource is routine only if the catalog knows each attribute that it changes. */
class GuardedUpdateTest {
    private static final String ARN = "arn: 'arn:aws:s3:::uploads'";
    private static final String BUCKET = "{id: uploads, bucket: uploads, " + ARN + "}";

    private static GuardedPlan update(String type, String before, String after) {
        return new GuardedPlan(type + ".it").updates(type + ".it", "{" + before + "}", "{" + after + "}");
    }

    private static List<String> asked(GuardedPlan plan) {
        return plan.judge(plan.terms).raw().findings().stream()
                .filter(it -> it.rule().equals("guarded-update"))
                .map(Finding::saw)
                .toList();
    }

    private static EffectivePolicy under(List<Guard> guards) {
        return new EffectivePolicy(
                true,
                guards,
                new EffectivePolicy.MassDestroy(100, 100),
                EffectivePolicy.Permits.NONE,
                GuardedPlan.CATALOG);
    }

    @ParameterizedTest
    @MethodSource("dev.holdpoint.review.text.GuardedCatalogTest#stores")
    void an_invented_attribute_of_each_store_is_asked_about(String type) {
        GuardedPlan plan = update(type, "id: one, layout_generation: a", "id: one, layout_generation: b");

        assertThat(plan.outcome(plan.terms)).isEqualTo("HIGH");
        assertThat(asked(plan))
                .containsExactly("Holdpoint does not know the effect of updating `layout_generation`."
                        + " The guard 'shop-data' covers this resource.");
        assertThat(plan.outcome(under(List.of()))).isEqualTo("NORMAL");
    }

    @ParameterizedTest
    @MethodSource("dev.holdpoint.review.text.GuardedCatalogTest#stores")
    void tags_labels_and_descriptions_of_each_store_are_routine(String type) {
        String values = "id: one, tags: {team: X}, tags_all: {team: X}, labels: {team: X}, description: X";

        assertThat(asked(update(type, values.replace("X", "a"), values.replace("X", "b"))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            acme_store | size: 1 | size: 2 | `size`
            aws_vpc | instance_tenancy: default | instance_tenancy: dedicated | `instance_tenancy`
            aws_db_instance | instance_class: a, port: 1 | instance_class: b, port: 2 | `port`
            aws_db_instance | id: a | id: a, shards: 2 | `shards`
            aws_db_instance | id: a, shards: 2 | id: a | `shards`
            aws_db_instance | shards: 2 | shards: UNKNOWN | `shards`
            aws_db_instance | replicate_source_db: a | replicate_source_db: b | `replicate_source_db`
            aws_db_instance | retention_mode: a | retention_mode: b | `retention_mode`
            google_sql_database_instance | settings: [{tier: a, layout: a}] | settings: [{tier: b, layout: b}] | `settings.layout`
            acme_store | rule: [{tags: {a: b}}] | rule: [{tags: {a: c}}] | `rule`
            acme_store | steps: [a, b] | steps: [b, a] | `steps`
            acme_store | steps: [{run: a}, {run: b}, {comment: x}] | steps: [{run: b}, {run: a}, {comment: y}] | `steps`
            acme_store | basic: [] | basic: [{}] | `basic`
            acme_store | rule: [{a: 1, b: 1}, {a: 2, b: 2}] | rule: [{a: 1, b: 2}, {a: 2, b: 1}] | `rule`
            kafka_topic | config: {segment.ms: '1', remote.log.mode: a} | config: {segment.ms: '2', remote.log.mode: b} | `config.remote.log.mode`
            aws_msk_topic | "configs: '{""segment.ms"": 1, ""remote"": 1}'" | "configs: '{""segment.ms"": 2, ""remote"": 2}'" | `configs.remote`
            helm_release | version: 1.0.0 | version: 1.1.0 | `version`
            """)
    void the_finding_names_exactly_the_unlisted_attributes(String type, String before, String after, String names) {
        assertThat(asked(update(type, before, after)))
                .singleElement()
                .asString()
                .contains("updating " + names + ".");
    }

    /** The second column is the tier without any guard. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            aws_db_instance | NORMAL | instance_class: db.t3.small, allocated_storage: 20, apply_immediately: false | instance_class: db.m6g.large, allocated_storage: 50, apply_immediately: true
            aws_db_instance | NORMAL | engine_version: '15.12' | engine_version: '15.13'
            aws_db_instance | HIGH | engine_version: '15.12', parameter_group_name: pg15 | engine_version: '16.4', parameter_group_name: pg16, allow_major_version_upgrade: true
            aws_db_instance | NORMAL | backup_retention_period: 7, deletion_protection: false | backup_retention_period: 14, deletion_protection: true
            aws_rds_cluster | NORMAL | engine_version: '15.4', serverlessv2_scaling_configuration: [{max_capacity: 4}] | engine_version: '15.5', serverlessv2_scaling_configuration: [{max_capacity: 8}]
            aws_docdb_cluster | NORMAL | engine_version: 5.0.0 | engine_version: 5.0.1
            aws_redshift_cluster | NORMAL | node_type: ra3.large, number_of_nodes: 2 | node_type: ra3.xlplus, number_of_nodes: 4
            aws_dynamodb_table | NORMAL | read_capacity: 5, write_capacity: 5 | read_capacity: 50, write_capacity: 20
            aws_elasticache_replication_group | NORMAL | node_type: cache.t4g.small, engine_version: '7.0' | node_type: cache.r7g.large, engine_version: '7.1'
            aws_opensearch_domain | NORMAL | cluster_config: [{instance_count: 2}], ebs_options: [{volume_size: 20}] | cluster_config: [{instance_count: 4}], ebs_options: [{volume_size: 40}]
            aws_cloudwatch_log_group | NORMAL | retention_in_days: 30 | retention_in_days: 90
            google_sql_database_instance | NORMAL | settings: [{tier: db-custom-2-7680, disk_size: 20, version: 3}] | settings: [{tier: db-custom-4-15360, disk_size: 50, version: UNKNOWN}]
            google_sql_database_instance | HIGH | database_version: POSTGRES_15 | database_version: POSTGRES_16
            google_alloydb_cluster | HIGH | database_version: POSTGRES_15 | database_version: POSTGRES_16
            google_spanner_instance | NORMAL | processing_units: 100 | processing_units: 500
            google_bigtable_instance | NORMAL | cluster: [{cluster_id: a, num_nodes: 1}] | cluster: [{cluster_id: a, num_nodes: 3}]
            google_redis_instance | NORMAL | memory_size_gb: 1, redis_version: REDIS_7_0 | memory_size_gb: 4, redis_version: REDIS_7_2
            google_bigquery_table | NORMAL | "schema: '[{""name"": ""a"", ""type"": ""STRING""}]'" | "schema: '[{""name"": ""a"", ""type"": ""STRING""}, {""name"": ""b"", ""type"": ""DATE"", ""mode"": ""NULLABLE""}]'"
            azurerm_mssql_database | NORMAL | sku_name: S1, max_size_gb: 50 | sku_name: S3, max_size_gb: 250
            azurerm_postgresql_flexible_server | NORMAL | sku_name: B_Standard_B2s, storage_mb: 32768, storage_tier: P4 | sku_name: GP_Standard_D2s_v3, storage_mb: 65536, storage_tier: P6
            azurerm_postgresql_flexible_server | HIGH | version: '15' | version: '16'
            azurerm_mysql_flexible_server | NORMAL | sku_name: B_Standard_B2s, storage: [{size_gb: 20, iops: 360}] | sku_name: GP_Standard_D2ds_v4, storage: [{size_gb: 64, iops: 492}]
            azurerm_cosmosdb_sql_container | NORMAL | throughput: 400 | throughput: 1000
            azurerm_redis_cache | NORMAL | capacity: 1 | capacity: 2
            azurerm_managed_redis | NORMAL | sku_name: Balanced_B3 | sku_name: Balanced_B5
            mongodbatlas_advanced_cluster | NORMAL | replication_specs: [{region_configs: [{electable_specs: {instance_size: M10}}]}] | replication_specs: [{region_configs: [{electable_specs: {instance_size: M30}}]}]
            confluent_kafka_topic | NORMAL | config: {retention.ms: '1000'} | config: {retention.ms: '2000'}
            kubernetes_persistent_volume_claim_v1 | NORMAL | metadata: [{labels: {a: b}}], spec: [{resources: [{requests: {storage: 1Gi}}]}] | metadata: [{labels: {a: c}}], spec: [{resources: [{requests: {storage: 5Gi}}]}]
            terraform_data | NORMAL | input: {storage_gib: 200}, output: {storage_gib: 200} | input: {storage_gib: 400}, output: UNKNOWN
            acme_store | NORMAL | note: null, list: [], timeouts: null | note: '', list: null, timeouts: {update: 2h}
            acme_store | NORMAL | deletion_protection: false | deletion_protection: true
            awscc_rds_db_instance | NORMAL | db_instance_class: db.t3.small | db_instance_class: db.t3.large
            """)
    void a_guard_does_not_raise_a_routine_update(String type, String tier, String before, String after) {
        GuardedPlan plan = update(type, before, after);

        assertThat(asked(plan)).isEmpty();
        assertThat(plan.outcome(plan.terms)).isEqualTo(tier);
        assertThat(plan.outcome(under(List.of()))).isEqualTo(tier);
    }

    @ParameterizedTest
    @CsvSource({"name, 0", "etag, 1"})
    void an_unknown_value_is_computed_unless_the_configuration_sets_it(String set, int findings) {
        GuardedPlan plan = update("acme_store", "name: a, etag: b", "name: a, etag: UNKNOWN");
        plan.json
                .withArray("/configuration/root_module/resources")
                .add(GuardedPlan.yaml("{address: acme_store.it, mode: managed, type: acme_store, name: it,"
                        + " expressions: {" + set + ": {references: [var.x]}}}"));

        assertThat(asked(plan)).hasSize(findings);
    }

    /** Real plans, with the values that providers compute. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "corpus/07-inplace-instance-class.json",
                "corpus/11-password-rotation.json",
                "corpus/14-scale-service.json",
                "corpus/15-new-image.json",
                "corpus/25-ssm-secret-change.json",
                "plans/providers/aws-6/plan.json",
                "plans/providers/aws-6-kafka/plan.json",
                "plans/providers/azure-everyday/plan.json",
                "plans/providers/google-everyday/plan.json",
                "plans/providers/google-quiet/plan.json"
            })
    void everyday_plans_stay_routine_under_a_guard_on_all_stores(String file) throws IOException {
        Plan plan = ((PlanReading.Sound)
                        PlanJson.read(Files.readAllBytes(Corpus.folder().resolveSibling(file))))
                .plan();
        Guard guard = new Guard("all", List.of(), List.of(), Set.of(Holds.DATA, Holds.KEYS, Holds.SECRETS));

        assertThat(Checks.judge(CheckInput.of(plan, under(List.of(guard)))).findings())
                .filteredOn(it -> it.rule().equals("guarded-update"))
                .isEmpty();
    }

    @Test
    void a_weaker_deletion_policy_is_still_refused() {
        update("google_pubsub_topic", "id: a, deletion_policy: PREVENT", "id: a, deletion_policy: DELETE")
                .assertNeedsLift(true);
    }

    @Test
    void a_guard_on_data_covers_unknown_types_and_no_others() {
        List<Guard> onData = List.of(new Guard("data", List.of(), List.of(), Set.of(Holds.DATA)));
        GuardedPlan unknown = update("acme_store", "size: 1", "size: 2");
        GuardedPlan compute = update("snowflake_warehouse", "warehouse_size: SMALL", "warehouse_size: LARGE");

        assertThat(unknown.outcome(under(onData))).isEqualTo("HIGH");
        assertThat(compute.outcome(under(onData))).isEqualTo("NORMAL");
    }

    @Test
    void a_second_address_and_a_setting_count_for_the_guarded_resource() {
        GuardedPlan plan = new GuardedPlan("aws_s3_bucket.uploads")
                .has("aws_s3_bucket.uploads", BUCKET)
                .updates("acme_bucket.twin", "{id: 'arn:aws:s3:::uploads', x: 1}", "{id: 'arn:aws:s3:::uploads', x: 2}")
                .updates("aws_s3_bucket_versioning.it", "{bucket: uploads, y: 1}", "{bucket: uploads, y: 2}")
                .updates("aws_s3_bucket_versioning.other", "{bucket: logs, z: 1}", "{bucket: logs, z: 2}");

        assertThat(asked(plan))
                .containsExactly(
                        "Holdpoint does not know the effect of updating `x`. The guard 'shop-data' covers"
                                + " aws_s3_bucket.uploads, which is the same resource.",
                        "Holdpoint does not know the effect of updating `y`. The guard 'shop-data' covers"
                                + " aws_s3_bucket.uploads, which it configures.");
    }

    @Test
    void a_setting_that_leaves_the_guarded_resource_is_asked_about() {
        GuardedPlan plan = new GuardedPlan("aws_s3_bucket.uploads")
                .has("aws_s3_bucket.uploads", BUCKET)
                .updates("aws_s3_bucket_versioning.it", "{bucket: uploads}", "{bucket: logs}");

        assertThat(asked(plan)).singleElement().asString().contains("`bucket`", "aws_s3_bucket.uploads");
    }

    @Test
    void the_keys_of_a_sensitive_block_of_switches_are_not_named() {
        GuardedPlan plan =
                update("google_sql_database_instance", "settings: [{hunter: true}]", "settings: [{hunter: false}]");
        ObjectNode marks = GuardedPlan.yaml("{settings: [true]}");
        ((ObjectNode) plan.json.at("/resource_changes/0/change"))
                .setAll(Map.of("before_sensitive", marks, "after_sensitive", marks));

        assertThat(plan.review()).doesNotContain("hunter").contains("updating `settings`.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            token: {hunter: a} | token: {hunter: b}
            "password: '{""hunter"": 1}'" | "password: '{""hunter"": 2}'"
            """)
    void the_finding_names_no_key_that_the_diff_hides(String before, String after) {
        GuardedPlan plan = update("acme_store", before, after);
        String unguarded = new GuardedPlan("other.it")
                .updates("acme_store.it", "{" + before + "}", "{" + after + "}")
                .review();

        assertThat(unguarded).doesNotContain("hunter");
        assertThat(plan.review()).contains("guarded-update").doesNotContain("hunter");
    }

    @Test
    void the_keys_of_a_sensitive_attribute_are_not_named() {
        GuardedPlan plan = update("acme_store", "users: {hunter: a}", "users: {hunter: b}");
        ((ObjectNode) plan.json.at("/resource_changes/0/change"))
                .putObject("after_sensitive")
                .put("users", true);

        assertThat(plan.review()).contains("updating `users`.").doesNotContain("hunter");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            port: 1 | port: 2 | NORMAL
            port: 1, shards: 1 | port: 2, shards: 2 | HIGH
            publicly_accessible: false | publicly_accessible: true | HIGH
            deletion_protection: true | deletion_protection: false | guarded
            """)
    void a_policy_silences_only_this_finding(String before, String after, String outcome) {
        CatalogAddition entry = new CatalogAddition();
        entry.type = "aws_db_instance";
        entry.holds = HoldsKind.Data;
        entry.routine = List.of("port", "publicly_accessible", "deletion_protection");
        PolicySpec policy = new PolicySpec();
        policy.catalog = List.of(entry);
        GuardedPlan plan = update("aws_db_instance", before, after);
        EffectivePolicy listed = new EffectivePolicy(
                true,
                plan.terms.guards(),
                new EffectivePolicy.MassDestroy(100, 100),
                EffectivePolicy.Permits.NONE,
                EffectivePolicies.of(Optional.empty(), List.of(policy), Map.of(), GuardedPlan.CATALOG)
                        .catalog());

        assertThat(plan.outcome(listed)).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lifecycle_configuration: null | lifecycle_configuration: {rules: [{status: Enabled, expiration_in_days: 1, prefix: UNKNOWN}]} | guarded
            lifecycle_configuration: {rules: [{status: Enabled, expiration_in_days: 90}]} | lifecycle_configuration: {rules: [{status: Enabled, expiration_in_days: 7}]} | guarded
            lifecycle_configuration: null | lifecycle_configuration: {rules: [{status: Enabled, expiration_in_days: UNKNOWN}]} | HIGH
            versioning_configuration: {status: Enabled} | versioning_configuration: {status: Suspended} | guarded
            versioning_configuration: {status: Suspended} | versioning_configuration: {status: Enabled} | NORMAL
            tags: [{key: a, value: b}] | tags: [{key: a, value: c}] | NORMAL
            """)
    void the_awscc_twin_of_a_bucket_has_its_protections_and_expiry(String before, String after, String outcome) {
        GuardedPlan plan = new GuardedPlan("aws_s3_bucket.uploads")
                .has("aws_s3_bucket.uploads", BUCKET)
                .updates(
                        "awscc_s3_bucket.twin",
                        "{id: uploads, " + ARN + ", " + before + "}",
                        "{id: uploads, " + ARN + ", " + after + "}");

        assertThat(plan.outcome(plan.terms)).isEqualTo(outcome);
        plan.assertNeedsLift(outcome.equals("guarded"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            awscc_dynamodb_table | time_to_live_specification: null | time_to_live_specification: {enabled: true, attribute_name: t} | true
            awscc_kinesis_stream | retention_period_hours: 168 | retention_period_hours: 24 | true
            awscc_kms_key | enabled: true | enabled: false | true
            awscc_rds_db_instance | delete_automated_backups: false | delete_automated_backups: true | true
            awscc_ecr_repository | empty_on_delete: false | empty_on_delete: true | true
            awscc_ecr_repository | empty_on_delete: null | empty_on_delete: UNKNOWN | false
            """)
    void other_awscc_types_have_theirs(String type, String before, String after, boolean refused) {
        update(type, "id: a, " + before, "id: a, " + after).assertNeedsLift(refused);
    }
}
