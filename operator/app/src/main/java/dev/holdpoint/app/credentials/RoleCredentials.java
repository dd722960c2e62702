package dev.holdpoint.app.credentials;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ModuleDownloads;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.github.GitHubApp;
import dev.holdpoint.forge.github.GitHubCredential;
import dev.holdpoint.git.Trust;
import dev.holdpoint.ports.ModuleLogin;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.GitLogin;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A role's credentials for each repository, as its Git Secret has them at the moment of the call. An entry is found by the
 * repository's exact URL, because a spec is read before its signatures can be checked and must not redirect a credential.
 */
public final class RoleCredentials implements GitLogins {
    private static final Logger LOG = LoggerFactory.getLogger(RoleCredentials.class);

    private final String secret;
    private final MountedSecret mounted;
    private final SecretDecryption decryption;
    private final boolean needsReader;

    /** An App caches its tokens, so it is kept until its settings change. */
    private final Map<Server, KnownApp> apps = new ConcurrentHashMap<>();

    private record Server(String url, Optional<String> caBundle) {}

    private record KnownApp(CredentialEntry.App settings, GitHubApp app) {}

    private RoleCredentials(String secret, Path folder, SecretDecryption decryption, boolean needsReader) {
        this.secret = secret;
        this.mounted = new MountedSecret(folder);
        this.decryption = decryption;
        this.needsReader = needsReader;
    }

    /** An entry without a login for apply runs is refused, so that nobody approves a plan that cannot be applied. */
    public static RoleCredentials ofOperator(Path folder, SecretDecryption decryption) {
        return new RoleCredentials("operator-git", folder, decryption, true);
    }

    public static RoleCredentials ofAttestor(Path folder, SecretDecryption decryption) {
        return new RoleCredentials("attestor-git", folder, decryption, false);
    }

    /**
     * Logs each entry that cannot be used.
     *
     * @throws Stalled if no entry can be used
     */
    public void checkAtStart() {
        List<CredentialEntry> entries = entries();
        if (entries.isEmpty()) {
            throw new Stalled(
                    "the Secret " + secret
                            + " has no key url or NAME.url; add a repository's credentials (docs/install/install-by-hand.md, step 4)");
        }
        List<Stalled> broken = new ArrayList<>();
        for (CredentialEntry entry : entries) {
            try {
                check(entry);
            } catch (Stalled e) {
                LOG.warn("credentials={} stalled={}", entry.urlKey(), e.getMessage());
                broken.add(e);
            }
        }
        if (broken.size() == entries.size()) {
            throw broken.getFirst();
        }
    }

    @Override
    public void check(ChangeRepository repository) {
        check(entry(repository));
    }

    private void check(CredentialEntry entry) {
        if (entry.app().isEmpty()) {
            entry.login();
        }
        if (needsReader) {
            entry.reader();
        }
    }

    @Override
    public GitLogin login(ChangeRepository repository) {
        CredentialEntry entry = entry(repository);
        return app(entry, repository)
                .map(app -> new GitLogin(entry.url(), GitHubApp.GIT_USER, app.token()))
                .orElseGet(entry::login);
    }

    /** The credentials for private modules that a stack names. */
    public List<ModuleLogin> modules(ModuleDownloads settings) {
        return downloads(Objects.requireNonNullElse(settings.credentials, List.of()));
    }

    /** The credentials for modules, registries and mirrors that have these names. */
    public List<ModuleLogin> downloads(List<String> names) {
        return names.stream()
                .map(name -> CredentialEntry.forDownloads(secret, mounted.read(), decryption, name))
                .toList();
    }

    /** The read-only login for an apply run. */
    public GitLogin reader(ChangeRepository repository) {
        return reader(entry(repository), repository);
    }

    private GitLogin reader(CredentialEntry entry, ChangeRepository repository) {
        return entry.reader()
                .orElseGet(() -> new GitLogin(
                        entry.url(),
                        GitHubApp.GIT_USER,
                        app(entry, repository).orElseThrow().readToken()));
    }

