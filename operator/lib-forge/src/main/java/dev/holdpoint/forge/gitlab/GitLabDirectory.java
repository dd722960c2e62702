package dev.holdpoint.forge.gitlab;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.DirectoryApi;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/** Accounts and repositories on GitLab. */
public final class GitLabDirectory implements DirectoryApi {
    private static final int DEVELOPER = 30;

    @Override
    public RestClient client(ForgeAddress address, String token, Optional<SSLContext> trust, String remedy) {
        return new RestClient(
                address.root() + "/api/v4",
                new RestClient.Credentials("Authorization", "Bearer ", () -> token),
                trust,
                remedy,
                Clock.systemUTC());
    }

    @Override
    public String repositoryPath(ForgeAddress address) {
        return "/projects/" + RestClient.encode(address.path());
    }

    @Override
    public boolean isReadOnly(JsonNode repository) {
        int level = Math.max(
                repository.at("/permissions/project_access/access_level").asInt(),
                repository.at("/permissions/group_access/access_level").asInt());
        // Access through a shared group is not listed.
        return level > 0 && level < DEVELOPER;
    }

    @Override
    public String lookupPath(String login) {
        return "/users?username=" + RestClient.encode(login);
    }

    @Override
    public Optional<JsonNode> account(JsonNode answer, Function<String, Optional<JsonNode>> get) {
        return answer.valueStream().findFirst().flatMap(row -> get.apply("/users/" + JsonFields.number(row, "/id")));
    }

    @Override
    public String login(JsonNode account) {
        return JsonFields.text(account, "/username");
    }

    @Override
    public String fullName(JsonNode account) {
        return account.path("name").asText("");
    }

    @Override
    public Optional<String> privateEmail(long id, String login, String host) {
        return Optional.of(id + "-" + login + "@users.noreply." + host);
    }

    @Override
    public List<String> keyPaths(long id, String login) {
        return List.of("/users/" + id + "/keys?per_page=100");
    }
}
