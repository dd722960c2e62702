package dev.holdpoint.e2e.forge;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Request;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import dev.holdpoint.git.Trust;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/**
 * The part that the fakes of GitHub and GitLab share: HTTPS on loopback, accounts and tokens, Git, a clock and injected faults. API
 * requests and pushes run one at a time, synchronized on this object.
 */
final class FakeForgeServer implements AutoCloseable {
    private static final Pattern GIT = Pattern.compile("/(.+)\\.git(/info/refs|/git-upload-pack|/git-receive-pack)");

    private final Path folder;
    private final Authority authority;
    private final ForgeHttpsServer https;
    private final BiFunction<Request, Optional<Token>, Response> api;
    private final Map<String, Account> accounts = new ConcurrentHashMap<>();
    private final Map<String, Token> tokens = new ConcurrentHashMap<>();
    private final Map<String, Instant> unknownUntil = new ConcurrentHashMap<>();
    private final Map<String, Hosted> repositories = new ConcurrentHashMap<>();
    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private volatile Instant now;

    /** The answer to every API request, such as a 502 or a 429; null for none. */
    volatile Response failWith;

    /** The next API request whose {@code METHOD PATH} starts with this is carried out, but answered with 504. */
    volatile String loseAnswerOf;

    /** API requests whose URI contains a key get its response. */
    final Map<String, Response> refusals = new ConcurrentHashMap<>();

    /** An account keeps its id when its login changes. */
    static final class Account {
        final long id;
        final boolean bot;
        volatile String login;
        volatile boolean administrator;
        volatile List<String> sshKeys = List.of();

        private Account(long id, String login, boolean bot) {
            this.id = id;
            this.login = login;
            this.bot = bot;
        }
    }

    /** @param scopes in the forge's own words, which this class does not read */
    record Token(String secret, Account account, boolean mayPush, Set<String> scopes, Instant expires) {}

    /** @param before empty for a new ref
     * @param after empty for a deleted ref
     * @param index its place among the refs that were pushed together */
    record Push(Account pusher, String ref, Optional<String> before, Optional<String> after, int index) {
        /** The only ref of its push. */
        Push(Account pusher, String ref, Optional<String> before, Optional<String> after) {
            this(pusher, ref, before, after, 0);
        }
    }

    private record Hosted(BareRepository git, Consumer<Push> pushed) {}

    /**
     * @param start the clock stays at this time until {@link #advance} is called
     * @param api answers all that is not Git; gets no token if the request's is missing, unknown, revoked or expired
     */
    FakeForgeServer(Path folder, Instant start, BiFunction<Request, Optional<Token>, Response> api) throws IOException {
        this.folder = folder;
        this.now = start;
        this.api = api;
        authority = new Authority(folder.resolve("tls"));
        https = new ForgeHttpsServer(
                authority.server("forge", List.of("127.0.0.1")).tls(), this::answer);
    }

    /** Host and port, as a roster names the forge. */
    String host() {
        return "127.0.0.1:" + https.port();
    }

    String url() {
        return "https://" + host();
    }

    Path caFile() {
        return authority.certificateFile();
    }

    String caBundle() {
        return TextFile.readIfThere(caFile()).orElseThrow();
    }

    SSLContext trust() {
        return Trust.context(caBundle());
    }

    Instant now() {
        return now;
    }

    Clock clock() {
        return ((InstantSource) this::now).withZone(ZoneOffset.UTC);
    }

    synchronized void advance(Duration time) {
        now = now.plus(time);
    }

    /** The account that was created under this name, even after a rename. Creates a person's account if there is none. */
    Account account(String name) {
        return account(name, false);
    }

    synchronized Account account(String name, boolean bot) {
        long id = 1001L + accounts.size();
        return accounts.computeIfAbsent(name, login -> new Account(id, login, bot));
    }

    List<Account> accounts() {
        return accounts.values().stream()
                .sorted((one, other) -> Long.compare(one.id, other.id))
                .toList();
    }

    /** @param expires {@link Instant#MAX} for never */
    Token issue(Account account, boolean mayPush, Set<String> scopes, Instant expires) {
        Token token = new Token("token_" + UUID.randomUUID(), account, mayPush, scopes, expires);
        tokens.put(token.secret(), token);
        return token;
    }

