package dev.holdpoint.app.main;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.GiteaForge;
import dev.holdpoint.git.Trust;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Forges;
import dev.holdpoint.ports.Stalled;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The forge adapters of one role, one for each set of repository settings. */
final class RoleForges implements Forges {
    private final String url;
    private final Supplier<String> token;
    private final Map<Key, Forge> forges = new ConcurrentHashMap<>();

    private record Key(ForgeType type, ForgeAddress address, Optional<String> caBundle) {}

    /**
     * @param url the one repository that the role's credential is for
     * @param token read when a repository first names a forge
     */
    RoleForges(String url, Supplier<String> token) {
        this.url = url;
        this.token = token;
    }

    @Override
    public Forge of(ChangeRepository repository) {
        RepositorySpec spec = repository.getSpec();
        if (!spec.url.equals(url)) {
            throw new Stalled("the forge token of this role is for " + url + ", and the ChangeRepository "
                    + repository.getMetadata().getName() + " names another URL; correct the one that is wrong");
        }
        return forges.computeIfAbsent(
                new Key(spec.forge.type, ForgeAddress.of(repository), Optional.ofNullable(spec.caBundle)),
                key -> switch (key.type()) {
                    case Gitea, Forgejo ->
                        new GiteaForge(
                                key.address(), token.get(), key.caBundle().map(Trust::context), Clock.systemUTC());
                });
    }
}
