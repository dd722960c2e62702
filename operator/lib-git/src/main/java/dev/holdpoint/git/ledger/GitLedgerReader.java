package dev.holdpoint.git.ledger;

import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.settings.audit.LedgerProof;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the ledger of one repository, for whoever has no key to write it. Safe for use by several threads. */
public final class GitLedgerReader implements LedgerReader {
    private final LedgerBranch branch;

    /**
     * Reads and keeps all entries.
     *
     * @param root fingerprint of the first roster, given at installation from outside the cluster
     */
    public GitLedgerReader(Repository repository, Sha256 root) {
        this.branch = new LedgerBranch(repository, root, LedgerProof::nothing, Optional.empty());
    }

    /**
     * Starts at the last checkpoint, and keeps only what checkpoints carry.
     *
     * @param attestor the key that the cluster's settings name. A ledger whose newest entry has another key is replayed from its start.
     */
    public GitLedgerReader(Repository repository, Sha256 root, Optional<SshPublicKey> attestor) {
        this.branch = new LedgerBranch(repository, root, LedgerProof::nothingToKeep, attestor);
    }

    @Override
    public Stream<Entry> newestFirst() {
        return branch.newestFirst();
    }

    @Override
    public History read(Optional<Sha256> known) {
        return branch.read(known).history();
    }

    @Override
    public History read(Refs fetched, Optional<Sha256> known) {
        return branch.read(fetched, known).history();
    }

    /** A ledger that can append, and shares with this reader what either has verified. */
    public GitLedger writer(SshSigner signer) {
        return new GitLedger(branch, signer);
    }
}
