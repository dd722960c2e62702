package dev.holdpoint.devtools.cluster;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/** Lets the client choose between AES and ChaCha20, as servers written in Go do, and nginx by default. */
public final class ClientsCipherOrder extends HttpsConfigurator {
    public ClientsCipherOrder(SSLContext context) {
        super(context);
    }

    @Override
    public void configure(HttpsParameters connection) {
        SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
        parameters.setUseCipherSuitesOrder(false);
        connection.setSSLParameters(parameters);
    }
}
