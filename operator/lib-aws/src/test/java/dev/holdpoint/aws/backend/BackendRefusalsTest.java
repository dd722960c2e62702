package dev.holdpoint.aws.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.aws.copies.BucketLogin;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.BackendStore;
import dev.holdpoint.ports.backend.S3Backend;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The errors have the form of AWS's API references. */
final class BackendRefusalsTest {
    private static final byte[] LARGE = new byte[3 << 20];

    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    /** The HTTP client drops the body of an answer that comes in place of {@code 100 Continue}. */
    private BackendStore answering(int status, String error, Optional<String> role) {
        server.createContext("/", request -> {
            request.getRequestBody().readAllBytes();
            byte[] body = request.getRequestHeaders().containsKey("Expect")
                    ? new byte[0]
                    : error.getBytes(StandardCharsets.UTF_8);
            request.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            request.getResponseBody().write(body);
            request.close();
        });
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        S3Backend backend = new S3Backend(
                Map.of(
                        "bucket",
                        "b",
                        "key",
                        "k",
                        "region",
                        "eu-west-1",
                        "use_path_style",
                        "true",
                        "dynamodb_table",
                        "locks",
                        "endpoints.s3",
                        url,
                        "endpoints.dynamodb",
                        url,
                        "endpoints.sts",
                        url),
                "default",
                Optional.empty());
        BucketLogin keys = BucketLogin.keys("id", "secret");
        return new S3BackendStore(
                backend,
                role.map(it -> keys.assuming(it, Optional.empty(), backend)).orElse(keys));
    }

    @Test
    void a_refused_large_state_keeps_its_reason() {
        try (BackendStore store =
                answering(400, "<Error><Code>KMS.DisabledException</Code></Error>", Optional.empty())) {
            assertThatThrownBy(() -> store.write(LARGE, Map.of(), Optional.empty()))
                    .isInstanceOf(Stalled.class)
                    .hasMessageContaining("KMS key exists and is enabled");
        }
    }

    @Test
    void any_conflict_is_a_lost_race() {
        try (BackendStore store = answering(409, "", Optional.empty())) {
            assertThat(store.write(LARGE, Map.of(), Optional.of("etag"))).isFalse();
        }
    }

    @Test
    void the_key_of_a_table_is_named() {
        String key = "arn:aws:kms:eu-west-1:333333333333:key/1234abcd-12ab";
        String error = """
                {"__type": "com.amazon.coral.service#AccessDeniedException",
                 "message": "KMS key access denied error: not authorized to perform: kms:Decrypt on resource: %s because"}""".formatted(key);
        try (BackendStore store = answering(400, error, Optional.empty())) {
            assertThatThrownBy(store::checksum)
                    .hasMessageContaining("allow kms:Decrypt on the table's KMS key " + key + ",");
        }
    }

    @Test
    void a_role_that_cannot_be_assumed_is_named() {
        String role = "arn:aws:iam::333333333333:role/holdpoint-backend";
        String error = "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>";
        try (BackendStore store = answering(403, error, Optional.of(role))) {
            assertThatThrownBy(store::read)
                    .isInstanceOf(Stalled.class)
                    .hasMessageStartingWith("sts:AssumeRole of " + role + " answered HTTP 403 AccessDenied");
        }
    }
}
