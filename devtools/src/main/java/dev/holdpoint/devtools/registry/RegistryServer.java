package dev.holdpoint.devtools.registry;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsServer;
import dev.holdpoint.devtools.cluster.Authority.KeyAndCertificate;
import dev.holdpoint.devtools.cluster.ClientsCipherOrder;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;

/** Serves a {@link RegistrySite} by HTTPS. */
public final class RegistryServer implements AutoCloseable {
    private final Path root;
    private final HttpsServer server;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> signedIn = new CopyOnWriteArrayList<>();
    private final Map<String, String> tokens = new ConcurrentHashMap<>();

    public RegistryServer(RegistrySite site, InetSocketAddress address, KeyAndCertificate identity) throws IOException {
        this.root = site.folder().toAbsolutePath().normalize();
        this.server = HttpsServer.create(address, 0);
        server.setHttpsConfigurator(new ClientsCipherOrder(identity.tls()));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::answer);
        server.start();
    }

    /** Arguments: folder, address, port, certificate and key. Runs until it is killed. */
    public static void main(String[] words) throws IOException, InterruptedException {
        try (RegistryServer server = new RegistryServer(
                new RegistrySite(Path.of(words[0])),
                new InetSocketAddress(words[1], Integer.parseInt(words[2])),
                new KeyAndCertificate(Path.of(words[3]), Path.of(words[4])))) {
            System.out.println("serving providers at " + server.url());
            new CountDownLatch(1).await();
        }
    }

    /** Without a slash at its end. */
    public String url() {
        return "https://" + server.getAddress().getAddress().getHostAddress() + ":"
                + server.getAddress().getPort();
    }

    /** The paths that were asked for, in order. */
    public List<String> requests() {
        return List.copyOf(requests);
    }

    /** Those of the requests that had an {@code Authorization} header. */
    public List<String> signedIn() {
        return List.copyOf(signedIn);
    }

    /** Paths that start so need this bearer token. */
    public void protect(String start, String token) {
        tokens.put(start, token);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            requests.add(path);
            String login = exchange.getRequestHeaders().getFirst("Authorization");
            if (login != null) {
                signedIn.add(path);
            }
            if (tokens.entrySet().stream()
                    .anyMatch(it -> path.startsWith(it.getKey()) && !("Bearer " + it.getValue()).equals(login))) {
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_UNAUTHORIZED, -1);
                return;
            }
            Path file = root.resolve(path.substring(1)).normalize();
            Path redirect = Path.of(file + RegistrySite.REDIRECT);
            Path source = Path.of(file + RegistrySite.MODULE_SOURCE);
            if (source.startsWith(root) && Files.isRegularFile(source)) {
                exchange.getResponseHeaders().set("X-Terraform-Get", Files.readString(source));
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_NO_CONTENT, -1);
            } else if (redirect.startsWith(root) && Files.isRegularFile(redirect)) {
                exchange.getResponseHeaders().set("Location", Files.readString(redirect));
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_MOVED_TEMP, -1);
            } else if (file.startsWith(root) && Files.isRegularFile(file)) {
                boolean json = path.startsWith("/v1/") || path.endsWith(".json");
                exchange.getResponseHeaders()
                        .set("Content-Type", json ? "application/json" : "application/octet-stream");
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, Files.size(file));
                Files.copy(file, exchange.getResponseBody());
            } else {
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_NOT_FOUND, -1);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
