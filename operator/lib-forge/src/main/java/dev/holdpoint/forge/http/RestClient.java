package dev.holdpoint.forge.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.forge.http.ResponseCache.RawResponse;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Telemetry;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * JSON over HTTPS to one forge. Follows no redirect, so the token goes nowhere else; limits the time and size of a response; repeats
 * a GET with its ETag; and sends nothing while the forge has asked us to wait.
 */
public final class RestClient {
    private static final Logger LOG = LoggerFactory.getLogger(RestClient.class);

    /** The largest page that GitHub and GitLab serve. */
    private static final int PAGE_SIZE = 100;

    private static final int MAX_PAGES = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_RESPONSE = 16 << 20;
    private static final Pattern NEXT_PAGE = Pattern.compile("<[^>?]*\\?([-\\w.~%&=+:,/]+)>\\s*;\\s*rel=\"next\"");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http;
    private final String root;
    private final Credentials credentials;
    private final Map<String, String> headers;
    private final String permissions;
    private final RateLimit rateLimit;
    private final ResponseCache cache = new ResponseCache();

    /**
     * The header that authenticates a request.
     *
     * @param prefix the text before the token, such as {@code "Bearer "}
     * @param token asked before each request
     */
    public record Credentials(String header, String prefix, Supplier<String> token) {
        private String value() {
            String current = token.get();
            if (!current.matches("[!-~]+")) {
                throw new Stalled(
                        "the forge token is empty or contains spaces or control characters; correct it in the role's Git Secret");
            }
            return prefix + current;
        }
    }

    /**
     * @param root the API's URL, without a slash at the end
     * @param permissions what an administrator must check when the token is refused
     */
    public RestClient(
            String root, Credentials credentials, Optional<SSLContext> trust, String permissions, Clock clock) {
        this(root, credentials, Map.of("Accept", "application/json"), trust, permissions, clock);
    }

    /** @param headers sent with every request */
    public RestClient(
            String root,
            Credentials credentials,
            Map<String, String> headers,
            Optional<SSLContext> trust,
            String permissions,
            Clock clock) {
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
        trust.ifPresent(builder::sslContext);
        this.http = builder.build();
        this.root = root;
        this.credentials = credentials;
        this.headers = headers;
        this.permissions = permissions;
        this.rateLimit = new RateLimit(root, clock);
    }

    /** A response with status 2xx, or with a status that the caller expects. */
    public record Response(int status, JsonNode body, HttpHeaders headers) {
        public boolean ok() {
            return status / 100 == 2;
        }

        /** The forge's own clock. */
        Optional<Instant> date() {
            return headers.firstValue("Date").flatMap(RateLimit::date);
        }

        /** The forge's own clock, for a caller that cannot do without it. */
        public Instant requiredDate() {
            return date().orElseThrow(() -> new Stalled(
                    "the forge's responses have no Date header; let the proxy in front of it pass that on"));
        }

        /** The forge's explanation of an error, as one short line. */
        public String message() {
            return Excerpt.marked(reason(), 200);
        }

        /** The forge's whole explanation of an error, as one line. */
        public String reason() {
            String text = Stream.of("/message", "/errors/0/message", "/error", "/error_description")
                    .map(body::at)
                    .filter(part -> !part.isMissingNode() && !part.isNull())
                    .map(part -> part.isValueNode() ? part.asText() : part.toString())
                    .collect(Collectors.joining(": "));
            return text.replaceAll("\\p{Cntrl}+", " ").strip();
        }

        /** The path of a list's next page. Only the link's query is used, so a link cannot lead to another host or path. */
        public Optional<String> nextPage(String path) {
            Matcher next = NEXT_PAGE.matcher(String.join(",", headers.allValues("Link")));
            if (next.find()) {
                return Optional.of(withoutQuery(path) + "?" + next.group(1));
            }
            if (headers.allValues("Link").stream().anyMatch(link -> link.contains("rel=\"next\""))) {
                throw new Stalled("the forge's link to the next page of " + withoutQuery(path)
                        + " cannot be read; let the proxy in front of it pass the Link header unchanged");
            }
            return Optional.empty();
        }

        /** The rows of a list. */
        public List<JsonNode> rows() {
            return JsonFields.field(body, "", JsonNode::isArray).valueStream().toList();
        }
    }

    public boolean isRateLimitLow() {
        return rateLimit.isLow();
    }

    public Response get(String path, int... expected) {
        return send("GET", path, null, expected);
    }

    /** Every row of a list whose pages are joined by Link headers. */
    public List<JsonNode> all(String path) {
        return allIfReadable(path).orElseThrow();
    }

    /** Like {@link #all}, but empty when the forge answers with one of these error statuses. */
    public Optional<List<JsonNode>> allIfReadable(String path, int... expected) {
        return allIfReadable(path, "", expected);
    }

    /** @param pointer where each page has its rows */
    public Optional<List<JsonNode>> allIfReadable(String path, String pointer, int... expected) {
        return allIfReadable(path, pointer, refusal -> {}, expected);
    }

