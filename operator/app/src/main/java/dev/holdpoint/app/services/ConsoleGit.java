package dev.holdpoint.app.services;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.app.credentials.CredentialEntry;
import dev.holdpoint.app.credentials.MountedSecret;
import dev.holdpoint.app.credentials.SecretDecryption;
import dev.holdpoint.console.data.GitMirrors;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.git.GitRemote;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.RefScope;
import dev.holdpoint.git.ledger.GitLedgerReader;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.CommitStyle;
import dev.holdpoint.ports.git.GitLogin;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Opens repositories for the console, with the read-only credential that its Secret has for exactly that URL. */
final class ConsoleGit implements Function<ChangeRepository, GitMirrors.Access>, AutoCloseable {
    private static final String SECRET = "console-git";
    private static final RefScope SCOPE = new RefScope(List.of(RefNames.LEDGER), List.of(RefNames.OWN_BRANCHES));

    private final Optional<MountedSecret> secret;
    private final Path folder;
    private final Sha256 rosterPin;
    private final Map<String, GitMirrors.Access> opened = new ConcurrentHashMap<>();

    /** @param folder for Git objects */
    ConsoleGit(Optional<MountedSecret> secret, Path folder, Sha256 rosterPin) {
        this.secret = secret;
        this.folder = folder;
        this.rosterPin = rosterPin;
    }

    @Override
    public GitMirrors.Access apply(ChangeRepository repository) {
        RepositorySpec spec = repository.getSpec();
        credential(spec.url);
        String identity = spec.url + "\n" + spec.caBundle + "\n" + spec.hostKey;
        return opened.computeIfAbsent(
                Sha256.of(identity.getBytes(StandardCharsets.UTF_8)).hex(), key -> {
                    GitRemote remote = new GitRemote(
                            spec.url,
                            Optional.ofNullable(spec.caBundle),
                            Optional.ofNullable(spec.hostKey),
                            Optional.empty(),
                            GitRemote.Limits.USUAL);
                    var git = new JGitRepository(
                            folder.resolve(key), remote, SCOPE, CommitStyle.DEFAULT, () -> credential(spec.url));
                    return new GitMirrors.Access(git, new GitLedgerReader(git, rosterPin));
                });
    }

    /** A GitHub App's key is never used, because it could also get a token that writes. */
    private GitRemote.Credential credential(String url) {
        Map<String, byte[]> keys = secret.map(MountedSecret::read).orElse(Map.of());
        GitLogin login = CredentialEntry.all(SECRET, keys, SecretDecryption.none()).stream()
                .filter(entry -> entry.url().equals(url))
                .findFirst()
                .orElseThrow(() -> new Stalled("the console has no Git credential for this repository, so it cannot"
                        + " show reviews or the ledger. Put url, username and password of a read-only account into the"
                        + " Secret " + SECRET + " in holdpoint-console (docs/operate/console.md#git-credential)."))
                .login();
        return new GitRemote.Credential(login.user(), login.secret());
    }

    @Override
    public void close() {
        opened.values().forEach(it -> ((JGitRepository) it.repository()).close());
    }
}
