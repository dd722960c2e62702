package dev.holdpoint.aws.copies;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class S3CopyStoreTest {
    /** S3 answers AccessDenied for a missing permission on the bucket's key too. */
    @ParameterizedTest
    @CsvSource({
        "403, AccessDenied, kms:GenerateDataKey, kms:Decrypt",
        "400, KMS.DisabledException, KMS key exists and is enabled, KMS key exists and is enabled"
    })
    void a_refusal_names_the_buckets_kms_key(int status, String code, String toWrite, String toRead)
            throws IOException {
        HttpServer s3 = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        s3.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                byte[] body = ("<Error><Code>" + code + "</Code></Error>").getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(status, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        s3.start();
        StateCopiesSpec spec = new StateCopiesSpec();
        spec.bucket = "states";
        spec.region = "eu-central-1";
        spec.endpoint = "http://127.0.0.1:" + s3.getAddress().getPort();
        try (S3CopyStore store = new S3CopyStore(spec, BucketLogin.keys("id", "secret"))) {
            assertThatThrownBy(() -> store.put("shop", new byte[1], Instant.EPOCH))
                    .isInstanceOf(Stalled.class)
                    .hasMessageContaining(toWrite);
            assertThatThrownBy(() -> store.open("shop", "1"))
                    .isInstanceOf(Stalled.class)
                    .hasMessageContaining(toRead);
        } finally {
            s3.stop(0);
        }
    }
}
