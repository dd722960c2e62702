package dev.holdpoint.app.roles;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.app.credentials.CredentialEntry;
import dev.holdpoint.app.credentials.RoleCredentials;
import dev.holdpoint.app.credentials.RoleFiles;
import dev.holdpoint.attestor.copies.CopyDependencies;
import dev.holdpoint.aws.copies.BucketLogin;
import dev.holdpoint.aws.copies.S3CopyStore;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.kubernetes.storage.KubeStateVersions;
import dev.holdpoint.kubernetes.storage.KubeStoredStates;
import dev.holdpoint.ports.copies.CopyArchive;
import dev.holdpoint.ports.copies.CopyStore;
import dev.holdpoint.ports.copies.CopyStores;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.state.Cipher;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The attestor's client for each repository's bucket. It is built on first use, and again when settings or key change. */
final class RoleCopyStores implements CopyStores {
    private final RoleCredentials credentials;
    private final Map<String, String> environment;
    private final Map<String, Opened> stores = new HashMap<>();

    private record Opened(String settings, Optional<CredentialEntry.BucketKey> key, CopyStore store) {}

    RoleCopyStores(RoleCredentials credentials, Map<String, String> environment) {
        this.credentials = credentials;
        this.environment = environment;
    }

    static CopyDependencies dependencies(
            KubernetesClient client, RoleFiles files, RoleCredentials credentials, SshSigner signer) {
        String statesKey = Installation.of(System.getenv()).statesKey();
        return new CopyDependencies(
                new RoleCopyStores(credentials, System.getenv()),
                new KubeStoredStates(client),
                // Listing and marking versions reads only their metadata.
                new KubeStateVersions(client, Cipher.NONE),
                new CopyArchive.Keys(files.cipher(RoleFiles.STATES, statesKey), signer));
    }

    /** A replaced client is not closed: another thread may be using it, and it has no connection pool of its own. */
    @Override
    public synchronized CopyStore of(ChangeRepository repository) {
        CredentialEntry entry = credentials.entry(repository);
        Optional<CredentialEntry.BucketKey> key = entry.copiesKey();
        String settings = repository.getMetadata().getUid() + " " + repository.getSpec().version;
        Opened known = stores.get(repository.getMetadata().getName());
        if (known == null || !known.settings().equals(settings) || !known.key().equals(key)) {
            BucketLogin login = key.map(it -> BucketLogin.keys(it.id(), it.secret()))
                    .orElseGet(() -> BucketLogin.fromEnvironment(environment, entry.noCopiesKey()));
            known = new Opened(settings, key, new S3CopyStore(repository.getSpec().stateCopies, login));
            stores.put(repository.getMetadata().getName(), known);
        }
        return known.store();
    }
}
