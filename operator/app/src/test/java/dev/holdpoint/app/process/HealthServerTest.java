package dev.holdpoint.app.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class HealthServerTest {
    @Test
    void each_probe_fails_by_itself_and_says_why() throws IOException, InterruptedException {
        AtomicReference<String> notReady = new AtomicReference<>("starting");
        AtomicReference<String> notAlive = new AtomicReference<>("");
        try (HealthServer server = new HealthServer(new InetSocketAddress(0), notReady::get, notAlive::get)) {
            assertThat(get(server, "/readyz")).isEqualTo("503 starting\n");
            assertThat(get(server, "/livez")).isEqualTo("200 alive\n");

            notReady.set("");
            notAlive.set("the poller is stuck");
            assertThat(get(server, "/readyz")).isEqualTo("200 ready\n");
            assertThat(get(server, "/livez")).isEqualTo("503 the poller is stuck\n");
        }
    }

    private static String get(HealthServer server, String path) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(URI.create("http://localhost:" + server.port() + path))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        }
    }
}
