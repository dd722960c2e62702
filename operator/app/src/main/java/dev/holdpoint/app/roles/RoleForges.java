package dev.holdpoint.app.roles;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.app.credentials.RoleCredentials;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.gitea.GiteaForge;
import dev.holdpoint.forge.github.GitHubForge;
import dev.holdpoint.forge.gitlab.GitLabForge;
import dev.holdpoint.git.Trust;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forges;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** The forge adapters of one role, one for each set of repository settings. Each asks for its token before every request. */
public final class RoleForges implements Forges {
    private final RoleCredentials credentials;
    private final Clock clock = Clock.systemUTC();
    private final Map<Key, Forge> forges = new ConcurrentHashMap<>();

    /** @param account an adapter remembers which account it is, so another account needs another adapter */
    private record Key(String url, ForgeType type, ForgeAddress address, Optional<String> caBundle, String account) {
        Optional<SSLContext> trust() {
            return caBundle.map(Trust::context);
        }
    }

    public RoleForges(RoleCredentials credentials) {
        this.credentials = credentials;
    }

    @Override
    public Forge of(ChangeRepository repository) {
        Supplier<String> token = () -> credentials.forgeToken(repository);
        return forges.computeIfAbsent(key(repository), key -> switch (key.type()) {
            case Gitea, Forgejo -> new GiteaForge(key.address(), token, key.trust(), clock);
            case GitHub -> new GitHubForge(key.address(), () -> credentials.gitHub(repository), key.trust(), clock);
            case GitLab -> new GitLabForge(key.address(), token, key.trust(), clock);
        });
    }

    boolean isRateLimitLow() {
        return forges.values().stream().anyMatch(Forge::isRateLimitLow);
    }

    private Key key(ChangeRepository repository) {
        RepositorySpec spec = repository.getSpec();
        return new Key(
                spec.url,
                spec.forge.type,
                ForgeAddress.of(repository),
                Optional.ofNullable(spec.caBundle),
                credentials.forgeAccount(repository));
    }
}
