package dev.holdpoint.cli.recover;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.FetchedLedger;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.BackendStores;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.copies.CopyStores;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.settings.RecordedStack;
import dev.holdpoint.settings.audit.LedgerProof;
import dev.holdpoint.settings.proposal.SettingsFiles;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reaches what has survived the cluster: the ledgers, the copies and the backends.
 *
 * @param gitUrl replaces the repository's URL for this user
 * @param head an entry that the ledger must contain
 * @param cipher has the saved state key
 */
record RecoverySource(
        Sha256 rosterPin,
        Optional<String> gitUrl,
        Optional<Sha256> head,
        CopyStores stores,
        BackendStores backends,
        Cipher cipher) {

    LedgerProof.Result.Sound ledger(ChangeRepository repository) {
        RepositorySpec spec = repository.getSpec();
        LedgerProof.Result.Sound ledger = FetchedLedger.of(gitUrl.orElse(spec.url), spec, rosterPin)
                .filter(it -> it.settings()
                        .repository()
                        .equals(Optional.of(repository.getMetadata().getName())))
                .orElseThrow(() -> UserError.refused(spec.url + " has no ledger of ChangeRepository "
                        + repository.getMetadata().getName()
                        + ". Push the branch holdpoint-ledger from a clone or a backup."));
        if (head.isPresent() && !ledger.history().contains(head.get())) {
            throw UserError.refused("the ledger does not contain " + head.get().hex()
                    + ", so it was cut or rewritten. Push the branch holdpoint-ledger from a clone that has it.");
        }
        return ledger;
    }

    /** The documents in the settings folder of the base branch. Nothing about them is verified. */
    List<HasMetadata> mergedSettings(RepositorySpec spec) {
        return Optional.ofNullable(spec.settingsPath)
                .flatMap(folder -> FetchedLedger.fetch(
                        gitUrl.orElse(spec.url),
                        spec,
                        RefNames.HEADS + spec.baseBranch,
                        (clone, commit) -> SettingsFiles.read(folder, clone.tree(commit, folder))
                                .objects()))
                .orElse(List.of());
    }

    /**
     * @param last the recorded versions of the repository whose attestor key the lost cluster had
     * @param all every recorded version
     */
    CopyChooser copies(
            ChangeRepository repository, History history, List<RepositorySpec> last, List<RepositorySpec> all) {
        Map<String, S3Backend> written = new HashMap<>();
        RecordedStack.besides("", history.proven())
                .forEach(stack -> backendOf(stack.spec()).ifPresent(backend -> written.put(stack.name(), backend)));
        boolean hasCopies = repository.getSpec().stateCopies != null;
        if (!hasCopies && written.isEmpty()) {
            throw UserError.refused("ChangeRepository "
                    + repository.getMetadata().getName() + " has no spec.stateCopies, and none of its"
                    + " stacks has spec.backend, so there are no copies of its states. To recover the other"
                    + " repositories, move its settings out of the folder.");
        }
        return new CopyChooser(
                hasCopies ? Optional.of(stores.of(repository)) : Optional.empty(),
                new MarkedVersions(repository, written, backends),
                keys(last),
                keys(all),
                cipher);
    }

    /** The attestor writes nothing to a backend with invalid settings, and those must not stop the other stacks' recovery. */
    private static Optional<S3Backend> backendOf(StackSpec stack) {
        try {
            return S3Backend.of(stack);
        } catch (Stalled e) {
            return Optional.empty();
        }
    }

    private static Set<SshPublicKey> keys(List<RepositorySpec> versions) {
        return versions.stream()
                .map(version -> SshPublicKey.parseLine(version.attestorKey).orThrow())
                .collect(Collectors.toSet());
    }
}