    /** The API and Git do not know the token for this long, as while it is replicated. */
    void hide(String secret, Duration time) {
        unknownUntil.put(secret, now.plus(time));
    }

    void revoke(String secret) {
        tokens.remove(secret);
    }

    /**
     * Creates an empty repository at {@code url()/PATH.git}. Every valid token can fetch it.
     *
     * @param pushed called for each ref that a push has changed, before the pusher gets its answer
     */
    BareRepository createRepository(String path, Consumer<Push> pushed) throws IOException {
        BareRepository git = new BareRepository(folder.resolve("repositories").resolve(path + ".git"));
        repositories.put(path, new Hosted(git, pushed));
        return git;
    }

    /** Every API request so far, as {@code METHOD URI}. */
    List<String> requests() {
        return List.copyOf(requests);
    }

    private Response answer(Request request) {
        Response response;
        try {
            Matcher git = GIT.matcher(request.path());
            response = git.matches() ? git(request, git.group(1), git.group(2)) : api(request);
        } catch (RuntimeException | AssertionError e) {
            errors.add(e);
            response = Response.empty(500);
        }
        return response.headers().containsKey("Date")
                ? response
                : response.with("Date", DateTimeFormatter.RFC_1123_DATE_TIME.format(now.atOffset(ZoneOffset.UTC)));
    }

    private synchronized Response api(Request request) {
        String line = request.method() + " " + request.uri();
        requests.add(line);
        if (failWith != null) {
            return failWith;
        }
        Response response = refusals.entrySet().stream()
                .filter(it -> line.contains(it.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseGet(() -> api.apply(request, token(request)));
        if (loseAnswerOf != null && line.startsWith(loseAnswerOf)) {
            loseAnswerOf = null;
            return Response.empty(504);
        }
        return response;
    }

    private Response git(Request request, String path, String service) {
        Optional<Token> token = token(request);
        if (token.isEmpty()) {
            return Response.empty(401).with("WWW-Authenticate", "Basic realm=\"forge\"");
        }
        Hosted hosted = repositories.get(path);
        if (hosted == null) {
            return Response.empty(404);
        }
        if (request.uri().toString().endsWith("git-receive-pack")
                && !token.get().mayPush()) {
            return Response.empty(403);
        }
        return service.equals("/git-receive-pack")
                ? push(request, hosted, token.get().account())
                : hosted.git().serve(request, service, token.get().account().login);
    }

    private synchronized Response push(Request request, Hosted hosted, Account pusher) {
        Map<String, String> before = hosted.git().refs();
        Response response = hosted.git().serve(request, "/git-receive-pack", pusher.login);
        Map<String, String> after = hosted.git().refs();
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        names.removeIf(ref -> Objects.equals(before.get(ref), after.get(ref)));
        int index = 0;
        for (String ref : names) {
            hosted.pushed()
                    .accept(new Push(
                            pusher,
                            ref,
                            Optional.ofNullable(before.get(ref)),
                            Optional.ofNullable(after.get(ref)),
                            index++));
        }
        return response;
    }

    /** From {@code PRIVATE-TOKEN}, or from {@code Authorization} with the scheme Bearer, token or Basic. */
    private Optional<Token> token(Request request) {
        return request.header("PRIVATE-TOKEN")
                .or(() -> request.header("Authorization").map(FakeForgeServer::secret))
                .map(tokens::get)
                .filter(token -> !now.isBefore(unknownUntil.getOrDefault(token.secret(), Instant.MIN)))
                .filter(token -> now.isBefore(token.expires()));
    }

    private static String secret(String authorization) {
        String value = authorization.substring(authorization.indexOf(' ') + 1);
        return authorization.startsWith("Basic ")
                ? new String(Base64.getDecoder().decode(value), UTF_8).replaceFirst("^[^:]*:", "")
                : value;
    }

    /** @throws AssertionError if the API handler has thrown, which its client saw only as a 500 */
    @Override
    public void close() {
        https.close();
        repositories.values().forEach(hosted -> hosted.git().close());
        if (!errors.isEmpty()) {
            throw new AssertionError("the fake forge failed: " + errors.peek(), errors.peek());
        }
    }
}
