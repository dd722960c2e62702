package dev.holdpoint.app.process;

import dev.holdpoint.ports.TlsPreference;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.net.http.HttpClient;

/** Creates the HTTP clients with which Holdpoint's pods reach the API server. */
public final class PodHttpClients extends JdkHttpClientFactory {
    @Override
    protected void additionalConfig(HttpClient.Builder builder) {
        builder.sslParameters(TlsPreference.ofClient());
    }
}
