package dev.holdpoint.core.verdict.dataloss;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The resource types whose recovery points Holdpoint can check. */
public enum DataKind {
    RDS_INSTANCE("aws_db_instance", "rds", "db:"),
    RDS_CLUSTER("aws_rds_cluster", "rds", "cluster:"),
    DYNAMODB_TABLE("aws_dynamodb_table", "dynamodb", "table/"),
    S3_BUCKET("aws_s3_bucket", "s3", "");

    private final String type;
    private final Pattern arn;

    DataKind(String type, String service, String prefix) {
        this.type = type;
        this.arn = Pattern.compile("arn:aws[a-z-]{0,16}:" + service
                + ":(?<region>[a-z0-9-]{0,32}):(?<account>[0-9]{12}|):" + prefix + "(?<name>[A-Za-z0-9._-]{1,255})");
    }

    public static Optional<DataKind> ofType(String type) {
        return Arrays.stream(values()).filter(kind -> kind.type.equals(type)).findFirst();
    }

    public static Optional<DataKind> ofArn(String arn) {
        return Arrays.stream(values())
                .filter(kind -> kind.parts(arn).isPresent())
                .findFirst();
    }

    /** The groups {@code region}, {@code account} and {@code name}; empty if the ARN is not of this kind. */
    Optional<Matcher> parts(String text) {
        return Optional.of(arn.matcher(text)).filter(Matcher::matches);
    }

    /** The attribute by which the provider deletes the resource. */
    String nameAttribute() {
        return this == RDS_INSTANCE ? "identifier" : "id";
    }

    /** The attribute with an ID that AWS never gives out twice. The state has none for tables and buckets. */
    Optional<String> idAttribute() {
        return switch (this) {
            case RDS_INSTANCE -> Optional.of("resource_id");
            case RDS_CLUSTER -> Optional.of("cluster_resource_id");
            case DYNAMODB_TABLE, S3_BUCKET -> Optional.empty();
        };
    }

    /** The attribute with the KMS key that also encrypts the resource's snapshots. */
    Optional<String> keyAttribute() {
        return switch (this) {
            case RDS_INSTANCE, RDS_CLUSTER -> Optional.of("kms_key_id");
            case DYNAMODB_TABLE -> Optional.of("server_side_encryption.kms_key_arn");
            case S3_BUCKET -> Optional.empty();
        };
    }

    /** Whether Holdpoint can take a recovery point itself. A bucket needs a job in AWS Backup. */
    public boolean canBeBackedUp() {
        return this != S3_BUCKET;
    }
}
