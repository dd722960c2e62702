package dev.holdpoint.e2e.backend;

import dev.holdpoint.aws.backend.S3BackendStore;
import dev.holdpoint.aws.copies.BucketLogin;
import dev.holdpoint.e2e.aws.MotoAccount;
import dev.holdpoint.ports.backend.BackendStore;
import dev.holdpoint.ports.backend.S3Backend;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.s3.S3Client;

/** A versioned bucket and a lock table in moto, on loopback, with an administrator's clients. */
public final class MotoBackends implements AutoCloseable {
    public static final String BUCKET = "team-states";
    public static final String TABLE = "team-locks";
    public static final Map<String, String> BOTH_LOCKS = Map.of("use_lockfile", "true", "dynamodb_table", TABLE);

    private final MotoAccount account = new MotoAccount();

    public final URI endpoint = account.endpoint;
    public final S3Client s3 = account.client(S3Client.builder()
            .forcePathStyle(true)
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .serviceConfiguration(it -> it.chunkedEncodingEnabled(false)));
    final DynamoDbClient dynamo = account.client(DynamoDbClient.builder());

    public MotoBackends() throws IOException {
        s3.createBucket(it -> it.bucket(BUCKET));
        s3.putBucketVersioning(it -> it.bucket(BUCKET).versioningConfiguration(on -> on.status("Enabled")));
        createTable(dynamo);
    }

    static void createTable(DynamoDbClient dynamo) {
        dynamo.createTable(it -> it.tableName(TABLE)
                .billingMode("PAY_PER_REQUEST")
                .keySchema(KeySchemaElement.builder()
                        .attributeName("LockID")
                        .keyType("HASH")
                        .build())
                .attributeDefinitions(AttributeDefinition.builder()
                        .attributeName("LockID")
                        .attributeType("S")
                        .build()));
    }

    public S3Backend backend(String key, Map<String, String> more) {
        Map<String, String> config = new HashMap<>(Map.of(
                "bucket",
                BUCKET,
                "key",
                key,
                "region",
                MotoAccount.REGION,
                "endpoints.s3",
                endpoint.toString(),
                "endpoints.dynamodb",
                endpoint.toString(),
                "use_path_style",
                "true"));
        config.putAll(more);
        return new S3Backend(config, "default", Optional.empty());
    }

    public static BackendStore open(S3Backend backend) {
        return new S3BackendStore(backend, BucketLogin.keys("none", "none"));
    }

    @Override
    public void close() {
        s3.close();
        dynamo.close();
        account.close();
    }
}
