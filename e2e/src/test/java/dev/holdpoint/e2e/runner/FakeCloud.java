package dev.holdpoint.e2e.runner;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdpoint.devtools.cluster.Authority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** An HTTPS proxy on loopback that answers for every host itself, so that a real provider can sign in without a cloud. */
final class FakeCloud implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    final List<Request> requests = new CopyOnWriteArrayList<>();
    private final Authority authority;
    private final HttpsServer server;
    private final ServerSocket proxy;

    /** @param body URL-decoded */
    record Request(String url, String authorization, String body) {}

    /** @param answers the JSON for a request; empty refuses it */
    FakeCloud(Path folder, List<String> hosts, Function<Request, Optional<String>> answers) throws IOException {
        authority = new Authority(folder);
        server = HttpsServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(authority.server("cloud", hosts).tls()));
        server.createContext("/", exchange -> answer(exchange, answers));
        server.start();
        proxy = new ServerSocket(0, 0, LOOPBACK);
        Thread.ofVirtual().start(this::accept);
    }

    /** Sends all of a provider's requests here, including any for a metadata server. */
    Map<String, String> environment() {
        String address = "127.0.0.1:" + proxy.getLocalPort();
        return Map.of(
                "HTTPS_PROXY",
                "http://" + address,
                "HTTP_PROXY",
                "http://" + address,
                "GCE_METADATA_HOST",
                address,
                "SSL_CERT_FILE",
                authority.certificateFile().toString());
    }

    private void answer(HttpExchange exchange, Function<Request, Optional<String>> answers) throws IOException {
        try (exchange) {
            Request request = new Request(
                    exchange.getRequestHeaders().getFirst("Host")
                            + exchange.getRequestURI().getPath(),
                    Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), ""),
                    URLDecoder.decode(
                            new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
                            StandardCharsets.UTF_8));
            requests.add(request);
            Optional<String> json = answers.apply(request);
            byte[] body = json.orElse("{\"error\": \"invalid_client\"}").getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(json.isPresent() ? 200 : 401, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket client = proxy.accept();
                Thread.ofVirtual().start(() -> tunnel(client));
            }
        } catch (IOException e) {
            // The test has ended.
        }
    }

    private void tunnel(Socket client) {
        try (client;
                Socket cloud = new Socket(LOOPBACK, server.getAddress().getPort())) {
            String head = "";
            for (int c = 0; c >= 0 && !head.endsWith("\r\n\r\n"); head += (char) c) {
                c = client.getInputStream().read();
            }
            boolean connects = head.startsWith("CONNECT ");
            client.getOutputStream()
                    .write((connects ? "HTTP/1.1 200 OK\r\n\r\n" : "HTTP/1.0 404 Not Found\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            if (connects) {
                Thread.ofVirtual().start(() -> copy(cloud, client));
                copy(client, cloud);
            }
        } catch (IOException e) {
            // The provider has ended.
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        proxy.close();
        server.stop(0);
    }
}
