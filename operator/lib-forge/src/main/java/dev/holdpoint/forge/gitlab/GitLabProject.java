package dev.holdpoint.forge.gitlab;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** One account's access to a GitLab project: the client, the API paths, and the accounts that it has looked up. */
final class GitLabProject {
    private final ForgeAddress address;
    private final Supplier<String> token;
    private final RestClient api;
    private final Map<Long, Boolean> bots = new ConcurrentHashMap<>();
    private volatile Optional<Self> self = Optional.empty();

    /** A new project access token belongs to a new account, so the id is valid for one token. */
    private static final class Self {
        private final String token;
        private final long id;

        private Self(String token, long id) {
            this.token = token;
            this.id = id;
        }
    }

    GitLabProject(ForgeAddress address, Supplier<String> token, Optional<SSLContext> trust, Clock clock) {
        this.address = address;
        this.token = token;
        this.api = new RestClient(
                address.root() + "/api/v4",
                new RestClient.Credentials("Authorization", "Bearer ", token),
                trust,
                "check that the role's token is valid, has the scopes in docs/install/forges.md#gitlab, and that its account has at least"
                        + " the Developer role in " + address.path(),
                clock);
    }

    ForgeAddress address() {
        return address;
    }

    RestClient api() {
        return api;
    }

    String path() {
        return "/projects/" + RestClient.encode(address.path());
    }

    String mergeRequest(long number) {
        return path() + "/merge_requests/" + number;
    }

    String branch(String name) {
        return path() + "/repository/branches/" + RestClient.encode(name);
    }

    /** The id of our own account. */
    long self() {
        String current = token.get();
        Self known = self.filter(it -> it.token.equals(current))
                .orElseGet(() ->
                        new Self(current, JsonFields.number(api.get("/user").body(), "/id")));
        self = Optional.of(known);
        return known.id;
    }

    /** False for a bot, a service account and a deleted account. */
    boolean isPerson(long account) {
        return bot(account).equals(Optional.of(false));
    }

    boolean isBot(long account) {
        return bot(account).orElse(false);
    }

    /** Empty for a deleted account. */
    Optional<String> username(long account) {
        return Optional.of(api.get("/users/" + account, 404))
                .filter(RestClient.Response::ok)
                .map(user -> JsonFields.text(user.body(), "/username"));
    }

    /** Empty for a deleted account. Remembered, because GitLab allows 300 lookups in ten minutes. */
    private Optional<Boolean> bot(long account) {
        if (!bots.containsKey(account)) {
            RestClient.Response user = api.get("/users/" + account, 404);
            if (!user.ok()) {
                return Optional.empty();
            }
            bots.put(account, GitLabJson.flag(user.body(), "/bot"));
        }
        return Optional.of(bots.get(account));
    }

    /** The system notes of a merge request, oldest first. Nobody can write, edit or delete one. */
    List<JsonNode> systemNotes(long number) {
        return api.all(notes(number) + "&activity_filter=only_activity").stream()
                .filter(note -> GitLabJson.flag(note, "/system"))
                .toList();
    }

    /** The comments on a merge request, oldest first. */
    Stream<JsonNode> userNotes(long number) {
        return api.all(notes(number) + "&activity_filter=only_comments").stream()
                .filter(note -> !GitLabJson.flag(note, "/system"));
    }

    /** The list of a merge request's notes, oldest first, so that a new note moves no other to the next page. */
    String notes(long number) {
        return mergeRequest(number) + "/notes?order_by=created_at&sort=asc";
    }

    /** Whether a rule for protected branches or tags covers a name. A star matches any text, slashes included. */
    static boolean matches(String rule, String name) {
        return name.matches(
                Arrays.stream(rule.split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }
}
