package dev.holdpoint.e2e.copies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.aws.copies.BucketLogin;
import dev.holdpoint.aws.copies.S3CopyStore;
import dev.holdpoint.devtools.aws.MinioServer;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.copies.CopyStore;
import dev.holdpoint.testing.MemoryCopyStore;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** The S3 adapter against MinIO, and the store in memory against the same expectations. */
@ExtendWith(MinioExtension.class)
class CopyStoreContractTest {
    private final Instant until = Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);

    private void contract(CopyStore store, Consumer<String> delete) throws IOException {
        store.check();
        String first = store.put("shop/a", new byte[] {1, 2}, until);
        String second = store.put("shop/a", new byte[] {3}, until);
        store.put("shop-prod/a", new byte[] {4}, until);
        assertThat(store.list("shop/"))
                .containsExactlyInAnyOrder(
                        new CopyStore.Listed("shop/a", first, false), new CopyStore.Listed("shop/a", second, true));

        delete.accept("shop/a");
        assertThat(store.list("shop/")).hasSize(2).noneMatch(CopyStore.Listed::latest);
        assertThat(store.describe("shop/a", first)).contains(new CopyStore.Described(2, Optional.of(until)));
        try (InputStream in = store.open("shop/a", first).orElseThrow()) {
            assertThat(in.readAllBytes()).containsExactly(1, 2);
        }
        String unknown = UUID.randomUUID().toString();
        assertThat(store.describe("shop/a", unknown)).isEmpty();
        assertThat(store.open("shop/b", unknown)).isEmpty();
    }

    @Test
    void the_store_in_memory_meets_the_contract() throws IOException {
        MemoryCopyStore store = new MemoryCopyStore();
        contract(store, store::addDeleteMarker);
    }

    @Test
    void a_real_bucket_meets_it_and_even_its_administrator_cannot_delete_a_copy(MinioServer minio) throws IOException {
        StateCopiesSpec spec = minio.createBucket("contract");
        spec.prefix = "clusters/prod";
        try (S3CopyStore store = new S3CopyStore(spec, minio.login());
                S3Client admin = minio.client()) {
            contract(
                    store, key -> admin.deleteObject(it -> it.bucket("contract").key("clusters/prod/" + key)));

            String version = store.put("kept", new byte[] {1}, until);
            assertThatThrownBy(() -> admin.deleteObject(it ->
                            it.bucket("contract").key("clusters/prod/kept").versionId(version)))
                    .isInstanceOf(S3Exception.class);
            assertThat(store.describe("kept", version)).isPresent();
        }
    }

    @Test
    void each_failure_names_its_cause(MinioServer minio) throws IOException {
        try (S3Client admin = minio.client()) {
            admin.createBucket(it -> it.bucket("unlocked"));
        }
        refused(minio.settings("unlocked"), minio.login(), Stalled.class, "has no object lock");
        refused(minio.settings("absent"), minio.login(), Stalled.class, "does not exist");
        refused(
                minio.settings("unlocked"),
                BucketLogin.keys("nobody", "wrong"),
                Stalled.class,
                "correct the access key");
        StateCopiesSpec down = minio.settings("unlocked");
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            down.endpoint = "https://127.0.0.1:" + free.getLocalPort();
        }
        refused(down, minio.login(), Unavailable.class, "cannot be reached");
    }

    private static void refused(StateCopiesSpec spec, BucketLogin login, Class<?> type, String text) {
        try (S3CopyStore store = new S3CopyStore(spec, login)) {
            assertThatThrownBy(store::check).isInstanceOf(type).hasMessageContaining(text);
        }
    }
}
