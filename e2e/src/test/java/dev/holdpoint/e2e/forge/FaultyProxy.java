package dev.holdpoint.e2e.forge;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdpoint.git.Trust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Passes API requests to Gitea, or answers as a gateway in front of it does in an outage or under a rate limit. */
final class FaultyProxy implements AutoCloseable {
    private final HttpsServer server;
    private final HttpClient http;
    private final String target;
    final List<String> requests = new CopyOnWriteArrayList<>();

    /** The status of every answer; 0 passes requests on. */
    volatile int failWith;

    /** The next request whose {@code METHOD URI} matches this pattern is carried out, but its answer is lost. */
    volatile String loseAnswerOf;

    /** The most rows on a page, as Gitea's setting {@code MAX_RESPONSE_ITEMS} limits them. */
    volatile int pageSize = 50;

    FaultyProxy(GiteaExtension.Running gitea) throws IOException {
        target = gitea.server().url();
        http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(Trust.context(gitea.server().caBundle()))
                .build();
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(
                gitea.authority().server("proxy", List.of("127.0.0.1")).tls()));
        server.createContext("/", this::answer);
        server.start();
    }

    String host() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
            requests.add(request);
            byte[] body = exchange.getRequestBody().readAllBytes();
            if (failWith != 0) {
                exchange.getResponseHeaders()
                        .set("Retry-After", String.valueOf(HostedRepository.RETRY_AFTER.toSeconds()));
                exchange.sendResponseHeaders(failWith, -1);
                return;
            }
            HttpResponse<byte[]> response = http.send(
                    HttpRequest.newBuilder(URI.create(target
                                    + exchange.getRequestURI().toString().replace("limit=50", "limit=" + pageSize)))
                            .header(
                                    "Authorization",
                                    exchange.getRequestHeaders().getFirst("Authorization"))
                            .header("Content-Type", "application/json")
                            .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body))
                            .build(),
                    HttpResponse.BodyHandlers.ofByteArray());
            if (loseAnswerOf != null && request.matches(loseAnswerOf)) {
                loseAnswerOf = null;
                exchange.sendResponseHeaders(504, -1);
                return;
            }
            response.headers()
                    .firstValue("X-Total-Count")
                    .ifPresent(count -> exchange.getResponseHeaders().set("X-Total-Count", count));
            exchange.sendResponseHeaders(
                    response.statusCode(), response.body().length == 0 ? -1 : response.body().length);
            exchange.getResponseBody().write(response.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        server.stop(0);
        http.close();
    }
}
