package dev.holdpoint.aws.recovery;

import dev.holdpoint.core.apply.RecoveryPoint;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.services.backup.BackupClient;
import software.amazon.awssdk.services.backup.model.RecoveryPointByResource;

/**
 * The recovery points that AWS Backup has of a resource, in the resource's region.
 *
 * @param role the ARN of a role in the account of the vaults
 */
record BackupVaults(AwsCalls aws, DataResource resource, String role) {
    List<RecoveryPoint> list() {
        try (BackupClient backup = aws.client(BackupClient.builder())) {
            return AwsCalls.call(
                    "backup:ListRecoveryPointsByResource",
                    () -> backup
                            .listRecoveryPointsByResourcePaginator(it -> it.resourceArn(resource.arn()))
                            .recoveryPoints()
                            .stream()
                            .map(this::point)
                            .toList());
        }
    }

    private RecoveryPoint point(RecoveryPointByResource point) {
        String[] account = role.split(":", -1);
        Set<String> dependsOn = new HashSet<>();
        dependsOn.add(String.join(
                ":", "arn", account[1], "backup", aws.region(), account[4], "backup-vault", point.backupVaultName()));
        Optional.ofNullable(point.encryptionKeyArn()).ifPresent(dependsOn::add);
        return new RecoveryPoint(
                point.recoveryPointArn(),
                point.recoveryPointArn(),
                state(point),
                Optional.ofNullable(point.creationDate()),
                dependsOn);
    }

    /** A continuous backup has the date on which it began, and for RDS it consists of the automatic backups. */
    private static RecoveryPoint.State state(RecoveryPointByResource point) {
        if (point.recoveryPointArn().contains(":continuous:")) {
            return RecoveryPoint.State.UNUSABLE;
        }
        return switch (String.valueOf(point.statusAsString())) {
            case "COMPLETED", "AVAILABLE" -> RecoveryPoint.State.AVAILABLE;
            case "CREATING" -> RecoveryPoint.State.IN_PROGRESS;
            default -> RecoveryPoint.State.UNUSABLE;
        };
    }
}
