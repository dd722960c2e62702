package dev.holdpoint.testing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The storage of an API server, over HTTP, for the real client: create, read, list by label, replace at the version that
 * was read, the status apart from the rest, delete. It knows no rule of ours; those are tested on a real API server.
 */
public final class KubeServer implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpServer http;
    private final KubernetesClient client;
    private final Map<String, ObjectNode> objects = new TreeMap<>();
    private final List<String> writes = new ArrayList<>();
    private final List<String> secrets = new ArrayList<>();
    private UnaryOperator<ObjectNode> created = object -> object;
    private volatile Consumer<String> asked = request -> {};
    private volatile ToIntFunction<String> refused = request -> 0;
    private volatile Predicate<String> unheard = request -> false;
    private volatile Predicate<String> unanswered = request -> false;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** What is left of lists that are read in pages. */
    private final Map<String, List<ObjectNode>> further = new HashMap<>();

    private int pages;
    private int longest;
    private long version;

    public KubeServer() {
        try {
            http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        http.createContext("/", this::answer);
        http.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        http.start();
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + http.getAddress().getPort())
                .withRequestRetryBackoffLimit(0)
                .build();
        client = new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientFactory(new JdkHttpClientFactory())
                .build();
    }

    public KubernetesClient client() {
        return client;
    }

    /** What becomes of an object before it is stored and answered, as an authenticator fills in a TokenReview. */
    public synchronized void whenCreated(UnaryOperator<ObjectNode> fill) {
        created = fill;
    }

    /** Told of each request, as {@code GET /path}, before it is answered. */
    public void whenAsked(Consumer<String> listener) {
        asked = listener;
    }

    /** Says of a request, as {@code GET /path}, with which code it fails; 0 when it does not. */
    public void whenFailing(ToIntFunction<String> code) {
        refused = code;
    }

    /** The first answer to such a request, as {@code GET /path}, is lost, and the client asks once more. */
    public void whenUnheard(Predicate<String> request) {
        unheard = request;
    }

    /** Such a request, as {@code GET /path}, is carried out, and the client hears of a gateway that gave up. */
    public void whenUnanswered(Predicate<String> request) {
        unanswered = request;
    }

    /** Bytes of the longest answer since the last call. */
    public synchronized int longestAnswer() {
        int bytes = longest;
        longest = 0;
        return bytes;
    }

    /** Requests that were answered with what Secrets hold. */
    public synchronized List<String> secretsGivenOut() {
        return List.copyOf(secrets);
    }

    /** Paths that were written to since the last call, oldest first. */
    public synchronized List<String> writes() {
        List<String> all = List.copyOf(writes);
        writes.clear();
        return all;
    }

    /** All that is stored but Secrets, as it stands there. */
    public synchronized String readable() {
        StringBuilder out = new StringBuilder();
        objects.forEach((at, object) -> {
            if (!at.contains("/secrets/")) {
                out.append(at).append(' ').append(object).append('\n');
            }
        });
        return out.toString();
    }

    @Override
    public void close() {
        client.close();
        closed.countDown();
        http.stop(0);
    }

    private record Answer(int code, JsonNode body) {}

    private void answer(HttpExchange exchange) throws IOException {
        if (Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "")
                .contains("watch=true")) {
            watched(exchange);
            return;
        }
        byte[] body = exchange.getRequestBody().readAllBytes();
        String request =
                exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        asked.accept(request);
        int code = refused.applyAsInt(request);
        Answer answer;
        synchronized (this) {
            Optional<Map<String, ObjectNode>> unchanged = Optional.ofNullable(
                            exchange.getRequestURI().getRawQuery())
                    .filter(query -> query.contains("dryRun=All"))
                    .map(any -> Map.copyOf(objects));
            answer = code == 0 ? serve(exchange, body) : failure(code, request);
            unchanged.ifPresent(before -> {
                objects.clear();
                objects.putAll(before);
            });
            if (code == 0 && unheard.test(request)) {
                answer = serve(exchange, body);
            }
            if (code == 0 && unanswered.test(request)) {
                answer = failure(504, request);
            }
        }
        byte[] bytes = JSON.writeValueAsBytes(answer.body());
        synchronized (this) {
            longest = Math.max(longest, bytes.length);
        }
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(answer.code(), bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    /** Nothing ever happens in a watch. It is no web socket; the client asks again without one. */
    private void watched(HttpExchange exchange) throws IOException {
        boolean socket = exchange.getRequestHeaders().containsKey("Upgrade");
        exchange.sendResponseHeaders(200, socket ? -1 : 0);
        if (!socket) {
            try {
                closed.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        exchange.close();
    }

    private Answer serve(HttpExchange exchange, byte[] body) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String query = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
        return switch (exchange.getRequestMethod()) {
            case "GET" -> {
                Answer answer =
                        objects.containsKey(path) ? new Answer(200, objects.get(path)) : listOrNothing(path, query);
                String accept =
                        Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Accept"), "");
                if (accept.contains("as=PartialObjectMetadataList")) {
                    yield metadata(answer);
                }
                if (path.contains("/secrets")) {
                    secrets.add("GET " + path);
                }
                yield answer;
            }
            case "POST" -> create(path, (ObjectNode) JSON.readTree(body));
            case "PUT" -> replace(path, (ObjectNode) JSON.readTree(body));
            // Only a merge patch that removes nothing.
            case "PATCH" ->
                replace(
                        path,
                        JSON.readerForUpdating(objects.get(path).deepCopy()).<ObjectNode>readValue(body));
            case "DELETE" -> delete(path, body);
            default -> failure(405, path);
        };
    }

    private Answer delete(String path, byte[] body) throws IOException {
        JsonNode meant =
                body.length == 0 ? JSON.createObjectNode() : JSON.readTree(body).path("preconditions");
        ObjectNode there = objects.get(path);
        for (String field : List.of("uid", "resourceVersion")) {
            if (there != null
                    && meant.has(field)
                    && !meant.get(field).equals(there.path("metadata").path(field))) {
                return failure(409, path);
            }
        }
        writes.add("DELETE " + path);
        return objects.remove(path) == null ? failure(404, path) : new Answer(200, JSON.createObjectNode());
    }

    private static Answer metadata(Answer list) {
        for (JsonNode item : list.body().path("items")) {
            ((ObjectNode) item)
                    .retain("metadata")
                    .put("kind", "PartialObjectMetadata")
                    .put("apiVersion", "meta.k8s.io/v1");
        }
        if (list.body().path("items").isEmpty()) {
            // As the API server says it of metadata, and of nothing else.
            ((ObjectNode) list.body()).putNull("items");
        }
        return list;
    }

    private Answer listOrNothing(String path, String query) {
        String[] parts = path.split("/");
        // /api/v1/… has three parts before the resource, /apis/group/version/… four; then ns/<name>/, the plural, a
        // name.
        int first = parts[1].equals("api") ? 3 : 4;
        boolean namespaced = parts.length > first + 1 && parts[first].equals("namespaces");
        int plural = namespaced ? first + 2 : first;
        if (parts.length != plural + 1) {
            return failure(404, path);
        }
        String root = String.join("/", List.of(parts).subList(0, first)) + "/";
        List<ObjectNode> all = new ArrayList<>();
        objects.forEach((at, object) -> {
            String rest = at.startsWith(root) ? at.substring(root.length()) : "";
            String in = rest.replaceFirst("^namespaces/[^/]+/", "");
            boolean here = namespaced ? at.startsWith(path + "/") : in.startsWith(parts[plural] + "/");
            if (!rest.isEmpty() && here && fits(object, query)) {
                all.add(object);
            }
        });
        return new Answer(200, page(all, query));
    }

    /** As many of them as are wanted at once; the next page is as it was when the first was read. */
    private ObjectNode page(List<ObjectNode> all, String query) {
        List<ObjectNode> left = Objects.requireNonNullElse(further.remove(parameter(query, "continue", "")), all);
        int size = Math.min(left.size(), Integer.parseInt(parameter(query, "limit", "" + left.size())));
        ObjectNode list = JSON.createObjectNode();
        ObjectNode metadata = list.put("kind", "List").put("apiVersion", "v1").putObject("metadata");
        metadata.put("resourceVersion", "" + version);
        if (size < left.size()) {
            String token = "page-" + ++pages;
            further.put(token, left.subList(size, left.size()));
            metadata.put("continue", token);
        }
        var items = list.putArray("items");
        left.subList(0, size).forEach(object -> items.add(object.deepCopy()));
        return list;
    }

    private static String parameter(String query, String name, String otherwise) {
        return Stream.of(query.split("&"))
                .filter(one -> one.startsWith(name + "="))
                .map(one -> one.substring(name.length() + 1))
                .findFirst()
                .orElse(otherwise);
    }

    private static boolean fits(ObjectNode object, String query) {
        for (String parameter : query.split("&")) {
            if (parameter.startsWith("fieldSelector=")) {
                String[] pair = URLDecoder.decode(parameter.substring(14), StandardCharsets.UTF_8)
                        .split("=", 2);
                if (!object.at("/" + pair[0].replace('.', '/')).asText().equals(pair[1])) {
                    return false;
                }
            }
            if (parameter.startsWith("labelSelector=")) {
                String selector = URLDecoder.decode(parameter.substring(14), StandardCharsets.UTF_8);
                for (String wanted : selector.split(",")) {
                    String[] pair = wanted.split("=", 2);
                    JsonNode label = object.path("metadata").path("labels").path(pair[0]);
                    // A name alone asks whether the label is there.
                    if (pair.length == 1 ? label.isMissingNode() : !pair[1].equals(label.asText())) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    private Answer create(String path, ObjectNode object) {
        ObjectNode metadata = object.withObject("/metadata");
        String name = metadata.path("name").asText(metadata.path("generateName").asText("object-") + version);
        String at = path + "/" + name;
        if (objects.containsKey(at)) {
            return failure(409, at);
        }
        metadata.put("name", name).put("resourceVersion", "" + ++version);
        metadata.put("uid", metadata.path("uid").asText(UUID.randomUUID().toString()));
        metadata.put("creationTimestamp", metadata.path("creationTimestamp").asText(Shop.NOW.toString()));
        metadata.put("generation", 1);
        ObjectNode stored = created.apply(object);
        objects.put(at, stored);
        writes.add("POST " + at);
        return new Answer(201, stored);
    }

    private Answer replace(String path, ObjectNode object) {
        boolean status = path.endsWith("/status");
        String at = status ? path.substring(0, path.length() - "/status".length()) : path;
        ObjectNode before = objects.get(at);
        if (before == null) {
            return failure(404, at);
        }
        String seen = object.path("metadata").path("resourceVersion").asText("");
        if (!seen.isEmpty()
                && !seen.equals(before.path("metadata").path("resourceVersion").asText())) {
            return failure(409, at);
        }
        ObjectNode next = status ? before.deepCopy() : object;
        JsonNode said = status ? object.get("status") : before.get("status");
        if (said == null) {
            next.remove("status");
        } else {
            next.set("status", said);
        }
        next.withObject("/metadata").put("resourceVersion", "" + ++version);
        objects.put(at, next);
        writes.add("PUT " + path);
        return new Answer(200, next);
    }

    private static Answer failure(int code, String what) {
        ObjectNode status = JSON.createObjectNode();
        status.put("kind", "Status").put("apiVersion", "v1").put("status", "Failure");
        status.put("code", code).put("message", what + ": " + code);
        return new Answer(code, status);
    }
}
