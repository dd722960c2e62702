package dev.holdpoint.aws.copies;

import dev.holdpoint.api.ObjectLockMode;
import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.copies.CopyStore;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** The {@link CopyStore} in an S3-compatible bucket. It makes no request that deletes an object or changes a lock. */
public final class S3CopyStore implements CopyStore, AutoCloseable {
    private static final String DOCS = " (docs/operate/disaster-recovery.md)";
    private static final String IF_ENCRYPTED = " if the bucket has a KMS key";
    private static final int NOT_FOUND = 404;
    private static final Set<String> RETRIED =
            Set.of("RequestTimeout", "BadDigest", "IncompleteBody", "OperationAborted");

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
                                        .contentMD5(md5(bytes))
                                        .objectLockMode(mode)
                                        .objectLockRetainUntilDate(lockedUntil),
                                RequestBody.fromContentProvider(
                                        () -> new ByteArrayInputStream(bytes),
                                        bytes.length,
                                        "application/octet-stream"))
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

    private static <T> Optional<T> unlessMissing(Supplier<T> call) {
        try {
            return Optional.ofNullable(call.get());
        } catch (S3Exception e) {
            if (e.statusCode() == NOT_FOUND && !code(e).equals("NoSuchBucket")) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Messages leave out request IDs, so that a lasting failure does not rewrite a status on every attempt. */
    private <T> T request(String permission, Supplier<T> call) {
        try {
            return call.get();
        } catch (AwsServiceException e) {
            String code = code(e);
            String answer = "HTTP " + e.statusCode() + (code.isEmpty() ? "" : " " + code);
            if (e.statusCode() >= 500 || e.isThrottlingException() || RETRIED.contains(code)) {
                throw new Unavailable(location() + " is unavailable: " + answer, e);
            }
            throw new Stalled(location() + " answered " + answer + "; " + remedy(e, permission) + DOCS, e);
        } catch (SdkException | UncheckedIOException e) {
            throw new Unavailable(location() + " cannot be reached: " + cause(e), e);
        }
    }

    private static String remedy(AwsServiceException e, String permission) {
        if (!(e instanceof S3Exception)) {
            return "check the trust policy of the AWS role";
        }
        if (code(e).startsWith("KMS.")) {
            return "check that the bucket's KMS key exists and is enabled";
        }
        return switch (code(e)) {
            case "NoSuchBucket" -> "create the bucket with object lock, or correct spec.stateCopies.bucket";
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken" -> "correct the access key";
            case "RequestTimeTooSkewed" -> "correct this machine's clock";
            default ->
                e.statusCode() == 403
                        ? "allow " + permission
                        : "check the region and endpoint in spec.stateCopies, and that the bucket has object lock";
        };
    }

    private static String code(AwsServiceException e) {
        return e.awsErrorDetails() == null || e.awsErrorDetails().errorCode() == null
                ? ""
                : Excerpt.of(e.awsErrorDetails().errorCode(), 64);
    }

    private static String cause(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return Excerpt.of(root.getClass().getSimpleName() + ": " + root.getMessage(), 300);
    }

    private static String md5(byte[] bytes) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java platform lacks MD5, which S3 requires for a locked object", e);
        }
    }
}
