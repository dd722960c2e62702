package dev.holdpoint.forge.webhook;

import dev.holdpoint.ports.Stalled;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** The HTTP server for webhooks. TLS ends at the cluster's ingress. */
public final class WebhookServer implements AutoCloseable {
    /** Each can buffer one body, in a heap that plans need. More connections wait in the kernel's queue. */
    static final int MAX_CONNECTIONS = 16;

    /** GitHub and GitLab give up on a delivery after this time. */
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final Server server;
    private final ServerConnector connector;

    /**
     * Starts listening at {@code /webhooks/ROLE/NAME}.
     *
     * @param secrets by the name of the ChangeRepository; asked for each request
     * @param poll run for each authentic delivery; must not block
     */
    public WebhookServer(
            InetSocketAddress address, String role, Supplier<Map<String, WebhookSecret>> secrets, Runnable poll) {
        this(address, new WebhookHandler("/webhooks/" + role + "/", secrets, poll, Clock.systemUTC()), DEADLINE);
    }

    WebhookServer(InetSocketAddress address, WebhookHandler handler, Duration deadline) {
        QueuedThreadPool threads = new QueuedThreadPool(MAX_CONNECTIONS + 8, 2);
        threads.setName("webhooks");
        threads.setDaemon(true);
        threads.setReservedThreads(0);
        server = new Server(threads);
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        connector = new ServerConnector(server, 1, 1, new HttpConnectionFactory(http));
        connector.setHost(address.getHostString());
        connector.setPort(address.getPort());
        connector.addEventListener(closeAfter(deadline));
        server.addConnector(connector);
        server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, server));
        server.setHandler(handler);
        try {
            server.start();
        } catch (Exception e) {
            close();
            throw new Stalled("cannot listen for webhooks on port " + address.getPort() + ": " + e.getMessage(), e);
        }
    }

    /** Jetty's idle timeout starts again with every byte, so it does not end a request that trickles in. */
    private Connection.Listener closeAfter(Duration deadline) {
        return new Connection.Listener() {
            @Override
            public void onOpened(Connection connection) {
                var endPoint = connection.getEndPoint();
                server.getScheduler().schedule(endPoint::close, deadline);
            }
        };
    }

    public int port() {
        return connector.getLocalPort();
    }

    @Override
    public void close() {
        LifeCycle.stop(server);
    }
}
