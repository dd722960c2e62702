package dev.holdpoint.app.main;

/**
 * Limits of the JDK's HTTP server, which has none by itself (module {@code jdk.httpserver}): a run, whose code comes from a
 * change, may reach the desk, and connections that it opens and leaves half done would fill the heap.
 */
final class ServerLimits {
    private static final String CONNECTIONS = "400";

    /** Seconds for a whole request: longer than a run may take to hand its largest product over. */
    private static final String REQUEST = "240";

    private ServerLimits() {}

    /** To be called before the first server is made, which reads them once. */
    static void set() {
        System.setProperty("jdk.httpserver.maxConnections", CONNECTIONS);
        System.setProperty("sun.net.httpserver.maxReqTime", REQUEST);
        // It writes head and body apart; else the body waits for the other side's delayed ACK (RFC 1122, 4.2.3.2).
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }
}
