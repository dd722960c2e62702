package dev.holdpoint.forge.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.ports.Telemetry;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ForgeTelemetryTest {
    private final List<String> requests = new ArrayList<>();

    @BeforeEach
    void install() {
        Telemetry.install(new Telemetry() {
            @Override
            public void forgeRequest(String method, OptionalInt status, Duration took) {
                requests.add(method + " " + status.orElse(-1));
            }
        });
    }

    @AfterEach
    void uninstall() {
        Telemetry.install(new Telemetry() {});
    }

    @Test
    void every_request_is_reported_with_its_status_or_without_one() throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    try (exchange) {
                        if (!exchange.getRequestMethod().equals("POST")) {
                            exchange.sendResponseHeaders(
                                    exchange.getRequestMethod().equals("GET") ? 204 : 502, -1);
                        }
                    }
                });
        server.start();
        try {
            RestClient client = new RestClient(
                    "http://localhost:" + server.getAddress().getPort(),
                    new RestClient.Credentials("Authorization", "", () -> "token"),
                    Optional.empty(),
                    "",
                    Clock.systemUTC());
            client.get("/fine");
            assertThatThrownBy(() -> client.send("PUT", "/down", null)).isInstanceOf(Unavailable.class);
            assertThatThrownBy(() -> client.send("POST", "/hangs-up", null)).isInstanceOf(Unavailable.class);
        } finally {
            server.stop(0);
        }

        assertThat(requests).containsExactly("GET 204", "PUT 502", "POST -1");
    }
}
