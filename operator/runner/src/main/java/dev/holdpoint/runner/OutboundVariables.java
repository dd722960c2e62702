package dev.holdpoint.runner;

import dev.holdpoint.ports.run.OutboundSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Passes the installation's proxy and extra certificate authorities to the engine, its providers and a stack's tools. */
final class OutboundVariables {
    /** Where Debian and Red Hat images have their public authorities. */
    private static final List<Path> SYSTEM_BUNDLES =
            List.of(Path.of("/etc/ssl/certs/ca-certificates.crt"), Path.of("/etc/pki/tls/certs/ca-bundle.crt"));

    /** For Go and OpenSSL; Python, including the AWS and Azure CLIs; curl; and Node. */
    private static final List<String> BUNDLE_VARIABLES =
            List.of("SSL_CERT_FILE", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE", "NODE_EXTRA_CA_CERTS");

    private OutboundVariables() {}

    /**
     * @param container the environment of the engine's container
     * @param folder receives the certificate bundle
     */
    static Map<String, String> write(Map<String, String> container, Path folder) throws IOException {
        OutboundSettings settings = OutboundSettings.of(container);
        Map<String, String> all = new HashMap<>();
        if (!settings.proxy().isEmpty()) {
            List.of("HTTPS_PROXY", "https_proxy", "HTTP_PROXY", "http_proxy")
                    .forEach(name -> all.put(name, settings.proxy()));
            String direct = String.join(",", settings.direct(container));
            List.of("NO_PROXY", "no_proxy").forEach(name -> all.put(name, direct));
        }
        if (!settings.authorities().isEmpty()) {
            // These variables replace the system's bundle, so the file must contain it too.
            Optional<Path> system =
                    SYSTEM_BUNDLES.stream().filter(Files::isReadable).findFirst();
            String known = system.isEmpty() ? "" : Files.readString(system.get(), StandardCharsets.ISO_8859_1) + "\n";
            Path bundle = Files.writeString(
                    Files.createDirectories(folder).resolve("holdpoint-authorities.pem"),
                    known + settings.pem(),
                    StandardCharsets.ISO_8859_1);
            BUNDLE_VARIABLES.forEach(name -> all.put(name, bundle.toString()));
        }
        return all;
    }
}
