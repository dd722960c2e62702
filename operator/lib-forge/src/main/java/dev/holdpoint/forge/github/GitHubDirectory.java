package dev.holdpoint.forge.github;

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

/** Accounts and repositories on GitHub. */
public final class GitHubDirectory implements DirectoryApi {
    @Override
    public RestClient client(ForgeAddress address, String token, Optional<SSLContext> trust, String remedy) {
        return GitHubApi.client(address, () -> token, trust, remedy, Clock.systemUTC());
    }

    @Override
    public String repositoryPath(ForgeAddress address) {
        return "/repos/" + address.path();
    }

    @Override
    public boolean isReadOnly(JsonNode repository) {
        return !repository.at("/permissions/push").asBoolean(true);
    }

    @Override
    public String lookupPath(String login) {
        return "/users/" + RestClient.encode(login);
    }

    @Override
    public Optional<JsonNode> account(JsonNode answer, Function<String, Optional<JsonNode>> get) {
        return Optional.of(answer).filter(it -> !it.path("type").asText().equals("Organization"));
    }

    @Override
    public String login(JsonNode account) {
        return JsonFields.text(account, "/login");
    }

    @Override
    public String fullName(JsonNode account) {
        return account.path("name").asText("");
    }

    @Override
    public Optional<String> privateEmail(long id, String login, String host) {
        return Optional.of(id + "+" + login + "@users.noreply." + host);
    }

    @Override
    public List<String> keyPaths(long id, String login) {
        return List.of(lookupPath(login) + "/ssh_signing_keys?per_page=100", lookupPath(login) + "/keys?per_page=100");
    }
}
