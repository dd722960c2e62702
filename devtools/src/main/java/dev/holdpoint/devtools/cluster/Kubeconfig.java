package dev.holdpoint.devtools.cluster;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

/** Writes kubeconfig files with everything inlined, so that one file can be handed around. */
public final class Kubeconfig {
    private Kubeconfig() {}

    public static Path write(Path file, URI api, Path authority, String user, Authority.KeyAndCertificate credentials) {
        return write(
                file,
                api,
                authority,
                user,
                "client-certificate-data: " + base64(credentials.certificate()) + ", client-key-data: "
                        + base64(credentials.key()));
    }

    public static Path write(Path file, URI api, Path authority, String token) {
        return write(file, api, authority, "token", "token: " + token);
    }

    /** A client with this file's identity. The caller closes it. */
    public static KubernetesClient client(Path file) {
        return new KubernetesClientBuilder()
                .withHttpClientFactory(new JdkHttpClientFactory())
                .withConfig(Config.fromKubeconfig(file.toFile()))
                .build();
    }

    private static Path write(Path file, URI api, Path authority, String user, String credentials) {
        String text = """
                apiVersion: v1
                kind: Config
                clusters:
                - name: holdpoint
                  cluster:
                    server: %s
                    certificate-authority-data: %s
                users:
                - name: "%s"
                  user: {%s}
                contexts:
                - name: holdpoint
                  context: {cluster: holdpoint, user: "%s"}
                current-context: holdpoint
                """.formatted(api, base64(authority), user, credentials, user);
        return TextFile.secret(file, text);
    }

    private static String base64(Path file) {
        try {
            return Base64.getEncoder().encodeToString(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
