package dev.holdpoint.e2e.backend;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moto's STS with the emergency roles' trust policy, which moto ignores: the caller has used MFA, and calls the region of the role's
 * alarm. As on AWS, an MFA code works once.
 */
final class GuardedSts implements AutoCloseable {
    /** The access key of a session of Identity Center, whose permission set the roles trust. */
    static final String SSO_KEY = "ASIAIDENTITYCENTER00";

    final List<String> assumed = new CopyOnWriteArrayList<>();
    final Set<String> usedCodes = ConcurrentHashMap.newKeySet();
    private final Set<String> trustedKeys = ConcurrentHashMap.newKeySet();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final HttpServer server;
    private final URI moto;
    private final Map<String, String> regions;

    /** @param regions by the ARN of each role that exists */
    GuardedSts(URI moto, Map<String, String> regions) throws IOException {
        this.moto = moto;
        this.regions = regions;
        trustedKeys.add(SSO_KEY);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            Map<String, String> form = Stream.of(body.split("&"))
                    .map(it -> it.split("=", 2))
                    .collect(Collectors.toMap(it -> it[0], it -> URLDecoder.decode(it[1], UTF_8)));
            String authorization = exchange.getRequestHeaders().getFirst("Authorization");
            String[] scope = authorization.split("Credential=")[1].split("/");
            String action = form.get("Action");
            boolean allowed = switch (action) {
                case "AssumeRole" ->
                    trustedKeys.contains(scope[0]) && scope[2].equals(regions.get(form.get("RoleArn")));
                case "GetSessionToken" -> usedCodes.add(form.get("TokenCode"));
                default -> true;
            };
            if (!allowed) {
                send(
                        exchange,
                        403,
                        "<ErrorResponse><Error><Code>AccessDenied</Code><Message>not authorized to perform: sts:"
                                + action + "</Message></Error></ErrorResponse>");
                return;
            }
            String answer = http.send(
                            HttpRequest.newBuilder(moto)
                                    .header("Authorization", authorization)
                                    .header("Content-Type", "application/x-www-form-urlencoded")
                                    .POST(HttpRequest.BodyPublishers.ofString(body))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
            if (action.equals("GetSessionToken")) {
                trustedKeys.add(answer.split("</?AccessKeyId>")[1]);
            } else if (action.equals("AssumeRole")) {
                assumed.add(form.get("RoleArn"));
            }
            send(exchange, 200, answer);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
        http.close();
    }
}