    /** The role's token for a forge that is not GitHub. */
    public String forgeToken(ChangeRepository repository) {
        CredentialEntry entry = forgeEntry(repository);
        if (entry.app().isPresent()) {
            throw new Stalled("the Secret " + secret + " has a GitHub App for " + entry.shownUrl()
                    + ", but spec.forge.type of ChangeRepository " + name(repository)
                    + " is not GitHub; correct the one that is wrong");
        }
        return entry.forgeToken();
    }

    /** The user name or App that the role has on the forge. Throws if its token is missing. */
    public String forgeAccount(ChangeRepository repository) {
        CredentialEntry entry = forgeEntry(repository);
        return entry.app().map(CredentialEntry.App::toString).orElseGet(() -> {
            entry.forgeToken();
            return entry.login().user();
        });
    }

    public GitHubCredential gitHub(ChangeRepository repository) {
        CredentialEntry entry = forgeEntry(repository);
        return app(entry, repository)
                .map(GitHubCredential.class::cast)
                .orElseGet(() -> new GitHubCredential.Token(entry.forgeToken()));
    }

    /** What the reader's account calls the forge's API with; empty for an SSH key and for an App's read-only token. */
    public Optional<String> readerToken(ChangeRepository repository) {
        CredentialEntry entry = forgeEntry(repository);
        return entry.reader().filter(login -> !entry.isSsh()).map(GitLogin::secret);
    }

    /** Empty if the repository has no entry, or its entry has no such key. */
    public Optional<String> webhookSecret(ChangeRepository repository) {
        return find(entries(), repository).flatMap(CredentialEntry::webhookSecret);
    }

    private CredentialEntry forgeEntry(ChangeRepository repository) {
        CredentialEntry entry = entry(repository);
        entry.checkForge(ForgeAddress.of(repository).root());
        return entry;
    }

    public CredentialEntry entry(ChangeRepository repository) {
        List<CredentialEntry> entries = entries();
        return find(entries, repository)
                .orElseThrow(() -> new Stalled("ChangeRepository " + name(repository)
                        + " names another URL than the credentials in the Secret " + secret + " ("
                        + entries.stream().map(CredentialEntry::shownUrl).collect(Collectors.joining(", "))
                        + "). Add the key " + name(repository) + ".url with exactly its spec.url, and "
                        + name(repository) + ".username and so on (docs/install/forges.md#credentials)"));
    }

    private Optional<CredentialEntry> find(List<CredentialEntry> entries, ChangeRepository repository) {
        List<CredentialEntry> found = entries.stream()
                .filter(entry -> entry.url().equals(repository.getSpec().url))
                .toList();
        if (found.size() > 1) {
            throw new Stalled("the keys "
                    + found.stream().map(CredentialEntry::urlKey).collect(Collectors.joining(" and "))
                    + " in the Secret " + secret + " name the same URL; keep only one of them");
        }
        return found.stream().findFirst();
    }

    private List<CredentialEntry> entries() {
        return CredentialEntry.all(secret, mounted.read(), decryption);
    }

    private Optional<GitHubApp> app(CredentialEntry entry, ChangeRepository repository) {
        Server server = new Server(entry.url(), Optional.ofNullable(repository.getSpec().caBundle));
        return entry.app()
                .map(settings -> apps.compute(
                        server,
                        (same, known) -> known != null && known.settings().equals(settings)
                                ? known
                                : new KnownApp(settings, newApp(settings, server, name(repository)))))
                .map(KnownApp::app);
    }

    /** The App signs in at the host of the stored URL. Git needs its token before {@code spec.forge} can be verified. */
    private static GitHubApp newApp(CredentialEntry.App settings, Server server, String name) {
        return new GitHubApp(
                ForgeAddress.ofGitUrl(name, server.url()),
                settings.id(),
                settings.installation(),
                settings.privateKey(),
                server.caBundle().map(Trust::context),
                Clock.systemUTC());
    }

    private static String name(ChangeRepository repository) {
        return repository.getMetadata().getName();
    }
}
