package dev.holdpoint.e2e.runner;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.api.BackendArgument;
import dev.holdpoint.api.ObserveSpec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A team's state backend on loopback. It answers the reads of the HTTP and the S3 backend, and records every request. */
public final class TeamBackend implements AutoCloseable {
    /** By path. */
    public final Map<String, String> states = new ConcurrentHashMap<>();

    /** As {@code METHOD PATH AUTHORIZATION}. */
    public final List<String> requests = new CopyOnWriteArrayList<>();

    volatile boolean denies;

    private final HttpServer server;

    public TeamBackend() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        requests.add(exchange.getRequestMethod() + " " + path + " "
                + exchange.getRequestHeaders().getFirst("Authorization"));
        String body = String.valueOf(exchange.getRequestURI().getQuery()).contains("list-type")
                ? "<ListBucketResult></ListBucketResult>"
                : states.get(path);
        try (exchange) {
            if (denies || body == null || !exchange.getRequestMethod().equals("GET")) {
                exchange.sendResponseHeaders(denies ? 403 : body == null ? 404 : 200, -1);
            } else {
                byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, bytes.length);
                exchange.getResponseBody().write(bytes);
            }
        }
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** The settings of a stack whose state is at this path. */
    public ObserveSpec http(String path) {
        return observe("http", Map.of("address", url() + path));
    }

    static ObserveSpec observe(String backend, Map<String, String> config) {
        ObserveSpec observe = new ObserveSpec();
        observe.backend = backend;
        observe.config = config.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> {
                    BackendArgument argument = new BackendArgument();
                    argument.name = entry.getKey();
                    argument.value = entry.getValue();
                    return argument;
                })
                .toList();
        return observe;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
