package dev.holdpoint.aws.backend;

import static dev.holdpoint.aws.copies.BucketCalls.code;
import static dev.holdpoint.aws.copies.BucketCalls.unlessMissing;

import dev.holdpoint.aws.copies.BucketCalls;
import dev.holdpoint.aws.copies.BucketClient;
import dev.holdpoint.aws.copies.BucketLogin;
import dev.holdpoint.core.backend.BackendLock;
import dev.holdpoint.core.backend.LockKind;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.backend.BackendStore;
import dev.holdpoint.ports.backend.LockJson;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.state.StateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** The {@link BackendStore} in an S3-compatible bucket and its DynamoDB table. It never deletes the state object. */
public final class S3BackendStore implements BackendStore {
    private static final String READ = "s3:GetObject and s3:ListBucket, and kms:Decrypt if the object has a KMS key";
    private static final String WRITE =
            "s3:PutObject, s3:PutObjectAcl if the backend has an acl, and kms:GenerateDataKey if it has a KMS key";
    private static final String INFO = "Info";
    private static final String DIGEST = "Digest";
    private static final int MAX_KEYS = 200_000;
    private static final int CONFLICT = 409;
    private static final int PRECONDITION_FAILED = 412;

    private final S3Backend backend;
    private final S3Client s3;
    private final Optional<LockTable> table;

    public S3BackendStore(S3Backend backend, BucketLogin login) {
        this.backend = backend;
        this.s3 = BucketClient.of(backend, login);
        this.table = backend.table().map(name -> new LockTable(BucketClient.table(backend, login), name));
    }

    /** The answer to a HEAD request does not tell a missing object from a missing bucket, so a GET confirms it. */
    @Override
    public Optional<Head> head() {
        return headOf(null).or(() -> read().map(Content::head));
    }

    @Override
    public Optional<Head> head(String version) {
        return headOf(version);
    }

    private Optional<Head> headOf(String version) {
        return request(
                        backend.key(),
                        READ,
                        () -> unlessMissing(() -> s3.headObject(it ->
                                it.bucket(backend.bucket()).key(backend.key()).versionId(version))))
                .map(it -> new Head(it.eTag(), it.metadata()));
    }

    @Override
    public Optional<Content> read() {
        return get(backend.key(), null);
    }

    @Override
    public Optional<Content> read(String version) {
        return get(backend.key(), version);
    }

    @Override
    public List<String> versions() {
        return request(
                backend.key(),
                "s3:ListBucketVersions",
                () -> s3
                        .listObjectVersionsPaginator(
                                it -> it.bucket(backend.bucket()).prefix(backend.key()))
                        .versions()
                        .stream()
                        .filter(it -> it.key().equals(backend.key()))
                        .map(ObjectVersion::versionId)
                        .toList());
    }

    /** The keys of all objects in the bucket. */
    public List<String> keys() {
        List<String> keys = request(
                "",
                "s3:ListBucket",
                () -> s3.listObjectsV2Paginator(it -> it.bucket(backend.bucket())).contents().stream()
                        .limit(MAX_KEYS + 1)
                        .map(S3Object::key)
                        .toList());
        if (keys.size() > MAX_KEYS) {
            throw new Stalled("the bucket " + backend.bucket() + " has more than " + MAX_KEYS
                    + " objects, too many to find its states; move them to a bucket of their own");
        }
        return keys;
    }

    private Optional<Content> get(String key, String version) {
        return request(
                key,
                version == null ? READ : "s3:GetObjectVersion",
                () -> unlessMissing(() -> content(
                        key,
                        s3.getObject(it -> it.bucket(backend.bucket()).key(key).versionId(version)))));
    }

