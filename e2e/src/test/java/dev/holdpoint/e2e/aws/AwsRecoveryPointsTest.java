package dev.holdpoint.e2e.aws;

import static dev.holdpoint.e2e.aws.MotoAccount.BACKUP_ROLE;
import static dev.holdpoint.e2e.aws.MotoAccount.READ_ROLE;
import static dev.holdpoint.e2e.aws.MotoAccount.REGION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.aws.recovery.AwsRecoveryPoints;
import dev.holdpoint.core.apply.RecoveryPoint;
import dev.holdpoint.core.verdict.dataloss.DataKind;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import dev.holdpoint.ports.RecoveryPoints;
import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.rds.model.DBCluster;
import software.amazon.awssdk.services.s3.S3Client;

/** The adapter with the SDK's own clients, against moto. */
class AwsRecoveryPointsTest {
    private static MotoAccount aws;
    private static RecoveryPoints points;

    @BeforeAll
    static void start() throws IOException {
        aws = new MotoAccount();
        points = aws.recoveryPoints();
    }

    @AfterAll
    static void stop() {
        if (aws != null) {
            aws.close();
        }
    }

    @BeforeEach
    void emptyVaults() {
        aws.vaults = Optional.of("[]");
    }

    private static List<String> available(DataResource resource) {
        return points.list(resource, READ_ROLE).points().stream()
                .filter(it -> it.state() == RecoveryPoint.State.AVAILABLE)
                .map(RecoveryPoint::name)
                .toList();
    }

    @Test
    void a_manual_snapshot_of_a_database_counts_and_an_automatic_one_does_not() {
        DataResource orders = aws.database("orders");
        assertThat(points.list(orders, READ_ROLE).points())
                .extracting(RecoveryPoint::state)
                .containsExactly(RecoveryPoint.State.AUTOMATIC);

        points.take(orders, "orders-last", BACKUP_ROLE);

        assertThat(available(orders)).containsExactly("orders-last");
    }

    @Test
    void a_snapshot_of_an_earlier_database_with_the_same_name_does_not_count() {
        points.take(aws.database("reborn"), "reborn-old", BACKUP_ROLE);
        aws.rds.deleteDBInstance(it -> it.dbInstanceIdentifier("reborn").skipFinalSnapshot(true));

        assertThat(available(aws.database("reborn"))).isEmpty();
        assertThat(aws.snapshots("reborn", "manual")).hasSize(1);
    }

    @Test
    void a_copy_has_the_age_of_its_original() {
        DataResource copied = aws.database("copied");
        points.take(copied, "copied-first", BACKUP_ROLE);
        aws.rds.copyDBSnapshot(
                it -> it.sourceDBSnapshotIdentifier("copied-first").targetDBSnapshotIdentifier("copied-second"));

        List<Instant> times = points.list(copied, READ_ROLE).points().stream()
                .filter(it -> it.state() == RecoveryPoint.State.AVAILABLE)
                .map(it -> it.taken().orElseThrow())
                .toList();
        assertThat(times).hasSize(2).containsOnly(times.getFirst());
    }

    @Test
    void another_or_a_missing_database_is_an_error_that_names_no_resource() {
        DataResource real = aws.database("swapped");
        DataResource planned = new DataResource(real.kind(), real.address(), real.arn(), REGION, "db-EARLIER", false);
        assertThatThrownBy(() -> points.list(planned, READ_ROLE))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("not the one in the plan");
        assertThatThrownBy(() -> points.list(real, READ_ROLE.replace("123456789012", "999999999999")))
                .isInstanceOf(Stalled.class)
                .hasMessage("rds:DescribeDBInstances failed with DBInstanceNotFound");
    }

    @Test
    void a_cluster_gets_a_cluster_snapshot() {
        DBCluster made = aws.rds
                .createDBCluster(it -> it.dbClusterIdentifier("aurora")
                        .engine("aurora-postgresql")
                        .masterUsername("shop")
                        .masterUserPassword("not-a-secret"))
                .dbCluster();
        DataResource cluster = new DataResource(
                DataKind.RDS_CLUSTER, "a.b", made.dbClusterArn(), REGION, made.dbClusterResourceId(), false);
        assertThat(available(cluster)).isEmpty();

        points.take(cluster, "aurora-last", BACKUP_ROLE);

        assertThat(available(cluster)).containsExactly("aurora-last");
    }

    @Test
    void a_table_gets_an_on_demand_backup_that_its_successor_cannot_use() {
        try (DynamoDbClient dynamo = aws.client(DynamoDbClient.builder())) {
            DataResource table = table(dynamo);
            assertThat(available(table)).isEmpty();
            points.take(table, "carts-last", BACKUP_ROLE);
            assertThat(available(table)).containsExactly("carts-last");

            dynamo.deleteTable(it -> it.tableName("carts"));
            assertThat(available(table(dynamo))).isEmpty();
        }
    }

    private static DataResource table(DynamoDbClient dynamo) {
        String arn = dynamo.createTable(it -> it.tableName("carts")
                        .billingMode("PAY_PER_REQUEST")
                        .keySchema(KeySchemaElement.builder()
                                .attributeName("id")
                                .keyType("HASH")
                                .build())
                        .attributeDefinitions(AttributeDefinition.builder()
                                .attributeName("id")
                                .attributeType("S")
                                .build()))
                .tableDescription()
                .tableArn();
        return new DataResource(DataKind.DYNAMODB_TABLE, "a.b", arn, REGION, "", false);
    }

    @Test
    void a_bucket_needs_a_completed_backup_from_after_its_creation() {
        DataResource bucket = new DataResource(DataKind.S3_BUCKET, "a.b", "arn:aws:s3:::files", REGION, "", false);
        assertThatThrownBy(() -> available(bucket)).hasMessageContaining("no such bucket");
        try (S3Client s3 = aws.client(S3Client.builder())) {
            s3.createBucket(it -> it.bucket("files"));
        }
        long later = Instant.now().getEpochSecond() + 2;
        aws.vaults = Optional.of(List.of(
                        backup("arn:whole", "COMPLETED", later),
                        backup("arn:partial", "PARTIAL", later),
                        backup("arn:recovery-point:continuous:files", "COMPLETED", later),
                        backup("arn:earlier-bucket", "COMPLETED", later - 3600))
                .toString());

        assertThat(available(bucket)).containsExactly("arn:whole");
        assertThat(points.list(bucket, READ_ROLE).points().getFirst().dependsOn())
                .containsExactlyInAnyOrder("arn:key", "arn:aws:backup:eu-central-1:123456789012:backup-vault:main");

        aws.vaults = Optional.empty();
        assertThatThrownBy(() -> available(bucket)).isInstanceOf(Stalled.class).hasMessageContaining("AccessDenied");
    }

    private static String backup(String arn, String status, long created) {
        return """
                {"RecoveryPointArn": "%s", "Status": "%s", "CreationDate": %d, "BackupVaultName": "main",
                 "EncryptionKeyArn": "arn:key"}""".formatted(arn, status, created);
    }

    @Test
    void unreadable_vaults_are_reported_beside_the_snapshots_of_a_database() {
        aws.vaults = Optional.empty();
        RecoveryPoints.Listing listing = points.list(aws.database("novault"), READ_ROLE);
        assertThat(listing.points()).hasSize(1);
        assertThat(listing.unread()).contains("backup:ListRecoveryPointsByResource failed with AccessDeniedException");
    }

    @Test
    void a_pod_without_an_identity_is_told_how_to_get_one() {
        assertThatThrownBy(() -> AwsRecoveryPoints.ofPod(Map.of()))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("IRSA");
    }
}
