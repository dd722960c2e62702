package dev.holdpoint.aws.recovery;

import dev.holdpoint.core.apply.RecoveryPoint;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.BackupSummary;
import software.amazon.awssdk.services.dynamodb.model.BackupType;
import software.amazon.awssdk.services.dynamodb.model.BackupTypeFilter;
import software.amazon.awssdk.services.dynamodb.model.ListBackupsRequest;
import software.amazon.awssdk.services.dynamodb.model.ListBackupsResponse;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** On-demand backups of DynamoDB tables. */
record DynamoDbBackups(AwsCalls aws, DataResource resource) {
    NativeBackups list() {
        try (DynamoDbClient dynamo = aws.client(DynamoDbClient.builder())) {
            TableDescription live = AwsCalls.call(
                            "dynamodb:DescribeTable", () -> dynamo.describeTable(it -> it.tableName(resource.name())))
                    .table();
            if (!resource.arn().equals(live.tableArn())) {
                throw AwsCalls.otherResource();
            }
            List<RecoveryPoint> points = new ArrayList<>();
            String after = null;
            do {
                ListBackupsRequest request = ListBackupsRequest.builder()
                        .tableName(resource.name())
                        .backupType(BackupTypeFilter.USER)
                        .exclusiveStartBackupArn(after)
                        .build();
                ListBackupsResponse page = AwsCalls.call("dynamodb:ListBackups", () -> dynamo.listBackups(request));
                page.backupSummaries().stream()
                        .filter(it -> resource.arn().equals(it.tableArn())
                                && Objects.equals(it.tableId(), live.tableId())
                                && it.backupType() == BackupType.USER)
                        .map(DynamoDbBackups::point)
                        .forEach(points::add);
                after = page.lastEvaluatedBackupArn();
            } while (after != null);
            return new NativeBackups(live.creationDateTime(), points);
        }
    }

    void take(String name) {
        try (DynamoDbClient dynamo = aws.client(DynamoDbClient.builder())) {
            AwsCalls.call(
                    "dynamodb:CreateBackup",
                    () -> dynamo.createBackup(
                            it -> it.tableName(resource.name()).backupName(name)));
        }
    }

    private static RecoveryPoint point(BackupSummary backup) {
        RecoveryPoint.State state = switch (String.valueOf(backup.backupStatusAsString())) {
            case "AVAILABLE" -> RecoveryPoint.State.AVAILABLE;
            case "CREATING" -> RecoveryPoint.State.IN_PROGRESS;
            default -> RecoveryPoint.State.UNUSABLE;
        };
        return new RecoveryPoint(
                backup.backupArn(),
                backup.backupName(),
                state,
                Optional.ofNullable(backup.backupCreationDateTime()),
                Set.of());
    }
}
