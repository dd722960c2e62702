package dev.holdpoint.e2e.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.cloud.tools.jib.api.Jib;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.image.Architecture;
import dev.holdpoint.devtools.image.LocalImage;
import dev.holdpoint.devtools.image.RegistryBase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pulls from a registry on loopback that serves an OCI index, as Docker Hub does for its official images. */
class RegistryBaseTest {
    private static final String OCI = "application/vnd.oci.image.";

    @TempDir
    private Path folder;

    private final Map<String, byte[]> blobs = new HashMap<>();

    /** Stores the file, and returns the fields of its descriptor. */
    private String store(String type, Path file) throws IOException {
        blobs.put("sha256:" + Digest.of(file), Files.readAllBytes(file));
        return "\"mediaType\": \"%s\", \"digest\": \"sha256:%s\", \"size\": %d"
                .formatted(OCI + type, Digest.of(file), Files.size(file));
    }

    private String store(String type, String json) throws IOException {
        return store(type, TextFile.write(folder.resolve("blob"), json));
    }

    /** An image whose one file is named after its architecture. */
    private String image(String architecture) throws IOException {
        TextFile.write(folder.resolve("for-" + architecture), architecture);
        Command.of("tar", "-cf", "layer.tar", "for-" + architecture).in(folder).run();
        String config = store("config.v1+json", """
                {"architecture": "%s", "os": "linux", "config": {}, "rootfs": {"type": "layers", "diff_ids": ["sha256:%s"]}}
                """.formatted(architecture, Digest.of(folder.resolve("layer.tar"))));
        Command.of("gzip", "-f", "layer.tar").in(folder).run();
        String manifest = store("manifest.v1+json", """
                {"schemaVersion": 2, "mediaType": "%smanifest.v1+json", "config": {%s}, "layers": [{%s}]}
                """.formatted(
                        OCI, config, store("layer.v1.tar+gzip", folder.resolve("layer.tar.gz"))));
        return "{%s, \"platform\": {\"architecture\": \"%s\", \"os\": \"linux\"}}".formatted(manifest, architecture);
    }

    @Test
    void the_base_for_this_processor_is_pulled_once_and_images_build_on_it_offline() throws Exception {
        String index = "{\"schemaVersion\": 2, \"mediaType\": \"%sindex.v1+json\", \"manifests\": [%s, %s, %s]}"
                .formatted(OCI, image("s390x"), image("amd64"), image("arm64"));
        blobs.put("sha256:" + Digest.of(index), index.getBytes(UTF_8));
        HttpServer registry = serve();
        Cache cache = new Cache(folder.resolve("cache"));
        RegistryBase base = new RegistryBase(
                "127.0.0.1:" + registry.getAddress().getPort() + "/base@sha256:" + Digest.of(index),
                cache,
                new Progress(System.err, cache));
        try {
            base.tar();
        } finally {
            registry.stop(0);
        }

        Path built = LocalImage.write(
                Optional.of(base.tar()), Jib.fromScratch(), "localhost/built", folder.resolve("built.tar"));

        Path files = Files.createDirectory(folder.resolve("files"));
        Command.of(
                        "sh",
                        "-ec",
                        "tar -xf \"$1\"; for layer in *.tar.gz; do tar -xzf \"$layer\"; done",
                        "sh",
                        built.toString())
                .in(files)
                .run();
        assertThat(files.toFile().list((any, name) -> name.startsWith("for-")))
                .containsExactly("for-" + Architecture.ofThisMachine());
        assertThat(files.resolve("etc/passwd")).content().contains(":65532:65532:");
    }

    private HttpServer serve() throws IOException {
        HttpsServer registry = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.setHttpsConfigurator(new HttpsConfigurator(new Authority(folder.resolve("pki"))
                .server("registry", List.of("127.0.0.1"))
                .tls()));
        registry.createContext("/v2/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().getPath();
                byte[] blob = blobs.get(path.substring(path.lastIndexOf('/') + 1));
                exchange.sendResponseHeaders(blob == null ? 404 : 200, blob == null ? -1 : blob.length);
                if (blob != null) {
                    exchange.getResponseBody().write(blob);
                }
            }
        });
        registry.start();
        return registry;
    }
}
