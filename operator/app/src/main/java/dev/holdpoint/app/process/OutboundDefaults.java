package dev.holdpoint.app.process;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.OutboundSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Makes the installation's proxy and extra certificate authorities the JVM's defaults, which every HTTP client uses. */
public final class OutboundDefaults {
    private OutboundDefaults() {}

    /** Must run before the first TLS connection, because the JDK reads its default trust store once. */
    public static void install(Map<String, String> environment) throws IOException, GeneralSecurityException {
        if (!environment.containsKey(OutboundSettings.PROXY)
                && !environment.containsKey(OutboundSettings.AUTHORITIES)) {
            return;
        }
        OutboundSettings settings = OutboundSettings.of(environment);
        if (!settings.proxy().isEmpty()) {
            ProxySelector.setDefault(
                    new OutboundProxySelector(URI.create(settings.proxy()), settings.direct(environment)));
        }
        if (!settings.authorities().isEmpty()) {
            // A file, not a default SSLContext: the AWS SDK builds its own contexts from the trust store.
            System.setProperty(
                    "javax.net.ssl.trustStore",
                    trustStore(settings.authorities()).toString());
        }
    }

    private static Path trustStore(List<String> extra) throws IOException, GeneralSecurityException {
        TrustManagerFactory platform = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        platform.init((KeyStore) null);
        List<Certificate> all =
                new ArrayList<>(List.of(((X509TrustManager) platform.getTrustManagers()[0]).getAcceptedIssuers()));
        for (int i = 0; i < extra.size(); i++) {
            all.add(certificate(extra.get(i), i + 1));
        }
        // JKS can be read without its password.
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (Certificate authority : all) {
            store.setCertificateEntry(Integer.toString(store.size()), authority);
        }
        Path file = Files.createTempFile("authorities", ".jks");
        file.toFile().deleteOnExit();
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "changeit".toCharArray());
        }
        return file;
    }

    private static Certificate certificate(String base64, int number) {
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(Base64.getDecoder().decode(base64)));
        } catch (CertificateException | IllegalArgumentException e) {
            throw new Stalled(
                    "certificate " + number + " of the value extraCAs cannot be read; correct it and install again", e);
        }
    }
}
