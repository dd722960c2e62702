package dev.holdpoint.app.process;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Answers the kubelet's probes and Prometheus' scrapes. */
public final class HealthServer implements AutoCloseable {
    private static final int OK = 200;
    private static final int UNAVAILABLE = 503;

    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

    private final HttpServer server;

    /** Not virtual threads: on one processor, a long computation on another one would make the probes time out. */
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("probe-", 1).daemon().factory());

    /** For a role that is alive while it can answer at all. */
    public HealthServer(InetSocketAddress address, Supplier<String> notReady) {
        this(address, notReady, () -> "");
    }

    /**
     * @param notReady why the role cannot work now, or an empty text when it can
     * @param notAlive why only a restart can help, or an empty text
     */
    public HealthServer(InetSocketAddress address, Supplier<String> notReady, Supplier<String> notAlive) {
        try {
            server = HttpServer.create(address, 0);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on port " + address.getPort() + " for probes", e);
        }
        server.setExecutor(threads);
        server.createContext("/livez", exchange -> probe(exchange, notAlive.get(), "alive"));
        server.createContext("/readyz", exchange -> probe(exchange, notReady.get(), "ready"));
        server.start();
    }

    /** Serves these as {@code /metrics}, in the text format of Prometheus. */
    public void metrics(Supplier<String> text) {
        server.createContext("/metrics", exchange -> answer(exchange, OK, PROMETHEUS, text.get()));
    }

    public int port() {
        return server.getAddress().getPort();
    }

    private static void probe(HttpExchange exchange, String trouble, String fine) throws IOException {
        answer(exchange, trouble.isEmpty() ? OK : UNAVAILABLE, TEXT, (trouble.isEmpty() ? fine : trouble) + "\n");
    }

    private static void answer(HttpExchange exchange, int code, String type, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(code, body.length);
        try (var out = exchange.getResponseBody()) {
            out.write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
