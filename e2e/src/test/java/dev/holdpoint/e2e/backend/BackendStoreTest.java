package dev.holdpoint.e2e.backend;

import static dev.holdpoint.e2e.backend.MotoBackends.BOTH_LOCKS;
import static dev.holdpoint.e2e.backend.MotoBackends.BUCKET;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.aws.backend.S3BackendStore;
import dev.holdpoint.aws.copies.BucketLogin;
import dev.holdpoint.core.backend.BackendLock;
import dev.holdpoint.core.backend.LockKind;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.BackendStore;
import dev.holdpoint.ports.backend.S3Backend;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** The S3 adapter against moto, which checks every condition of a write. */
class BackendStoreTest {
    private static MotoBackends moto;

    @BeforeAll
    static void start() throws IOException {
        moto = new MotoBackends();
    }

    @AfterAll
    static void stop() {
        if (moto != null) {
            moto.close();
        }
    }

    @Test
    void a_role_locks_the_table_of_its_own_account_and_not_the_callers_of_the_same_name() {
        String role = "arn:aws:iam::333333333333:role/holdpoint-backend";
        S3Backend backend = moto.backend(
                "elsewhere", Map.of("dynamodb_table", MotoBackends.TABLE, "endpoints.sts", moto.endpoint.toString()));
        BucketLogin assumed = BucketLogin.keys("none", "none").assuming(role, Optional.empty(), backend);
        Map<String, String> keys = assumed.resolve();
        try (DynamoDbClient theirs = DynamoDbClient.builder()
                        .endpointOverride(moto.endpoint)
                        .region(Region.of(backend.region()))
                        .httpClientBuilder(UrlConnectionHttpClient.builder())
                        .credentialsProvider(() -> AwsSessionCredentials.create(
                                keys.get("AccessKeyId"), keys.get("SecretAccessKey"), keys.get("SessionToken")))
                        .build();
                BackendStore store = new S3BackendStore(backend, assumed)) {
            MotoBackends.createTable(theirs);

            assertThat(store.lock(LockKind.TABLE, "{\"ID\":\"holdpoint-shop\"}", Optional.empty()))
                    .isTrue();

            assertThat(theirs.scan(it -> it.tableName(MotoBackends.TABLE)).items())
                    .singleElement()
                    .asString()
                    .contains("holdpoint-shop");
            assertThat(new OutsideClient(moto, "elsewhere").locks()).isEmpty();
        }
    }

    @Test
    void the_keys_of_the_bucket_are_listed() {
        new OutsideClient(moto, "listed/state").write("{}");

        try (S3BackendStore store =
                new S3BackendStore(moto.backend("any", Map.of()), BucketLogin.keys("none", "none"))) {
            assertThat(store.keys()).contains("listed/state");
        }
    }

    @Test
    void a_write_replaces_only_the_object_that_was_seen() {
        try (BackendStore store = MotoBackends.open(moto.backend("writes", Map.of()))) {
            assertThat(store.head()).isEmpty();
            assertThat(store.write("a".getBytes(UTF_8), Map.of(), Optional.of("\"0\"")))
                    .isFalse();
            assertThat(store.write("a".getBytes(UTF_8), Map.of("mark", "1"), Optional.empty()))
                    .isTrue();
            BackendStore.Head first = store.head().orElseThrow();

            assertThat(store.write("b".getBytes(UTF_8), Map.of(), Optional.empty()))
                    .isFalse();
            assertThat(store.write("b".getBytes(UTF_8), Map.of(), Optional.of(first.revision())))
                    .isTrue();
            assertThat(store.write("c".getBytes(UTF_8), Map.of(), Optional.of(first.revision())))
                    .isFalse();

            assertThat(store.read().orElseThrow().bytes()).asString(UTF_8).isEqualTo("b");
            List<String> versions = store.versions();
            assertThat(versions).hasSize(2);
            assertThat(store.read(versions.getLast()).orElseThrow().bytes())
                    .asString(UTF_8)
                    .isEqualTo("a");
            assertThat(store.head(versions.getLast()).orElseThrow().metadata()).isEqualTo(Map.of("mark", "1"));
        }
    }

    @Test
    void each_kind_of_lock_is_replaced_and_removed_only_as_it_was_seen() {
        try (BackendStore store = MotoBackends.open(moto.backend("locks", BOTH_LOCKS))) {
            for (LockKind kind : LockKind.values()) {
                assertThat(store.lock(kind, "{\"ID\":\"1\",\"Who\":\"ada@laptop\"}", Optional.empty()))
                        .isTrue();
                BackendLock first = store.locks().getFirst();
                assertThat(List.of(first.kind(), first.id(), first.who())).containsExactly(kind, "1", "ada@laptop");

                assertThat(store.lock(kind, "{}", Optional.empty())).isFalse();
                assertThat(store.lock(kind, "not JSON", Optional.of(first.revision())))
                        .isTrue();
                assertThat(store.lock(kind, "{}", Optional.of(first.revision())))
                        .isFalse();
                assertThat(store.unlock(first)).isFalse();

                assertThat(store.locks().getFirst().holder()).startsWith("an unknown holder");
                assertThat(store.unlock(store.locks().getFirst())).isTrue();
                assertThat(store.lock(kind, "{}", Optional.of(first.revision())))
                        .isFalse();
                assertThat(store.locks()).isEmpty();
            }
        }
    }

    @Test
    void the_state_and_the_lock_get_the_key_and_the_acl_of_the_backend() {
        Map<String, String> config =
                Map.of("use_lockfile", "true", "kms_key_id", "alias/states", "acl", "authenticated-read");
        try (BackendStore store = MotoBackends.open(moto.backend("kms", config))) {
            store.write("a".getBytes(UTF_8), Map.of(), Optional.empty());
            store.lock(LockKind.FILE, "{}", Optional.empty());
        }
        for (String key : List.of("kms", "kms.tflock")) {
            assertThat(moto.s3.headObject(it -> it.bucket(BUCKET).key(key)).ssekmsKeyId())
                    .isEqualTo("alias/states");
            assertThat(moto.s3.getObjectAcl(it -> it.bucket(BUCKET).key(key)).grants())
                    .hasSize(2);
        }
    }

    @Test
    void a_missing_bucket_or_table_is_not_a_missing_object() {
        try (BackendStore store =
                MotoBackends.open(moto.backend("a", Map.of("bucket", "typo", "dynamodb_table", "typo")))) {
            assertThatThrownBy(store::head)
                    .isInstanceOf(Stalled.class)
                    .hasMessage(
                            "s3://typo/a answered HTTP 404 NoSuchBucket; check the backend's bucket, region and endpoint");
            assertThatThrownBy(store::locks)
                    .isInstanceOf(Stalled.class)
                    .hasMessageContaining("check the backend's dynamodb_table and region");
        }
    }
}
