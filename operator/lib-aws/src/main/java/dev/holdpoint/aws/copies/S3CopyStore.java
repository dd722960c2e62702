package dev.holdpoint.aws.copies;

import static dev.holdpoint.aws.copies.BucketCalls.code;
import static dev.holdpoint.aws.copies.BucketCalls.unlessMissing;

import dev.holdpoint.api.ObjectLockMode;
import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.copies.CopyStore;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;

/** The {@link CopyStore} in an S3-compatible bucket. It makes no request that deletes an object or changes a lock. */
public final class S3CopyStore implements CopyStore, AutoCloseable {
    private static final String DOCS = " (docs/operate/disaster-recovery.md)";
    private static final String IF_ENCRYPTED = " if the bucket has a KMS key";

    private final S3Client s3;
    private final String bucket;
    private final String prefix;
    private final String mode;

    public S3CopyStore(StateCopiesSpec spec, BucketLogin login) {
        this.s3 = BucketClient.of(spec, login);
        this.bucket = spec.bucket;
        this.prefix = spec.prefix == null ? "" : spec.prefix.endsWith("/") ? spec.prefix : spec.prefix + "/";
        this.mode = spec.lockMode == ObjectLockMode.Governance ? "GOVERNANCE" : "COMPLIANCE";
    }

    @Override
    public String location() {
        return "s3://" + bucket + "/" + prefix;
    }

    @Override
    public void check() {
        Optional<ObjectLockConfiguration> lock = request(
                "s3:GetBucketObjectLockConfiguration",
                () -> unlessMissing(() ->
                        s3.getObjectLockConfiguration(it -> it.bucket(bucket)).objectLockConfiguration()));
        if (lock.filter(it -> it.objectLockEnabled() == ObjectLockEnabled.ENABLED)
                .isEmpty()) {
            throw new Stalled("the bucket " + bucket + " does not exist or has no object lock; enable"
                    + " object lock, or name a bucket that has it" + DOCS);
        }
    }

    @Override
    public String put(String key, byte[] bytes, Instant lockedUntil) {
        String version = request(
                "s3:PutObject and s3:PutObjectRetention, and kms:GenerateDataKey" + IF_ENCRYPTED,
                () -> s3.putObject(
                                it -> it.bucket(bucket)
                                        .key(prefix + key)
                                        .contentMD5(BucketCalls.contentMd5(bytes))
                                        .objectLockMode(mode)
                                        .objectLockRetainUntilDate(lockedUntil),
                                BucketCalls.body(bytes, "application/octet-stream"))
                        .versionId());
        if (version == null || version.equals("null")) {
            throw new Stalled("the bucket " + bucket + " keeps no versions; name a bucket with object lock" + DOCS);
        }
        return version;
    }

    @Override
    public List<Listed> list(String keyPrefix) {
        return request(
                "s3:ListBucketVersions",
                () ->
                        s3
                                .listObjectVersionsPaginator(
                                        it -> it.bucket(bucket).prefix(prefix + keyPrefix))
                                .versions()
                                .stream()
                                .map(it -> new Listed(
                                        it.key().substring(prefix.length()),
                                        it.versionId(),
                                        Boolean.TRUE.equals(it.isLatest())))
                                .toList());
    }

    @Override
    public Optional<Described> describe(String key, String version) {
        Optional<HeadObjectResponse> head = request(
                "s3:GetObjectVersion",
                () -> unlessMissing(() ->
                        s3.headObject(it -> it.bucket(bucket).key(prefix + key).versionId(version))));
        return head.map(it -> new Described(it.contentLength(), Optional.ofNullable(it.objectLockRetainUntilDate())));
    }

    @Override
    public Optional<InputStream> open(String key, String version) {
        return request(
                "s3:GetObjectVersion, and kms:Decrypt" + IF_ENCRYPTED,
                () -> unlessMissing(() ->
                        s3.getObject(it -> it.bucket(bucket).key(prefix + key).versionId(version))));
    }

    @Override
    public void close() {
        s3.close();
    }

    private <T> T request(String permission, Supplier<T> call) {
        return BucketCalls.request(location(), e -> remedy(e, permission) + DOCS, call);
    }

    private static String remedy(AwsServiceException e, String permission) {
        return code(e).equals("NoSuchBucket")
                ? "create the bucket with object lock, or correct spec.stateCopies.bucket"
                : BucketCalls.remedy(e, permission)
                        .orElse(
                                "check the region and endpoint in spec.stateCopies, and that the bucket has object lock");
    }
}