    /** @param refused gets the response that has one of the expected statuses, and may throw */
    public Optional<List<JsonNode>> allIfReadable(
            String path, String pointer, Consumer<Response> refused, int... expected) {
        List<JsonNode> rows = new ArrayList<>();
        String page =
                path.contains("per_page=") ? path : path + (path.contains("?") ? "&" : "?") + "per_page=" + PAGE_SIZE;
        for (int count = 0; count < MAX_PAGES; count++) {
            Response response = get(page, expected);
            if (!response.ok()) {
                refused.accept(response);
                return Optional.empty();
            }
            JsonNode list = JsonFields.field(response.body(), pointer, JsonNode::isArray);
            list.forEach(rows::add);
            Optional<String> next = response.nextPage(path);
            if (next.isEmpty()) {
                if (list.size() >= PAGE_SIZE) {
                    // A full page keeps its ETag when a row is added behind it, and a 304 has no Link.
                    cache.remove(page);
                }
                return Optional.of(rows);
            }
            page = next.get();
        }
        throw new Stalled("the forge's list " + withoutQuery(path) + " has more than " + MAX_PAGES
                + " pages; withdraw the change and open a new one");
    }

    /**
     * @param body sent as JSON; null for none
     * @param expected error statuses that the caller handles itself
     */
    public Response send(String method, String path, Map<String, ?> body, int... expected) {
        return checked(method, path, parse(exchange(method, path, body)), expected);
    }

    /** Whether the path has a document that is not empty. It need not be JSON. */
    public boolean hasContent(String path) {
        RawResponse raw = exchange("GET", path, null);
        return checked("GET", path, new Response(raw.status(), JSON.missingNode(), raw.headers()), 404)
                        .ok()
                && raw.body().length > 0;
    }

    private Response checked(String method, String path, Response response, int... expected) {
        rateLimit.observe(response);
        int status = response.status();
        if (response.ok() || Arrays.stream(expected).anyMatch(one -> one == status)) {
            return response;
        }
        throw refusal(method, path, response);
    }

    /** The exception for an error response. */
    public RuntimeException refusal(String method, String path, Response response) {
        int status = response.status();
        if (status >= 500 || status == 408) {
            return new Unavailable("the forge at " + root + " answers with HTTP " + status + "; Holdpoint retries");
        }
        String message = response.message();
        return new Stalled(
                "the forge at " + root + " answers " + method + " " + withoutQuery(path)
                        + " with HTTP " + status
                        + (message.isEmpty() ? "" : " (" + message + ")") + "; "
                        + (status / 100 == 3 ? "correct the repository's URL in the ChangeRepository" : permissions),
                status == 401 ? new Unauthorized() : null);
    }

    /** The cause of a {@link Stalled} when the forge does not know the token. */
    public static final class Unauthorized extends Exception {}

    private static String withoutQuery(String path) {
        return path.replaceFirst("\\?.*", "");
    }

    private RawResponse exchange(String method, String path, Map<String, ?> body) {
        rateLimit.check();
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(root + path)).header(credentials.header(), credentials.value());
        headers.forEach(request::header);
        if (body == null) {
            request.method(method, HttpRequest.BodyPublishers.noBody());
        } else {
            String json = JSON.valueToTree(body).toString();
            request.header("Content-Type", "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofString(json));
        }
        return method.equals("GET") ? cache.get(path, request, this::fetch) : fetch(request.build());
    }

    private RawResponse fetch(HttpRequest request) {
        long start = System.nanoTime();
        OptionalInt status = OptionalInt.empty();
        try {
            RawResponse response = readInTime(request);
            status = OptionalInt.of(response.status());
            return response;
        } finally {
            Duration took = Duration.ofNanos(System.nanoTime() - start);
            Telemetry.get().forgeRequest(request.method(), status, took);
            LOG.debug(
                    "forge={} path={} status={} ms={}",
                    request.method(),
                    request.uri().getRawPath(),
                    status.orElse(0),
                    took.toMillis());
        }
    }

    /** The client's own timeout ends when the headers arrive, so a body that trickles needs this one. */
    private RawResponse readInTime(HttpRequest request) {
        FutureTask<RawResponse> task = new FutureTask<>(() -> read(request));
        Thread.ofVirtual().start(task);
        try {
            return task.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted while waiting for the forge", e);
        } catch (TimeoutException e) {
            throw unreachable(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : failure(e.getCause());
        } finally {
            task.cancel(true);
        }
    }

    private RuntimeException failure(Throwable cause) {
        for (Throwable link = cause; link != null; link = link.getCause()) {
            if (link instanceof CertificateException) {
                return new Stalled(
                        "the TLS certificate of the forge at " + root
                                + " is not trusted; put its CA into spec.caBundle of the ChangeRepository",
                        cause);
            }
        }
        return unreachable(cause);
    }

    private Unavailable unreachable(Throwable cause) {
        return new Unavailable("the forge at " + root + " does not answer; Holdpoint retries", cause);
    }

    private RawResponse read(HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<InputStream> response = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
        byte[] bytes;
        try (InputStream in = response.body()) {
            bytes = in.readNBytes(MAX_RESPONSE + 1);
        }
        if (bytes.length > MAX_RESPONSE) {
            throw new Stalled("the forge's response to " + request.uri().getPath() + " is larger than "
                    + (MAX_RESPONSE >> 20) + " MiB; delete the oversized comments or reviews");
        }
        return new RawResponse(response.statusCode(), response.headers(), bytes);
    }

    private Response parse(RawResponse response) {
        try {
            return new Response(response.status(), JSON.readTree(response.body()), response.headers());
        } catch (IOException e) {
            if (response.status() / 100 == 2) {
                throw new Stalled(
                        root
                                + " does not answer with JSON; check spec.forge of the ChangeRepository, and any login page in"
                                + " front of the forge",
                        e);
            }
            return new Response(response.status(), JSON.missingNode(), response.headers());
        }
    }

    /** Makes text one segment of a path, or one value of a query. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
