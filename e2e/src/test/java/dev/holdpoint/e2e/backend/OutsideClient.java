package dev.holdpoint.e2e.backend;

import static dev.holdpoint.e2e.backend.MotoBackends.BUCKET;
import static dev.holdpoint.e2e.backend.MotoBackends.TABLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/** Reads and writes one backend as engines do, with none of Holdpoint's code. */
record OutsideClient(MotoBackends moto, String key) {
    private static final String LOCK = "{\"ID\":\"5c1f\",\"Who\":\"ada@laptop\",\"Created\":\"2027-01-02T02:00:00Z\"}";

    Optional<String> state() {
        return object(key);
    }

    /** The JSON of the locks that are held. */
    List<String> locks() {
        return Stream.of(object(key + ".tflock"), item("", "Info"))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Whether a reader that names the table would accept the object. */
    boolean checksumFits() {
        return state().flatMap(state -> item("-md5", "Digest").map(md5(state)::equals))
                .orElse(true);
    }

    boolean hasChecksum() {
        return item("-md5", "Digest").isPresent();
    }

    void unlockFile() {
        moto.s3.deleteObject(it -> it.bucket(BUCKET).key(key + ".tflock"));
    }

    void unlockTable() {
        moto.dynamo.deleteItem(it -> it.tableName(TABLE).key(Map.of("LockID", id(""))));
    }

    /** Forces any lock open, and takes both. */
    void lock() {
        moto.s3.putObject(it -> it.bucket(BUCKET).key(key + ".tflock"), RequestBody.fromString(LOCK));
        put("", "Info", LOCK);
    }

    void lockTable(String json) {
        put("", "Info", json);
    }

    void write(String state) {
        moto.s3.putObject(it -> it.bucket(BUCKET).key(key), RequestBody.fromString(state));
        put("-md5", "Digest", md5(state));
    }

    void delete() {
        moto.s3.deleteObject(it -> it.bucket(BUCKET).key(key));
    }

    private Optional<String> object(String name) {
        try {
            return Optional.of(
                    moto.s3.getObjectAsBytes(it -> it.bucket(BUCKET).key(name)).asUtf8String());
        } catch (NoSuchKeyException e) {
            return Optional.empty();
        }
    }

    private Optional<String> item(String ending, String attribute) {
        return Optional.ofNullable(moto.dynamo
                        .getItem(it -> it.tableName(TABLE).key(Map.of("LockID", id(ending))))
                        .item()
                        .get(attribute))
                .map(AttributeValue::s);
    }

    private void put(String ending, String attribute, String value) {
        moto.dynamo.putItem(
                it -> it.tableName(TABLE).item(Map.of("LockID", id(ending), attribute, AttributeValue.fromS(value))));
    }

    private AttributeValue id(String ending) {
        return AttributeValue.fromS(BUCKET + "/" + key + ending);
    }

    private static String md5(String text) {
        try {
            return "%032x"
                    .formatted(
                            new BigInteger(1, MessageDigest.getInstance("MD5").digest(text.getBytes(UTF_8))));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
