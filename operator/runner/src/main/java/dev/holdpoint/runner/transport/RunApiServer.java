package dev.holdpoint.runner.transport;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.holdpoint.ports.TlsPreference;
import dev.holdpoint.ports.run.PodProof;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunEndpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * A role's HTTPS server for the {@link RunApi}: TLS 1.3 with a key generated at startup. It binds its port first, so
 * that its {@link RunEndpoint} is known, and serves afterwards.
 */
public final class RunApiServer implements AutoCloseable {

    /** The largest product, over a line of five megabits a second. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** A run gives up its request after two minutes; until then it must have been told to come again. */
    private static final Duration TURN = Duration.ofMinutes(1);

    private final HttpsServer server;
    private final EndpointKey key;
    private final Duration patience;
    private final BodyLimiter room;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /**
     * Takes the port; nothing is answered before {@link #serve}.
     *
     * @param address with port 0 for any free one
     */
    public RunApiServer(InetSocketAddress address, Instant now) {
        this(address, now, PATIENCE, TURN);
    }

    /**
     * The same.
     *
     * @param patience how long a run may take to hand its product over
     * @param turn how long it waits before, while others do
     */
    RunApiServer(InetSocketAddress address, Instant now, Duration patience, Duration turn) {
        this.patience = patience;
        this.room = new BodyLimiter(turn);
        key = EndpointKey.make(now);
        try {
            server = HttpsServer.create(address, 0);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on port " + address.getPort() + " for runs", e);
        }
        server.setHttpsConfigurator(new OnlyTls13(key.serverContext()));
        server.setExecutor(threads);
    }

    /**
     * What runs are told.
     *
     * @param asker {@link RunEndpoint#OPERATOR} or {@link RunEndpoint#ATTESTOR}
     * @param host this pod's address, as other pods reach it
     */
    public RunEndpoint desk(String asker, String host) {
        String bracketed = host.contains(":") ? "[" + host + "]" : host;
        int port = server.getAddress().getPort();
        return new RunEndpoint(asker, URI.create("https://" + bracketed + ":" + port), key.pin());
    }

    /** Answers from now on. */
    public void serve(PodProof proof, RunApi desk) {
        RunApiHandler exchanges = new RunApiHandler(proof, desk, patience, room);
        server.createContext(Wire.ASSIGNMENT_PATH, exchanges::assignment);
        server.createContext(Wire.DELIVERY_PATH, exchanges::delivery);
        server.start();
    }

    private static final class OnlyTls13 extends HttpsConfigurator {
        OnlyTls13(SSLContext context) {
            super(context);
        }

        @Override
        public void configure(HttpsParameters parameters) {
            SSLParameters ssl = TlsPreference.of(getSSLContext());
            ssl.setProtocols(new String[] {"TLSv1.3"});
            parameters.setSSLParameters(ssl);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
