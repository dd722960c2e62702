package dev.holdpoint.e2e.git;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdpoint.api.ModuleDownloads;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.git.GitSite;
import dev.holdpoint.devtools.git.HttpBackend;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** A module registry and a Git server on loopback. The repositories are real, and {@code git http-backend} serves them. */
public final class ModuleServer implements AutoCloseable {
    /** A second name in its certificate, which no DNS knows. */
    public static final String NAME = "modules.example.test";

    /** The path and the {@code Authorization} header of each request. */
    public final List<String> requests = new CopyOnWriteArrayList<>();

    /** How anonymous fetches are refused, in the two ways of GitHub. The request for the refs before them succeeds. */
    public volatile Throttle throttle = Throttle.NONE;

    public enum Throttle {
        NONE,
        HTTP_401,
        GIT_ERROR
    }

    private final Path folder;
    private final Authority authority;
    private final HttpsServer server;
    private final HttpBackend git;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Map<String, String> tokens = new ConcurrentHashMap<>();
    private final Map<String, List<String>> versions = new ConcurrentHashMap<>();

    private record Answer(int status, Map<String, String> headers, byte[] body) {}

    public ModuleServer(Path folder, Authority authority) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.authority = authority;
        git = new HttpBackend(GitSite.in(folder));
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(
                authority.server("modules", List.of("127.0.0.1", NAME)).tls()));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::handle);
        server.start();
        serve("/.well-known/terraform.json", "{\"modules.v1\": \"/v1/modules/\"}".getBytes(StandardCharsets.UTF_8));
    }

    /** Host and port. */
    public String host() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    public String url(String path) {
        return "https://" + host() + path;
    }

    /** Settings that allow this server alone, and make it the default registry. */
    public ModuleDownloads settings() {
        ModuleDownloads settings = new ModuleDownloads();
        settings.registry = url("");
        try {
            settings.caBundle = Files.readString(authority.certificateFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return settings;
    }

    /** The source of a Git repository of this server. */
    public String source(String repository, String ref) {
        return "git::" + url("/" + repository + ".git") + (ref.isEmpty() ? "" : "?ref=" + ref);
    }

    /** Commits files, given as path and content, and creates or moves a tag there. Returns the commit. */
    public String release(String repository, String tag, String... files) throws IOException {
        Path tree = folder.resolve(repository + ".git");
        if (!Files.exists(tree)) {
            Files.createDirectories(tree);
            git(repository, "init", "-q", "-b", "main");
        }
        for (int i = 0; i < files.length; i += 2) {
            Files.createDirectories(tree.resolve(files[i]).getParent());
            Files.writeString(tree.resolve(files[i]), files[i + 1]);
            git(repository, "add", "-f", files[i]);
        }
        git(repository, "commit", "-q", "--allow-empty", "-m", tag);
        git(repository, "tag", "-f", "-a", "-m", tag, tag);
        return git(repository, "rev-parse", "HEAD");
    }

    public String git(String repository, String... arguments) {
        return Processes.must(
                        folder.resolve(repository + ".git"),
                        Stream.concat(
                                        Stream.of("git", "-c", "user.name=x", "-c", "user.email=x@modules.example"),
                                        Stream.of(arguments))
                                .toArray(String[]::new))
                .strip();
    }

    /** Lists a version of {@code NAMESPACE/NAME/SYSTEM}, with its source in {@code X-Terraform-Get}. */
    public void publish(String module, String version, String source) {
        List<String> all = versions.computeIfAbsent(module, it -> new CopyOnWriteArrayList<>());
        all.add("{\"version\": \"" + version + "\"}");
        serve(
                "/v1/modules/" + module + "/versions",
                ("{\"modules\": [{\"versions\": " + all + "}]}").getBytes(StandardCharsets.UTF_8));
        answer(
                "/v1/modules/" + module + "/" + version.replaceFirst("^v", "") + "/download",
                204,
                "X-Terraform-Get",
                source);
    }

    public void serve(String path, byte[] body) {
        answers.put(path, new Answer(200, Map.of(), body));
    }

    public void answer(String path, int status, String header, String value) {
        answers.put(path, new Answer(status, Map.of(header, value), new byte[0]));
    }

    /** Paths that start so need this token, as a bearer token or as Git's password. */
    public void protect(String start, String token) {
        tokens.put(start, token);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String login =
                    Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), "");
            String given = login.startsWith("Basic ")
                    ? new String(Base64.getDecoder().decode(login.substring("Basic ".length())), StandardCharsets.UTF_8)
                    : login;
            requests.add((path + " " + given).strip());
            Throttle refusal = login.isEmpty() && path.endsWith("/git-upload-pack") ? throttle : Throttle.NONE;
            if (refusal == Throttle.GIT_ERROR) {
                String error =
                        "ERR GitHub is temporarily limiting some unauthenticated downloads. Please retry later or authenticate.\n";
                send(
                        exchange,
                        new Answer(
                                200,
                                Map.of("Content-Type", "application/x-git-upload-pack-result"),
                                "%04x%s".formatted(error.length() + 4, error).getBytes(StandardCharsets.UTF_8)));
            } else if (refusal == Throttle.HTTP_401
                    || tokens.entrySet().stream()
                            .anyMatch(it -> path.startsWith(it.getKey()) && !given.endsWith(it.getValue()))) {
                send(exchange, new Answer(401, Map.of("WWW-Authenticate", "Basic realm=\"modules\""), new byte[0]));
            } else if (answers.containsKey(path) || !path.contains(".git/")) {
                send(exchange, answers.getOrDefault(path, new Answer(404, Map.of(), new byte[0])));
            } else {
                InputStream body = "gzip".equals(exchange.getRequestHeaders().getFirst("Content-Encoding"))
                        ? new GZIPInputStream(exchange.getRequestBody())
                        : exchange.getRequestBody();
                git.answer(
                        new HttpBackend.Request(
                                exchange.getRequestMethod(),
                                path,
                                Objects.requireNonNullElse(
                                        exchange.getRequestURI().getRawQuery(), ""),
                                "application/x-git-upload-pack-request",
                                HttpBackend.protocol(
                                        exchange.getRequestHeaders().getFirst("Git-Protocol")),
                                body.readAllBytes()),
                        "reader",
                        exchange);
            }
        }
    }

    private static void send(HttpExchange exchange, Answer answer) throws IOException {
        answer.headers().forEach(exchange.getResponseHeaders()::set);
        exchange.sendResponseHeaders(answer.status(), answer.body().length == 0 ? -1 : answer.body().length);
        exchange.getResponseBody().write(answer.body());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
