package dev.holdpoint.aws.recovery;

import dev.holdpoint.core.apply.RecoveryPoint;
import dev.holdpoint.core.verdict.dataloss.DataKind;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import dev.holdpoint.ports.RecoveryPoints;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.services.s3.S3Client;

/** Recovery points in RDS, DynamoDB and AWS Backup. Each call assumes a role in the resource's account. */
public final class AwsRecoveryPoints implements RecoveryPoints {
    private final AwsCredentialsProvider identity;
    private final Optional<URI> endpoint;

    /**
     * @param identity that may assume the stacks' roles
     * @param endpoint of a cloud that answers at one address of its own; empty for AWS
     */
    public AwsRecoveryPoints(AwsCredentialsProvider identity, Optional<URI> endpoint) {
        this.identity = identity;
        this.endpoint = endpoint;
    }

    /**
     * With the identity of the pod's service account. The SDK's default chain would fall back to the node's role.
     *
     * @throws Stalled if the pod has none
     */
    public static RecoveryPoints ofPod(Map<String, String> environment) {
        if (environment.containsKey("AWS_WEB_IDENTITY_TOKEN_FILE")) {
            return new AwsRecoveryPoints(WebIdentityTokenFileCredentialsProvider.create(), Optional.empty());
        }
        if (environment.containsKey("AWS_CONTAINER_CREDENTIALS_FULL_URI")) {
            return new AwsRecoveryPoints(ContainerCredentialsProvider.builder().build(), Optional.empty());
        }
        throw new Stalled("the attestor's pod has no AWS identity; give the service account attestor a role through"
                + " IRSA or EKS Pod Identity (docs/policy/recovery-points.md)");
    }

    @Override
    public Listing list(DataResource resource, String role) {
        AwsCalls aws = as(role, resource);
        NativeBackups own = switch (resource.kind()) {
            case RDS_INSTANCE -> new RdsSnapshots(aws, resource).ofInstance();
            case RDS_CLUSTER -> new RdsSnapshots(aws, resource).ofCluster();
            case DYNAMODB_TABLE -> new DynamoDbBackups(aws, resource).list();
            case S3_BUCKET -> bucket(aws, resource);
        };
        List<RecoveryPoint> points = new ArrayList<>(own.points());
        Optional<String> unread = Optional.empty();
        try {
            points.addAll(new BackupVaults(aws, resource, role).list());
        } catch (Stalled | Unavailable e) {
            if (resource.kind() == DataKind.S3_BUCKET) {
                throw e;
            }
            unread = Optional.of(e.getMessage());
        }
        points.removeIf(
                it -> it.taken().filter(at -> at.isBefore(own.created())).isPresent());
        return new Listing(points, unread);
    }

    @Override
    public void take(DataResource resource, String name, String role) {
        switch (resource.kind()) {
            case RDS_INSTANCE -> new RdsSnapshots(as(role, resource), resource).takeOfInstance(name);
            case RDS_CLUSTER -> new RdsSnapshots(as(role, resource), resource).takeOfCluster(name);
            case DYNAMODB_TABLE -> new DynamoDbBackups(as(role, resource), resource).take(name);
            case S3_BUCKET -> throw new Stalled("Holdpoint takes no backups of buckets");
        }
    }

    private AwsCalls as(String role, DataResource resource) {
        return new AwsCalls(identity, resource.region(), endpoint).as(role);
    }

    /** A bucket's ARN names no account, so the bucket must be among the account's own. Its versions are deleted with it. */
    private static NativeBackups bucket(AwsCalls aws, DataResource resource) {
        try (S3Client s3 = aws.client(S3Client.builder())) {
            return AwsCalls.call(
                            "s3:ListAllMyBuckets",
                            () -> s3.listBucketsPaginator(it -> it.prefix(resource.name())).buckets().stream()
                                    .filter(it -> it.name().equals(resource.name()))
                                    .findFirst())
                    .map(it -> new NativeBackups(it.creationDate(), List.of()))
                    .orElseThrow(() -> new Stalled("the account of spec.recoveryPoints.readRole has no such bucket"));
        }
    }
}
