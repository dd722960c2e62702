package dev.holdpoint.aws.recovery;

import dev.holdpoint.core.apply.RecoveryPoint;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import dev.holdpoint.ports.Unavailable;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.rds.RdsClient;
import software.amazon.awssdk.services.rds.model.DBCluster;
import software.amazon.awssdk.services.rds.model.DBClusterSnapshot;
import software.amazon.awssdk.services.rds.model.DBInstance;
import software.amazon.awssdk.services.rds.model.DBSnapshot;

/** Snapshots of RDS instances and clusters. */
record RdsSnapshots(AwsCalls aws, DataResource resource) {
    NativeBackups ofInstance() {
        try (RdsClient rds = aws.client(RdsClient.builder())) {
            DBInstance live = AwsCalls.call(
                            "rds:DescribeDBInstances",
                            () -> rds.describeDBInstances(it -> it.dbInstanceIdentifier(resource.name())))
                    .dbInstances()
                    .stream()
                    .filter(it -> isResource(it.dbInstanceArn(), it.dbiResourceId()))
                    .findFirst()
                    .orElseThrow(AwsCalls::otherResource);
            Instant created = created(live.instanceCreateTime());
            List<RecoveryPoint> points =
                    AwsCalls.call(
                            "rds:DescribeDBSnapshots",
                            () -> rds
                                    .describeDBSnapshotsPaginator(it -> it.dbInstanceIdentifier(resource.name()))
                                    .dbSnapshots()
                                    .stream()
                                    .filter(it -> isOfResource(it.dbiResourceId(), it.instanceCreateTime(), created))
                                    .map(RdsSnapshots::point)
                                    .toList());
            return new NativeBackups(created, points);
        }
    }

    NativeBackups ofCluster() {
        try (RdsClient rds = aws.client(RdsClient.builder())) {
            DBCluster live = AwsCalls.call(
                            "rds:DescribeDBClusters",
                            () -> rds.describeDBClusters(it -> it.dbClusterIdentifier(resource.name())))
                    .dbClusters()
                    .stream()
                    .filter(it -> isResource(it.dbClusterArn(), it.dbClusterResourceId()))
                    .findFirst()
                    .orElseThrow(AwsCalls::otherResource);
            Instant created = created(live.clusterCreateTime());
            List<RecoveryPoint> points = AwsCalls.call(
                    "rds:DescribeDBClusterSnapshots",
                    () -> rds
                            .describeDBClusterSnapshotsPaginator(it -> it.dbClusterIdentifier(resource.name()))
                            .dbClusterSnapshots()
                            .stream()
                            .filter(it -> isOfResource(it.dbClusterResourceId(), it.clusterCreateTime(), created))
                            .map(RdsSnapshots::point)
                            .toList());
            return new NativeBackups(created, points);
        }
    }

    void takeOfInstance(String name) {
        try (RdsClient rds = aws.client(RdsClient.builder())) {
            AwsCalls.call(
                    "rds:CreateDBSnapshot",
                    () -> rds.createDBSnapshot(
                            it -> it.dbInstanceIdentifier(resource.name()).dbSnapshotIdentifier(name)));
        }
    }

    void takeOfCluster(String name) {
        try (RdsClient rds = aws.client(RdsClient.builder())) {
            AwsCalls.call(
                    "rds:CreateDBClusterSnapshot",
                    () -> rds.createDBClusterSnapshot(
                            it -> it.dbClusterIdentifier(resource.name()).dbClusterSnapshotIdentifier(name)));
        }
    }

    private boolean isResource(String arn, String id) {
        return resource.arn().equals(arn) && resource.id().equals(id);
    }

    /** A snapshot without a resource ID names its database by the time of its creation. */
    private boolean isOfResource(String id, Instant sourceCreated, Instant created) {
        return id == null ? created.equals(sourceCreated) : id.equals(resource.id());
    }

    private static Instant created(Instant time) {
        if (time == null) {
            throw new Unavailable("the database is still being created");
        }
        return time;
    }

    /** A copy is younger than its data, and so is the snapshot of a replica that lags. */
    static RecoveryPoint point(DBSnapshot snapshot) {
        boolean undatedCopy =
                snapshot.sourceDBSnapshotIdentifier() != null && snapshot.originalSnapshotCreateTime() == null;
        return new RecoveryPoint(
                snapshot.dbSnapshotArn(),
                snapshot.dbSnapshotIdentifier(),
                undatedCopy ? RecoveryPoint.State.UNUSABLE : state(snapshot.snapshotType(), snapshot.status()),
                Stream.of(
                                snapshot.snapshotCreateTime(),
                                snapshot.originalSnapshotCreateTime(),
                                snapshot.snapshotDatabaseTime())
                        .filter(Objects::nonNull)
                        .min(Comparator.naturalOrder()),
                key(snapshot.kmsKeyId()));
    }

    /** RDS does not tell the age of the data in the copy of a cluster snapshot. */
    static RecoveryPoint point(DBClusterSnapshot snapshot) {
        return new RecoveryPoint(
                snapshot.dbClusterSnapshotArn(),
                snapshot.dbClusterSnapshotIdentifier(),
                snapshot.sourceDBClusterSnapshotArn() == null
                        ? state(snapshot.snapshotType(), snapshot.status())
                        : RecoveryPoint.State.UNUSABLE,
                Optional.ofNullable(snapshot.snapshotCreateTime()),
                key(snapshot.kmsKeyId()));
    }

    /** Snapshots of the type {@code awsbackup} count as AWS Backup lists them, because only that list has their vault. */
    private static RecoveryPoint.State state(String type, String status) {
        if (!"manual".equals(type)) {
            return "automated".equals(type) ? RecoveryPoint.State.AUTOMATIC : RecoveryPoint.State.UNUSABLE;
        }
        if ("creating".equals(status)) {
            return RecoveryPoint.State.IN_PROGRESS;
        }
        return "available".equals(status) ? RecoveryPoint.State.AVAILABLE : RecoveryPoint.State.UNUSABLE;
    }

    private static Set<String> key(String arn) {
        return Stream.ofNullable(arn).collect(Collectors.toSet());
    }
}
