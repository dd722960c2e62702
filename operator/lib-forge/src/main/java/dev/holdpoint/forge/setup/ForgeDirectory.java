package dev.holdpoint.forge.setup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.forge.DirectoryApi;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.gitea.GiteaDirectory;
import dev.holdpoint.forge.github.GitHubDirectory;
import dev.holdpoint.forge.gitlab.GitLabDirectory;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Looks up accounts and the repository on a forge, for a person who sets up Holdpoint. It only reads. */
public final class ForgeDirectory {
    private static final int[] HANDLED = {301, 302, 303, 307, 308, 401, 403, 404};

    private final DirectoryApi dialect;
    private final ForgeAddress address;
    private final RestClient api;

    /**
     * One account.
     *
     * @param fullName empty if the forge shows none
     * @param administrator of the whole forge; only an account's own token shows that reliably
     */
    public record Profile(
            long id, String login, String fullName, List<String> emails, boolean bot, boolean administrator) {}

    /** @param readOnly whether the forge says that this token's account cannot push */
    public record Project(String defaultBranch, boolean readOnly) {}

    /** @param trust empty for the Java platform's certificate authorities */
    public ForgeDirectory(ForgeType type, ForgeAddress address, String token, Optional<SSLContext> trust) {
        this.dialect = switch (type) {
            case Gitea, Forgejo -> new GiteaDirectory();
            case GitHub -> new GitHubDirectory();
            case GitLab -> new GitLabDirectory();
        };
        this.address = address;
        this.api = dialect.client(address, token, trust, "check the token and the forge's type");
    }

    /** The forge as the roster names it. */
    public String forge() {
        return address.forge();
    }

    /** The token's own account; empty if its scopes do not allow that question. */
    public Optional<Profile> self() {
        RestClient.Response user = get("/user");
        return user.status() == 403 || user.status() == 404
                ? Optional.empty()
                : Optional.of(profile(found(user).orElseThrow()));
    }

    /** Empty if the repository does not exist, or the token cannot see it. */
    public Optional<Project> project() {
        return found(get(dialect.repositoryPath(address)))
                .map(repository ->
                        new Project(repository.path("default_branch").asText(""), dialect.isReadOnly(repository)));
    }

    /** False if the forge refuses the token for {@link #user}, as GitLab does with one that is only for Git. */
    public boolean mayLookUp(String login) {
        int status = get(dialect.lookupPath(login)).status();
        return status != 401 && status != 403;
    }

    /** Empty if no user has this login. */
    public Optional<Profile> user(String login) {
        return found(get(dialect.lookupPath(login)))
                .flatMap(answer -> dialect.account(answer, path -> found(get(path))))
                .map(this::profile);
    }

    /** The account's public SSH keys as OpenSSH lines, from the first page of each list. */
    public List<String> keys(Profile user) {
        return dialect.keyPaths(user.id(), user.login()).stream()
                .flatMap(path -> found(get(path)).stream())
                .flatMap(JsonNode::valueStream)
                .filter(key -> !isExpired(key))
                .map(key -> key.path("key").asText().strip())
                .distinct()
                .toList();
    }

    /** Only GitLab's keys expire. */
    private static boolean isExpired(JsonNode key) {
        return key.hasNonNull("expires_at")
                && JsonFields.time(key, "/expires_at").isBefore(Instant.now());
    }

    private Profile profile(JsonNode user) {
        long id = JsonFields.number(user, "/id");
        String login = dialect.login(user);
        String host = URI.create(address.root()).getHost();
        String hidden = dialect.privateEmail(id, login, host).orElse("");
        List<String> emails = Stream.of(
                        user.path("email").asText(""), user.path("public_email").asText(""), hidden)
                .filter(email -> !email.isBlank())
                .map(email -> email.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
        return new Profile(
                id,
                login,
                dialect.fullName(user),
                emails,
                user.path("bot").asBoolean() || user.path("type").asText().equals("Bot"),
                // GitHub's staff have site_admin too.
                user.path("is_admin").asBoolean()
                        || (user.path("site_admin").asBoolean() && !host.equals("github.com")));
    }

    private Optional<JsonNode> found(RestClient.Response response) {
        if (response.ok()) {
            return Optional.of(response.body());
        }
        if (response.status() == 404) {
            return Optional.empty();
        }
        String said = response.message().isEmpty() ? "" : " (" + response.message() + ")";
        throw new Stalled(address.root()
                + switch (response.status()) {
                    case 401 -> " does not accept the token" + said + "; check that it is complete and has not expired";
                    case 403 -> " refuses the token" + said + "; give it the scopes that docs/install/forges.md lists";
                    default -> " redirects the request; give the current URL of the repository, and current logins";
                });
    }

    private RestClient.Response get(String path) {
        try {
            return api.get(path, HANDLED);
        } catch (Stalled | Unavailable e) {
            // The client words these two for the roles in the cluster.
            throw e.getCause() instanceof IOException || e.getCause() instanceof TimeoutException
                    ? ForgeProbe.unreachable(address.root(), e.getCause())
                    : e;
        }
    }
}
