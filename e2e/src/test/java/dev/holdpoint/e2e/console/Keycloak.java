package dev.holdpoint.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.e2e.cluster.LoopbackPort;
import dev.holdpoint.e2e.cluster.ServerProcess;
import dev.holdpoint.git.Trust;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A Keycloak with TLS and an empty database in memory, and its administrator's API. Its makers publish it on Maven Central. */
final class Keycloak implements AutoCloseable {
    private static final String VERSION = "26.7.3";
    private static final String SHA256 = "77657f30b7e90d70f727712ce1c967f430fd6a5e9f458d32d8c6df0635345f47";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final String password = UUID.randomUUID().toString();
    private final int port = LoopbackPort.free();
    private final ServerProcess server;
    private final HttpClient http;

    Keycloak(Path root, Authority authority, Daemons daemons) throws IOException {
        Authority.KeyAndCertificate tls = authority.server("keycloak", List.of("127.0.0.1"));
        http = HttpClient.newBuilder()
                .sslContext(Trust.context(Files.readString(authority.certificateFile())))
                .build();
        server = ServerProcess.start(
                        daemons,
                        "keycloak",
                        List.of(
                                fetch(root).resolve("bin/kc.sh").toString(),
                                "start-dev",
                                "--db=dev-mem",
                                // The development mode always serves plain HTTP too.
                                "--http-port=" + LoopbackPort.free(),
                                "--http-host=127.0.0.1",
                                "--https-port=" + port,
                                "--https-certificate-file=" + tls.certificate(),
                                "--https-certificate-key-file=" + tls.key()),
                        Map.of(
                                "JAVA_HOME",
                                System.getProperty("java.home"),
                                "JAVA_OPTS_APPEND",
                                "-XX:TieredStopAtLevel=1",
                                "KC_BOOTSTRAP_ADMIN_USERNAME",
                                "admin",
                                "KC_BOOTSTRAP_ADMIN_PASSWORD",
                                password))
                .awaitLog("Listening on");
    }

    private static Path fetch(Path root) {
        Cache cache = Cache.ofThisMachine();
        Path folder = cache.folder("tools", "keycloak-" + VERSION);
        Path complete = folder.resolve(".complete");
        if (!Files.exists(complete)) {
            new Progress(System.err, cache)
                    .step(
                            "fetching Keycloak " + VERSION + " from Maven Central",
                            () -> Command.of(
                                            "mvn",
                                            "-q",
                                            "-B",
                                            "-N",
                                            "dependency:copy",
                                            "-Dartifact=org.keycloak:keycloak-quarkus-dist:" + VERSION + ":tar.gz",
                                            "-DoutputDirectory=" + folder)
                                    .in(root)
                                    .with("JAVA_HOME", System.getProperty("java.home"))
                                    .within(Duration.ofMinutes(15))
                                    .run());
            Path archive = folder.resolve("keycloak-quarkus-dist-" + VERSION + ".tar.gz");
            assertThat(Digest.of(archive)).as("the SHA-256 of %s", archive).isEqualTo(SHA256);
            Command.of("tar", "-xzf", archive.toString(), "--strip-components=1")
                    .in(folder)
                    .run();
            FileTree.delete(archive);
            TextFile.write(complete, "");
        }
        return folder;
    }

    String url() {
        return "https://127.0.0.1:" + port;
    }

    /**
     * Creates an object, and returns its ID.
     *
     * @param path below {@code /admin/realms}
     */
    String create(String path, String json) {
        String location =
                admin("POST", path, json).headers().firstValue("Location").orElseThrow();
        return location.substring(location.lastIndexOf('/') + 1);
    }

    void put(String path) {
        admin("PUT", path, "");
    }

    JsonNode get(String path) {
        return json(admin("GET", path, ""));
    }

    /** The administrator's token lasts only a minute, so each request gets its own. */
    private HttpResponse<String> admin(String method, String path, String json) {
        JsonNode grant =
                json(send(HttpRequest.newBuilder(URI.create(url() + "/realms/master/protocol/openid-connect/token"))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(
                                "grant_type=password&client_id=admin-cli&username=admin&password=" + password))));
        return send(HttpRequest.newBuilder(URI.create(url() + "/admin/realms" + path))
                .header("Authorization", "Bearer " + grant.path("access_token").asText())
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json)));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> answer =
                    http.send(request.timeout(Duration.ofMinutes(2)).build(), HttpResponse.BodyHandlers.ofString());
            assertThat(answer.statusCode())
                    .withFailMessage(() -> answer + ": " + answer.body() + "\n" + server.lastWords())
                    .isBetween(200, 299);
            return answer;
        } catch (IOException e) {
            throw new UncheckedIOException(server.lastWords(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static JsonNode json(HttpResponse<String> answer) {
        try {
            return JSON.readTree(answer.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        http.close();
        server.close();
    }
}
