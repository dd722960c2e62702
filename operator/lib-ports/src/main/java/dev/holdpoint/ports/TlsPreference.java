package dev.holdpoint.ports;

import java.security.GeneralSecurityException;
import java.util.Comparator;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/**
 * Puts ChaCha20 before AES in the JDK's default cipher suites. Holdpoint's pods run without the optimizing compiler, which alone
 * uses the processor's AES instructions, and then encrypt four times as fast with ChaCha20. A peer without it still gets AES.
 */
public final class TlsPreference {
    private static final String URL_CONNECTIONS = "https.cipherSuites";

    private TlsPreference() {}

    /** For every {@code HttpsURLConnection} of this process, unless the user has chosen their cipher suites. */
    public static void setForUrlConnections() {
        if (System.getProperty(URL_CONNECTIONS) == null) {
            System.setProperty(URL_CONNECTIONS, String.join(",", ofClient().getCipherSuites()));
        }
    }

    public static SSLParameters of(SSLContext context) {
        SSLParameters parameters = context.getDefaultSSLParameters();
        parameters.setCipherSuites(Stream.of(parameters.getCipherSuites())
                .sorted(Comparator.comparing(suite -> !suite.contains("CHACHA20")))
                .toArray(String[]::new));
        parameters.setUseCipherSuitesOrder(true);
        return parameters;
    }

    /** For a client that brings its own context. Reads no trust store. */
    public static SSLParameters ofClient() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[0], null);
            return of(context);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }
}
