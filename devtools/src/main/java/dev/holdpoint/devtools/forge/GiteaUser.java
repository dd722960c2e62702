package dev.holdpoint.devtools.forge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;

/** One account that calls Gitea's API, as a person's clicks would. It shares no code with Holdpoint's own adapter. */
public final class GiteaUser {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http;
    private final String url;
    private final String name;
    private final String authorization;

    public GiteaUser(HttpClient http, String url, String name, String authorization) {
        this.http = http;
        this.url = url;
        this.name = name;
        this.authorization = authorization;
    }

    public String name() {
        return name;
    }

    /** The numeric id by which a roster names the account. */
    public long id() {
        return get("/user").path("id").asLong();
    }

    /**
     * Submits a review and returns its id.
     *
     * @param pull the API path of the pull request
     * @param event APPROVED, REQUEST_CHANGES or COMMENT
     */
    public long review(String pull, String event, String commit, String text) {
        return post(pull + "/reviews", Map.of("event", event, "commit_id", commit, "body", text))
                .path("id")
                .asLong();
    }

    public JsonNode get(String path) {
        return send("GET", path, null);
    }

    public JsonNode post(String path, Map<String, ?> body) {
        return send("POST", path, body);
    }

    /** @throws IllegalStateException unless the status is 2xx */
    public JsonNode send(String method, String path, Map<String, ?> body) {
        HttpResponse<String> response = attempt(method, path, body);
        if (response.statusCode() / 100 != 2) {
            throw new IllegalStateException(
                    name + ": " + method + " " + path + " gave " + response.statusCode() + ": " + response.body());
        }
        try {
            return JSON.readTree(response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param body null for none */
    public HttpResponse<String> attempt(String method, String path, Map<String, ?> body) {
        return exchange(HttpRequest.newBuilder(URI.create(url + "/api/v1" + path))
                .header("Authorization", authorization)
                .header("Content-Type", "application/json")
                .method(
                        method,
                        body == null
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(
                                        JSON.valueToTree(body).toString())));
    }

    /** A web page as a visitor gets it who is not logged in. */
    public HttpResponse<String> pageWithoutLogin(String page) {
        return exchange(HttpRequest.newBuilder(URI.create(page)));
    }

    boolean isAnswered() {
        try {
            return attempt("GET", "/version", null).statusCode() == 200;
        } catch (UncheckedIOException e) {
            return false;
        }
    }

    private HttpResponse<String> exchange(HttpRequest.Builder request) {
        try {
            return http.send(request.timeout(Duration.ofMinutes(2)).build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
