package dev.holdpoint.providercache;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.ports.ModuleLogin;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Offers a {@link DownloadingCache} on loopback, so that only the role in the same pod can start a download. */
public final class CacheServer implements AutoCloseable {

    static final String VERSIONS = "/versions";
    static final String FETCH = "/fetch";
    static final String FETCH_PINNED = "/pinned";
    static final String USED = "/used";
    static final ObjectMapper JSON = new ObjectMapper();

    private static final Logger LOG = LoggerFactory.getLogger(CacheServer.class);

    private final HttpServer server;

    /** The arguments of any method; those of other methods are null. */
    record Request(
            ProviderDownloads from,
            List<ModuleLogin> logins,
            String address,
            String version,
            String stack,
            List<String> h1s) {}

    public CacheServer(int port, DownloadingCache cache) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        offer(VERSIONS, it -> cache.versions(it.from(), it.logins(), it.address()));
        offer(
                FETCH,
                it -> cache.fetch(it.from(), it.logins(), it.address(), it.version(), false)
                        .orElse(null));
        offer(
                FETCH_PINNED,
                it -> cache.fetch(it.from(), it.logins(), it.address(), it.version(), true)
                        .orElse(null));
        offer(USED, it -> {
            cache.used(it.stack(), it.h1s());
            return null;
        });
        server.start();
    }

    /** The port for a role whose run API has this one. Only the role in the same pod connects to it. */
    public static int portBeside(int runApiPort) {
        return runApiPort + 2;
    }

    public int port() {
        return server.getAddress().getPort();
    }

    private void offer(String path, Function<Request, Object> method) {
        server.createContext(path, exchange -> {
            try {
                Request request = JSON.readValue(exchange.getRequestBody(), Request.class);
                answer(exchange, HttpURLConnection.HTTP_OK, method.apply(request));
            } catch (NotYet e) {
                answer(exchange, HttpURLConnection.HTTP_ACCEPTED, e.getMessage());
            } catch (Stalled e) {
                answer(exchange, HttpURLConnection.HTTP_FORBIDDEN, e.getMessage());
            } catch (Unavailable e) {
                answer(exchange, HttpURLConnection.HTTP_UNAVAILABLE, e.getMessage());
            } catch (RuntimeException e) {
                LOG.error("provider-cache=bug", e);
                answer(exchange, HttpURLConnection.HTTP_INTERNAL_ERROR, "see the log of the provider-cache container");
            } finally {
                exchange.close();
            }
        });
    }

    private static void answer(HttpExchange exchange, int status, Object value) throws IOException {
        byte[] body = JSON.writeValueAsBytes(value);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
