package dev.holdpoint.e2e.agents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A model on loopback. It leaves each request of the agent's main loop open until the test has chosen the reply. */
final class ScriptedModel implements AutoCloseable {
    record Turn(JsonNode request, HttpExchange exchange) {}

    private final ModelProtocol protocol;
    private final HttpServer http;
    private final Queue<Turn> turns = new ConcurrentLinkedQueue<>();

    ScriptedModel(ModelProtocol protocol) throws IOException {
        this.protocol = protocol;
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext("/", this::receive);
        http.start();
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + http.getAddress().getPort());
    }

    boolean isAsked() {
        return !turns.isEmpty();
    }

    /** The request that waits for a reply. */
    JsonNode request() {
        return turns.element().request();
    }

    void reply(Optional<ModelProtocol.Call> call) throws IOException {
        reply(turns.remove().exchange(), call);
    }

    private void reply(HttpExchange exchange, Optional<ModelProtocol.Call> call) throws IOException {
        send(exchange, 200, "text/event-stream", protocol.reply(call, "call_" + UUID.randomUUID()));
    }

    private void receive(HttpExchange exchange) throws IOException {
        JsonNode request = new ObjectMapper().readTree(exchange.getRequestBody());
        if (exchange.getRequestURI().getPath().contains("count") || !request.isObject()) {
            send(exchange, 404, "application/json", "{}");
        } else if (request.findValues("tools").stream().allMatch(JsonNode::isEmpty)) {
            // A side request, such as for the session's title.
            reply(exchange, Optional.empty());
        } else {
            turns.add(new Turn(request, exchange));
        }
    }

    private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
        try (exchange) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        http.stop(0);
    }
}
