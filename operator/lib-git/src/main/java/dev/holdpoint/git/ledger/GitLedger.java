package dev.holdpoint.git.ledger;

import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Checkpoint;
import dev.holdpoint.core.ledger.CheckpointNeeds;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.EntryKind;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.core.ledger.SignedEntry;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.CommitStyle;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.settings.audit.LedgerProof;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The attestor's ledger of one repository: one commit per entry, entry and commit signed with the attestor's key. Safe
 * for use by several threads; of two that append after the same history one is told to read again.
 */
public final class GitLedger implements Ledger {
    static final CommitDraft.Ident ATTESTOR = new CommitDraft.Ident("Holdpoint attestor", CommitStyle.ATTESTOR);

    private final Repository repository;
    private final LedgerBranch branch;
    private final SshSigner signer;

    /**
     * @param root fingerprint of the first roster, given at installation from outside the cluster
     * @param signer holds the attestor's key
     */
    public GitLedger(Repository repository, Sha256 root, SshSigner signer) {
        this(new LedgerBranch(repository, root, LedgerProof::nothingToKeep, Optional.of(signer.key())), signer);
    }

    GitLedger(LedgerBranch branch, SshSigner signer) {
        this.repository = branch.repository();
        this.branch = branch;
        this.signer = signer;
    }

    @Override
    public History read(Optional<Sha256> known) {
        return branch.read(known).history();
    }

    @Override
    public History read(Refs fetched, Optional<Sha256> known) {
        return branch.read(fetched, known).history();
    }

    @Override
    public synchronized Optional<History> append(History after, List<Draft> drafts) {
        return branch.at(after).flatMap(before -> {
            LedgerBranch.State state = before;
            for (Draft draft : drafts) {
                state = commit(state, draft);
            }
            return push(before, state);
        });
    }

    @Override
    public synchronized Optional<History> checkpoint(Instant now, CheckpointNeeds needs) {
        return branch.proven()
                .flatMap(state -> state.commit()
                        .flatMap(commit -> push(
                                state,
                                commit(state, Draft.of(now, Checkpoint.after(state.history(), commit, needs))))));
    }

    @Override
    public Stream<Entry> newestFirst() {
        return branch.newestFirst();
    }

    @Override
    public Ledger afresh() {
        return new GitLedger(branch.afresh(), signer);
    }

    private LedgerBranch.State commit(LedgerBranch.State state, Draft draft) {
        demandOurKey(state, draft.kind());
        SignedEntry entry = signed(state, draft);
        LedgerProof.Result.Sound next = switch (branch.with(state, entry)) {
            case LedgerProof.Result.Broken(var file, var why) ->
                throw new IllegalArgumentException(
                        "nothing was recorded, because the entry would make the ledger invalid: " + file + ": " + why);
            case LedgerProof.Result.Sound sound -> sound;
        };
        Optional<String> tree = state.commit().filter(any -> draft.kind() != EntryKind.CHECKPOINT);
        String commit = repository.write(new CommitDraft(
                state.commit().map(List::of).orElse(List.of()),
                tree,
                writes(tree, entry),
                ATTESTOR,
                ATTESTOR,
                draft.time().truncatedTo(ChronoUnit.SECONDS),
                "Record " + draft.kind().word() + ", entry " + next.history().number() + "\n",
                Optional.of(signer)));
        return new LedgerBranch.State(Optional.of(commit), next);
    }

    /** An entry that nobody accepts must not be pushed; a change of the key itself is judged by the proof. */
    private void demandOurKey(LedgerBranch.State state, EntryKind kind) {
        Optional<SshPublicKey> named = state.settings().attestor();
        if (kind != EntryKind.SETTINGS && named.isPresent() && !named.get().equals(signer.key())) {
            throw new Stalled("the attestor's key is " + signer.key().fingerprint() + ", the settings in force of the"
                    + " repository name " + named.get().fingerprint()
                    + ": mount the key that belongs to it, or sign a new version of the ChangeRepository that names the"
                    + " attestor's key.");
        }
    }

    private SignedEntry signed(LedgerBranch.State state, Draft draft) {
        Entry entry = state.history().next(draft.time(), draft.kind(), draft.fields(), draft.attachments());
        return LedgerFolder.entry(entry, signer.sign(entry.bytes(), SignedEntry.NAMESPACE), draft.attachments());
    }

    private Optional<History> push(LedgerBranch.State before, LedgerBranch.State next) {
        RefMove move = new RefMove(RefNames.LEDGER, before.commit(), next.commit());
        return switch (repository.push(List.of(move))) {
            case PushResult.LeaseLost lost -> Optional.empty();
            case PushResult.Denied(var ref, var why) ->
                throw new Stalled("the Git server does not let the attestor push " + ref + ": " + why
                        + ". Give the attestor's credential the right to push this branch, and nobody else's.");
            case PushResult.Done done -> {
                branch.moved(next);
                yield Optional.of(next.history());
            }
        };
    }

    private static SortedMap<String, CommitDraft.FileWrite> writes(Optional<String> tree, SignedEntry entry) {
        SortedMap<String, CommitDraft.FileWrite> writes = new TreeMap<>();
        LedgerFolder.files(entry)
                .forEach((path, bytes) -> writes.put(path, new CommitDraft.FileWrite.Put(bytes, TreeEntry.REGULAR)));
        if (tree.isEmpty()) {
            byte[] readme = LedgerFolder.README_TEXT.getBytes(StandardCharsets.UTF_8);
            writes.put(LedgerFolder.README, new CommitDraft.FileWrite.Put(readme, TreeEntry.REGULAR));
        }
        return writes;
    }
}
