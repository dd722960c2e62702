package dev.holdpoint.app.main;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdpoint.runner.transport.EndpointKey;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateEncodingException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.transport.PacketLineOut;
import org.eclipse.jgit.transport.ReceivePack;
import org.eclipse.jgit.transport.RefAdvertiser.PacketLineOutRefAdvertiser;
import org.eclipse.jgit.transport.UploadPack;

/** A Git server, and an API server that stores what it is given and ignores selectors. Both answer over TLS on loopback, for {@link ApplyCdsTraining}. */
final class TrainingServer implements AutoCloseable {
    private static final Pattern OBJECT =
            Pattern.compile("(/(?:api|apis/[^/]+)/[^/]+(?:/namespaces/[^/]+)?/[^/]+)(?:/([^/]+))?(?:/status)?");

    private final KubernetesSerialization json = new KubernetesSerialization();
    private final EndpointKey key = EndpointKey.make(Instant.now(), "localhost");
    private final Map<String, Map<String, GenericKubernetesResource>> collections = new HashMap<>();
    private final Repository repository;
    private final HttpsServer server;
    private long version;

    TrainingServer(Repository repository) throws IOException {
        this.repository = repository;
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getByName("localhost"), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(key.serverContext()));
        server.createContext("/", this::kubernetes);
        server.createContext("/infra.git", this::git);
        server.start();
    }

    String url() {
        return "https://localhost:" + server.getAddress().getPort();
    }

    /** In PEM. */
    String certificate() throws IOException {
        try {
            return "-----BEGIN CERTIFICATE-----\n"
                    + Base64.getMimeEncoder().encodeToString(key.certificate().getEncoded())
                    + "\n-----END CERTIFICATE-----\n";
        } catch (CertificateEncodingException e) {
            throw new IOException(e);
        }
    }

    private void kubernetes(HttpExchange exchange) throws IOException {
        Matcher path = OBJECT.matcher(exchange.getRequestURI().getPath());
        Object answer = path.matches()
                ? answer(exchange, collections.computeIfAbsent(path.group(1), any -> new HashMap<>()), path.group(2))
                : null;
        send(
                exchange,
                answer == null ? HttpURLConnection.HTTP_NOT_FOUND : HttpURLConnection.HTTP_OK,
                "application/json",
                json.asJson(answer == null ? Map.of() : answer).getBytes(StandardCharsets.UTF_8));
    }

    private Object answer(HttpExchange exchange, Map<String, GenericKubernetesResource> objects, String name) {
        return switch (exchange.getRequestMethod()) {
            case "GET" -> name == null ? Map.of("items", objects.values()) : objects.get(name);
            case "POST", "PUT" -> {
                GenericKubernetesResource object =
                        json.unmarshal(exchange.getRequestBody(), GenericKubernetesResource.class);
                ObjectMeta metadata = object.getMetadata();
                metadata.setResourceVersion(Long.toString(++version));
                if (name == null) {
                    metadata.setUid(UUID.randomUUID().toString());
                    metadata.setGeneration(1L);
                    metadata.setCreationTimestamp(
                            Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
                }
                objects.put(metadata.getName(), object);
                yield object;
            }
            default -> null;
        };
    }

    /** Git's smart HTTP protocol: a GET lists the refs, and a POST fetches or pushes. */
    private void git(HttpExchange exchange) throws IOException {
        boolean push = exchange.getRequestURI().toString().endsWith("git-receive-pack");
        boolean listing = exchange.getRequestMethod().equals("GET");
        String service = push ? "git-receive-pack" : "git-upload-pack";
        InputStream request = "gzip".equals(exchange.getRequestHeaders().getFirst("Content-Encoding"))
                ? new GZIPInputStream(exchange.getRequestBody())
                : exchange.getRequestBody();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        PacketLineOut lines = new PacketLineOut(body);
        if (listing) {
            lines.writeString("# service=" + service + "\n");
            lines.end();
        }
        ReceivePack receive = new ReceivePack(repository);
        receive.setBiDirectionalPipe(false);
        try (UploadPack upload = new UploadPack(repository)) {
            upload.setBiDirectionalPipe(false);
            upload.setExtraParameters(exchange.getRequestHeaders().getOrDefault("Git-Protocol", List.of()));
            if (push && listing) {
                receive.sendAdvertisedRefs(new PacketLineOutRefAdvertiser(lines));
            } else if (push) {
                receive.receive(request, body, null);
            } else if (listing) {
                upload.sendAdvertisedRefs(new PacketLineOutRefAdvertiser(lines));
            } else {
                upload.upload(request, body, null);
            }
        }
        send(
                exchange,
                HttpURLConnection.HTTP_OK,
                "application/x-" + service + (listing ? "-advertisement" : "-result"),
                body.toByteArray());
    }

    private static void send(HttpExchange exchange, int code, String type, byte[] body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(code, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
