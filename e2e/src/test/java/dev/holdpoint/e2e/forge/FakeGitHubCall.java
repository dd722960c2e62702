package dev.holdpoint.e2e.forge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Request;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One authenticated request to the fake GitHub.
 *
 * @param parameters the values in the path
 */
record FakeGitHubCall(Request request, Account account, List<String> parameters, int largestPage) {
    static final String REPO = "/repos/{owner}/{repo}";

    /**
     * An operation of GitHub's description.
     *
     * @param permission such as {@code contents:read}; {@link #JWT} for an operation that takes an App's JSON Web Token
     */
    record Route(String method, String template, String permission, Function<FakeGitHubCall, Response> handler) {
        static final String JWT = "jwt";

        /** The values in the path, if the request is for this operation. */
        Optional<List<String>> match(Request request) {
            if (!method.equals(request.method())) {
                return Optional.empty();
            }
            Matcher path = Pattern.compile("/api/v3" + template.replaceAll("\\{\\w+}", "([^/]+)"))
                    .matcher(request.path());
            return path.matches()
                    ? Optional.of(IntStream.rangeClosed(1, path.groupCount())
                            .mapToObj(group -> URLDecoder.decode(path.group(group), StandardCharsets.UTF_8))
                            .toList())
                    : Optional.empty();
        }
    }

    String repository() {
        return parameters.get(0) + "/" + parameters.get(1);
    }

    /** The first value in the path after the repository's owner and name. */
    String subject() {
        return parameters.get(2);
    }

    long id() {
        return Long.parseLong(subject());
    }

    JsonNode body() {
        return request.json();
    }

    String query(String name, String otherwise) {
        return request.query().getOrDefault(name, otherwise);
    }

    static Response error(int status, String message) {
        return Response.json(status, Map.of("message", message));
    }

    static Response notFound() {
        return error(404, "Not Found");
    }

    static Response invalid(String message) {
        return Response.json(
                422,
                Map.of(
                        "message",
                        "Validation Failed",
                        "errors",
                        List.of(Map.of("code", "custom", "message", message))));
    }

    <T> Response page(List<T> rows, Function<T, ?> json) {
        int page = Integer.parseInt(query("page", "1"));
        return page(rows, (page - 1) * pageSize(), json, "page", String.valueOf(page + 1));
    }

    /** A list whose pages have cursors instead of numbers. */
    <T> Response pageAfter(List<T> rows, Function<T, ?> json) {
        int from = Integer.parseInt(query("after", "row0").substring("row".length()));
        return page(rows, from, json, "after", "row" + (from + pageSize()));
    }

    private int pageSize() {
        return Math.min(largestPage, Integer.parseInt(query("per_page", "30")));
    }

    /** GitHub's links name a repository by its id. The fake serves no such path, so only a link's query is of use. */
    private <T> Response page(List<T> rows, int from, Function<T, ?> json, String name, String next) {
        Response response = Response.json(
                200, rows.stream().skip(from).limit(pageSize()).map(json).toList());
        String query =
                Optional.ofNullable(request.uri().getRawQuery()).orElse("").replaceAll("(^|&)" + name + "=[^&]*", "");
        String link = "<https://" + request.header("Host").orElseThrow() + "/api/v3/repositories/1/rows?" + query
                + (query.isEmpty() ? "" : "&") + name + "=";
        return from + pageSize() >= rows.size() ? response : response.with("Link", link + next + ">; rel=\"next\"");
    }
}
