package dev.holdpoint.app.roles;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;

/** A notification webhook on loopback. Like many servers, it quotes the path in its answers. */
final class WebhookReceiver implements AutoCloseable {
    static final String TOKEN = "only-the-secret-has-this";

    /** Instead of a status: the request is never answered. */
    static final int SILENCE = 0;

    final List<JsonNode> accepted = new CopyOnWriteArrayList<>();
    final AtomicInteger attempts = new AtomicInteger();
    volatile ToIntFunction<JsonNode> status = body -> 200;
    volatile Map<String, String> headers = Map.of();

    private final HttpServer server;

    WebhookReceiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/services/" + TOKEN, this::answer);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/services/" + TOKEN;
    }

    List<String> events() {
        return accepted.stream().map(body -> body.path("event").asText()).toList();
    }

    private void answer(HttpExchange exchange) throws IOException {
        JsonNode body = new ObjectMapper().readTree(exchange.getRequestBody().readAllBytes());
        attempts.incrementAndGet();
        int code = status.applyAsInt(body);
        if (code == SILENCE) {
            return;
        }
        if (code == 200) {
            accepted.add(body);
        }
        byte[] answer = exchange.getRequestURI().getPath().getBytes(StandardCharsets.UTF_8);
        headers.forEach(exchange.getResponseHeaders()::set);
        exchange.sendResponseHeaders(code, answer.length);
        exchange.getResponseBody().write(answer);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
