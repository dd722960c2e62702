package dev.holdpoint.app.process;

/**
 * Sets limits on the JDK's HTTP server (module {@code jdk.httpserver}), which has none by default. A run executes a
 * change's code and can reach the run API, and its half-finished connections would fill the heap.
 */
public final class ServerLimits {
    private static final String CONNECTIONS = "400";

    /** Seconds for a whole request: longer than a run may take to hand its largest product over. */
    private static final String REQUEST = "240";

    private ServerLimits() {}

    /** To be called before the first server is made, which reads them once. */
    public static void set() {
        System.setProperty("jdk.httpserver.maxConnections", CONNECTIONS);
        System.setProperty("sun.net.httpserver.maxReqTime", REQUEST);
        // It writes head and body apart; else the body waits for the other side's delayed ACK (RFC 1122, 4.2.3.2).
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }
}
