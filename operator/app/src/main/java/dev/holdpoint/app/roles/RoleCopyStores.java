package dev.holdpoint.app.roles;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.app.credentials.CredentialEntry;
import dev.holdpoint.app.credentials.RoleCredentials;
import dev.holdpoint.app.credentials.RoleFiles;
import dev.holdpoint.attestor.copies.CopyDependencies;
import dev.holdpoint.aws.backend.S3BackendStore;
import dev.holdpoint.aws.copies.BucketLogin;
import dev.holdpoint.aws.copies.S3CopyStore;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.kubernetes.storage.KubeStateVersions;
import dev.holdpoint.kubernetes.storage.KubeStoredStates;
import dev.holdpoint.ports.backend.BackendStore;
import dev.holdpoint.ports.backend.BackendStores;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.copies.CopyArchive;
import dev.holdpoint.ports.copies.CopyStore;
import dev.holdpoint.ports.copies.CopyStores;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.state.Cipher;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The attestor's clients for buckets. That of a repository's copies is built on first use, and again when settings or key change. */
final class RoleCopyStores implements CopyStores, BackendStores {
    private final RoleCredentials credentials;
    private final Map<String, String> environment;
    private final Map<String, Opened> stores = new HashMap<>();

    private final Map<List<?>, BucketLogin> sessions = new HashMap<>();
    private BucketLogin role;

    private record Opened(String settings, Optional<CredentialEntry.BucketKey> key, CopyStore store) {}

    RoleCopyStores(RoleCredentials credentials, Map<String, String> environment) {
        this.credentials = credentials;
        this.environment = environment;
    }

    static CopyDependencies dependencies(
            KubernetesClient client, RoleFiles files, Path states, RoleCredentials credentials, SshSigner signer) {
        String statesKey = Installation.of(System.getenv()).statesKey();
        return new CopyDependencies(
                new RoleCopyStores(credentials, System.getenv()),
                new KubeStoredStates(client),
                // Listing and marking versions reads only their metadata.
                new KubeStateVersions(client, Cipher.NONE),
                new CopyArchive.Keys(files.cipher(states, statesKey), signer));
    }

    /** A replaced client is not closed: another thread may be using it, and it has no connection pool of its own. */
    @Override
    public synchronized CopyStore of(ChangeRepository repository) {
        CredentialEntry entry = credentials.entry(repository);
        Optional<CredentialEntry.BucketKey> key = entry.copiesKey();
        String settings = repository.getMetadata().getUid() + " " + repository.getSpec().version;
        Opened known = stores.get(repository.getMetadata().getName());
        if (known == null || !known.settings().equals(settings) || !known.key().equals(key)) {
            known = new Opened(settings, key, new S3CopyStore(repository.getSpec().stateCopies, login(entry, key)));
            stores.put(repository.getMetadata().getName(), known);
        }
        return known.store();
    }

    @Override
    public BackendStore open(ChangeRepository repository, S3Backend backend) {
        CredentialEntry entry = credentials.entry(repository);
        return new S3BackendStore(backend, login(entry, backend));
    }

    /** The session of a backend's role is kept, because the attestor opens each backend every minute. */
    private synchronized BucketLogin login(CredentialEntry entry, S3Backend backend) {
        Optional<CredentialEntry.BucketKey> key = entry.copiesKey();
        BucketLogin own = login(entry, key);
        return backend.role()
                .map(arn -> sessions.computeIfAbsent(
                        List.of(key, arn, backend.region(), backend.fips(), backend.stsEndpoint(), backend.caBundle()),
                        any -> own.assuming(arn, Optional.empty(), backend)))
                .orElse(own);
    }

    /** A role's login is shared, because it keeps its session until that expires. */
    private synchronized BucketLogin login(CredentialEntry entry, Optional<CredentialEntry.BucketKey> key) {
        if (key.isPresent()) {
            return BucketLogin.keys(key.get().id(), key.get().secret());
        }
        if (role == null) {
            role = BucketLogin.fromEnvironment(environment, entry.noCopiesKey());
        }
        return role;
    }
}
