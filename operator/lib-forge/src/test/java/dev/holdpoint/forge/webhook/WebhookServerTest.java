package dev.holdpoint.forge.webhook;

import static dev.holdpoint.forge.webhook.WebhookSecretTest.BODY;
import static dev.holdpoint.forge.webhook.WebhookSecretTest.HEX;
import static dev.holdpoint.forge.webhook.WebhookSecretTest.SECRET;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.RepositorySpec;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WebhookServerTest {
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final String SIGNED = "x-hub-signature-256: sha256=" + HEX + "\r\n";

    private final AtomicInteger polls = new AtomicInteger();
    private volatile Instant now = Instant.EPOCH;

    private WebhookServer server(Duration deadline) {
        Map<String, WebhookSecret> secrets = Map.of(
                "infra", new WebhookSecret(ForgeType.GitHub, SECRET),
                "apps", new WebhookSecret(ForgeType.GitHub, "another"));
        InstantSource clock = () -> now;
        return new WebhookServer(
                LOOPBACK,
                new WebhookHandler(
                        "/webhooks/operator/", () -> secrets, polls::incrementAndGet, clock.withZone(ZoneOffset.UTC)),
                deadline);
    }

    private WebhookServer server() {
        return server(Duration.ofMinutes(1));
    }

    private static String head(String method, String repository) {
        return method + " /webhooks/operator/" + repository + " HTTP/1.1\r\nHost: holdpoint.example\r\n";
    }

    private static String exchange(int port, String request) throws IOException {
        try (Socket socket = new Socket(LOOPBACK.getAddress(), port)) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static String deliver(int port, String repository) throws IOException {
        return exchange(
                port, head("POST", repository) + SIGNED + "Content-Length: " + BODY.length() + "\r\n\r\n" + BODY);
    }

    @Test
    void only_a_delivery_signed_for_that_repository_triggers_a_poll() throws IOException {
        try (WebhookServer server = server()) {
            assertThat(deliver(server.port(), "apps"))
                    .startsWith("HTTP/1.1 401")
                    .contains("X-Hub-Signature-256 is missing or wrong");
            assertThat(deliver(server.port(), "unknown"))
                    .startsWith("HTTP/1.1 404")
                    .contains("/webhooks/operator/NAME")
                    .doesNotContain("unknown");
            assertThat(exchange(server.port(), head("GET", "infra") + "\r\n")).startsWith("HTTP/1.1 405");
            assertThat(polls).hasValue(0);

            assertThat(deliver(server.port(), "infra"))
                    .startsWith("HTTP/1.1 202")
                    .doesNotContain("Jetty");
            assertThat(deliver(server.port(), "infra/")).startsWith("HTTP/1.1 202");
            assertThat(polls).hasValue(2);
        }
    }

    @Test
    void a_body_past_the_limit_is_refused_before_it_ends() throws IOException {
        int size = WebhookHandler.MAX_BODY + 1;
        String head = head("POST", "infra") + SIGNED;
        try (WebhookServer server = server()) {
            assertThat(exchange(server.port(), head + "Content-Length: " + size + "\r\n\r\n"))
                    .startsWith("HTTP/1.1 413");
            assertThat(exchange(
                            server.port(),
                            head + "Transfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(size) + "\r\n"
                                    + "x".repeat(size) + "\r\n"))
                    .startsWith("HTTP/1.1 413");
            assertThat(exchange(
                            server.port(), head + "Content-Length: " + (size - 1) + "\r\n\r\n" + "x".repeat(size - 1)))
                    .as("a body at the limit is read")
                    .startsWith("HTTP/1.1 401");
        }
        assertThat(polls).hasValue(0);
    }

    @Test
    void the_rate_limit_is_for_each_repository_and_each_second() throws IOException {
        try (WebhookServer server = server()) {
            for (int i = 0; i < WebhookHandler.MAX_PER_SECOND; i++) {
                assertThat(deliver(server.port(), "infra")).startsWith("HTTP/1.1 202");
            }
            assertThat(deliver(server.port(), "infra"))
                    .startsWith("HTTP/1.1 429")
                    .contains("Retry-After: 1");
            assertThat(deliver(server.port(), "apps")).startsWith("HTTP/1.1 401");
            assertThat(polls).hasValue(WebhookHandler.MAX_PER_SECOND);

            now = now.plusSeconds(1);
            assertThat(deliver(server.port(), "infra")).startsWith("HTTP/1.1 202");
        }
    }

    @Test
    void a_request_that_trickles_in_ends_at_the_deadline() throws IOException {
        try (WebhookServer server = server(Duration.ofMillis(300))) {
            for (String start : List.of("X-Slow: ", "Content-Length: 1000\r\n\r\n")) {
                try (Socket socket = new Socket(LOOPBACK.getAddress(), server.port())) {
                    socket.getOutputStream().write((head("POST", "infra") + start).getBytes(UTF_8));
                    assertThatThrownBy(() -> {
                                for (int i = 0; i < 400; i++) {
                                    socket.getOutputStream().write('x');
                                    Thread.sleep(50);
                                }
                            })
                            .isInstanceOf(SocketException.class);
                }
            }
        }
    }

    @Test
    void the_port_is_open_only_while_there_is_a_secret_and_secrets_are_reloaded() throws IOException {
        List<ChangeRepository> repositories = List.of(repository("empty"), repository("infra"));
        Map<String, String> secrets = new HashMap<>(Map.of("empty", ""));
        try (Webhooks webhooks = new Webhooks(
                LOOPBACK,
                "operator",
                it -> Optional.ofNullable(secrets.get(it.getMetadata().getName())),
                polls::incrementAndGet)) {
            webhooks.reload(repositories);
            assertThat(webhooks.port()).isEmpty();

            secrets.put("infra", "old");
            webhooks.reload(repositories);
            int port = webhooks.port().orElseThrow();
            assertThat(deliver(port, "infra")).startsWith("HTTP/1.1 401");
            assertThat(deliver(port, "empty")).startsWith("HTTP/1.1 404");

            secrets.put("infra", SECRET);
            webhooks.reload(repositories);
            assertThat(deliver(port, "infra")).startsWith("HTTP/1.1 202");

            secrets.remove("infra");
            webhooks.reload(repositories);
            assertThatThrownBy(() -> deliver(port, "infra")).isInstanceOf(ConnectException.class);
        }
    }

    private static ChangeRepository repository(String name) {
        ChangeRepository repository = new ChangeRepository();
        repository.getMetadata().setName(name);
        repository.setSpec(new RepositorySpec());
        repository.getSpec().forge = new ForgeSpec();
        repository.getSpec().forge.type = ForgeType.GitHub;
        return repository;
    }
}