    private Content content(String key, ResponseInputStream<GetObjectResponse> body) {
        try (body) {
            GetObjectResponse response = body.response();
            byte[] bytes = body.readNBytes(StateStore.MAX_STATE + 1);
            if (bytes.length > StateStore.MAX_STATE) {
                body.abort();
                throw new Stalled(
                        location(key) + " is larger than " + (StateStore.MAX_STATE >> 20)
                                + " MiB, the limit for a state; check the backend's key, or restore an earlier version of the object");
            }
            // A shortened body would look like a write by someone else.
            if (response.contentLength() != null && response.contentLength() != bytes.length) {
                throw new Unavailable("the download of " + location(key) + " was interrupted");
            }
            return new Content(new Head(response.eTag(), response.metadata()), bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<BackendLock> locks() {
        return backend.lockKinds().stream()
                .flatMap(kind -> lockOf(kind).stream())
                .toList();
    }

    private Optional<BackendLock> lockOf(LockKind kind) {
        return switch (kind) {
            case FILE ->
                get(lockKey(), null)
                        .map(it -> LockJson.parse(
                                kind,
                                new String(it.bytes(), StandardCharsets.UTF_8),
                                it.head().revision()));
            case TABLE -> table.orElseThrow().get(backend.path(), INFO).map(json -> LockJson.parse(kind, json, json));
        };
    }

    @Override
    public Optional<String> checksum() {
        return table.flatMap(it -> it.get(checksumId(), DIGEST));
    }

    @Override
    public boolean write(byte[] state, Map<String, String> metadata, Optional<String> replaced) {
        return put(backend.key(), state, metadata, replaced);
    }

    @Override
    public boolean lock(LockKind kind, String json, Optional<String> replaced) {
        return switch (kind) {
            case FILE -> put(lockKey(), json.getBytes(StandardCharsets.UTF_8), Map.of(), replaced);
            case TABLE -> table.orElseThrow().put(backend.path(), INFO, json, replaced);
        };
    }

    @Override
    public boolean unlock(BackendLock lock) {
        return switch (lock.kind()) {
            case FILE ->
                conditionally(
                        lockKey(),
                        "s3:DeleteObject",
                        () -> s3.deleteObject(
                                it -> it.bucket(backend.bucket()).key(lockKey()).ifMatch(lock.revision())));
            case TABLE -> table.orElseThrow().delete(backend.path(), INFO, lock.revision());
        };
    }

    @Override
    public boolean addChecksum(String md5) {
        return table.orElseThrow().put(checksumId(), DIGEST, md5, Optional.empty());
    }

    @Override
    public boolean removeChecksum(String md5) {
        return table.orElseThrow().delete(checksumId(), DIGEST, md5);
    }

    /** A put without the backend's key and ACL would silently drop them from the object. */
    private boolean put(String key, byte[] bytes, Map<String, String> metadata, Optional<String> replaced) {
        PutObjectRequest.Builder put = PutObjectRequest.builder()
                .bucket(backend.bucket())
                .key(key)
                .metadata(metadata)
                .contentMD5(BucketCalls.contentMd5(bytes));
        replaced.ifPresentOrElse(put::ifMatch, () -> put.ifNoneMatch("*"));
        backend.acl().ifPresent(put::acl);
        if (backend.kmsKey().isPresent()) {
            put.serverSideEncryption(ServerSideEncryption.AWS_KMS)
                    .ssekmsKeyId(backend.kmsKey().get());
        } else if (backend.encrypts()) {
            put.serverSideEncryption(ServerSideEncryption.AES256);
        }
        return conditionally(key, WRITE, () -> s3.putObject(put.build(), BucketCalls.body(bytes, "application/json")));
    }

    private boolean conditionally(String key, String permission, Runnable write) {
        return request(key, permission, () -> {
            try {
                write.run();
                return true;
            } catch (S3Exception e) {
                if (e.statusCode() == PRECONDITION_FAILED
                        || e.statusCode() == CONFLICT
                        || code(e).equals("NoSuchKey")) {
                    return false;
                }
                throw e;
            }
        });
    }

    private <T> T request(String key, String permission, Supplier<T> call) {
        return BucketCalls.request(
                location(key),
                e -> BucketCalls.remedy(e, permission).orElse("check the backend's bucket, region and endpoint"),
                call);
    }

    private String location(String key) {
        return "s3://" + backend.bucket() + "/" + key;
    }

    private String lockKey() {
        return backend.key() + ".tflock";
    }

    private String checksumId() {
        return backend.path() + "-md5";
    }

    @Override
    public void close() {
        s3.close();
        table.ifPresent(it -> it.client().close());
    }
}
