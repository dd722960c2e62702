package dev.holdpoint.e2e.forge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Request;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Validates requests and responses against one of GitHub's OpenAPI descriptions. A mismatch throws IllegalArgumentException. */
final class GitHubDescription {
    private static final String BODY = "/content/application~1json/schema";

    /** Errors that GitHub documents for the whole API, and not for each operation. */
    private static final Set<Integer> COMMON_ERRORS = Set.of(401, 403, 404, 422, 429);

    private static final Map<String, GitHubDescription> LOADED = new ConcurrentHashMap<>();

    private final JsonNode description;
    private final Map<JsonNode, OpenApiSchema> schemas = new ConcurrentHashMap<>();

    private GitHubDescription(String file) {
        description = GitHubDescriptionFiles.read(file);
    }

    /** @param file one of {@link GitHubDescriptionFiles} */
    static GitHubDescription of(String file) {
        return LOADED.computeIfAbsent(file, GitHubDescription::new);
    }

    /** @param template the description's path, such as {@code /users/{username}} */
    void validate(String template, Request request) {
        JsonNode operation = operation(request.method(), template);
        request.query().forEach((name, value) -> {
            JsonNode parameter = operation
                    .path("parameters")
                    .valueStream()
                    .map(this::resolve)
                    .filter(it -> it.path("in").asText().equals("query")
                            && it.path("name").asText().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(template + " has no query parameter " + name));
            schema(parameter.path("schema"))
                    .validate(
                            parameter.at("/schema/type").asText().equals("integer")
                                    ? JsonNodeFactory.instance.numberNode(Long.parseLong(value))
                                    : JsonNodeFactory.instance.textNode(value));
        });
        JsonNode body = operation.path("requestBody");
        if (request.body().length > 0 && body.isMissingNode()) {
            throw new IllegalArgumentException(template + " takes no body");
        }
        if (request.body().length > 0 || body.path("required").asBoolean()) {
            schema(body.at(BODY)).validate(request.json());
        }
    }

    /** The response with placeholders for the required fields that it lacks. */
    JsonNode response(String method, String template, int status, JsonNode body) {
        JsonNode declared =
                resolve(operation(method, template).at("/responses/" + status)).at(BODY);
        if (!declared.isMissingNode()) {
            return schema(declared).complete(body);
        }
        if (!COMMON_ERRORS.contains(status)) {
            throw new IllegalArgumentException(method + " " + template + " has no response " + status);
        }
        return schema(description.at("/components/schemas/" + (status == 422 ? "validation-error" : "basic-error")))
                .complete(body);
    }

    private JsonNode operation(String method, String template) {
        JsonNode operation = description.path("paths").path(template).path(method.toLowerCase(Locale.ROOT));
        if (operation.isMissingNode()) {
            throw new IllegalArgumentException("GitHub has no operation " + method + " " + template);
        }
        return operation;
    }

    private JsonNode resolve(JsonNode node) {
        return OpenApiSchema.resolve(description, node);
    }

    private OpenApiSchema schema(JsonNode node) {
        return schemas.computeIfAbsent(node, it -> new OpenApiSchema(description, it));
    }
}
