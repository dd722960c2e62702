package dev.holdpoint.attestor.backend;

import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.backend.BackendFlow;
import dev.holdpoint.core.backend.BackendLock;
import dev.holdpoint.core.backend.BackendMark;
import dev.holdpoint.core.backend.BackendSnapshot;
import dev.holdpoint.core.backend.BackendSnapshot.StateObject;
import dev.holdpoint.core.backend.BackendStatus;
import dev.holdpoint.core.backend.BackendStatus.Reason;
import dev.holdpoint.core.backend.BackendStep;
import dev.holdpoint.core.digest.Md5;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.BackendHistory;
import dev.holdpoint.core.ledger.BackendRecorded;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.backend.BackendStore;
import dev.holdpoint.ports.backend.S3Backend;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Executes the steps of {@link BackendFlow} for one stack. It reads everything again after each write, and is not thread-safe. */
public final class BackendWriter {
    /** Twice the longest way from an unlocked backend to a released one. */
    private static final int MAX_STEPS = 24;

    private final S3Backend backend;
    private final SshSigner signer;
    private final Clock clock;

    /** The object that was downloaded last, so that an idle stack needs only its head. */
    private Optional<StateObject> downloaded = Optional.empty();

    /** The cluster's and the ledger's side. Each method may throw {@link Unavailable} or {@link Stalled}. */
    public interface Authority {
        BackendSnapshot.Cluster cluster();

        BackendHistory history();

        /** The bytes of the state that {@link #cluster} returned last. */
        byte[] state();

        /** Appends the entry, unless the ledger has grown since {@link #history} was called. */
        void record(BackendRecorded entry);
    }

    /** @param seen empty if the backend or the cluster could not be read or written */
    public record Result(BackendStatus status, Optional<BackendSnapshot> seen) {
        static Result failed(RuntimeException failure) {
            return new Result(
                    new BackendStatus(
                            failure instanceof Stalled ? Reason.STALLED : Reason.UNAVAILABLE,
                            "The backend cannot be kept current: " + failure.getMessage()),
                    Optional.empty());
        }

        /** Why an order must wait. */
        public Optional<BackendStatus> blocks(BackendFlow.Work work) {
            return seen.isEmpty() ? Optional.of(status) : BackendFlow.blocks(seen.get(), status, work);
        }
    }

    public BackendWriter(S3Backend backend, SshSigner signer, Clock clock) {
        this.backend = backend;
        this.signer = signer;
        this.clock = clock;
    }

    S3Backend backend() {
        return backend;
    }

    /** Takes steps until none is left, or one fails. */
    public Result settle(BackendSnapshot.Settings settings, Authority authority, BackendStore store) {
        Optional<BackendStatus> unrecorded = Optional.empty();
        try {
            for (int i = 0; i < MAX_STEPS; i++) {
                BackendSnapshot seen = new BackendSnapshot(
                        settings,
                        authority.history().standing(settings.stack(), settings.address(), settings.kinds()),
                        authority.cluster(),
                        bucket(store));
                BackendStep step = BackendFlow.decide(seen);
                if (step instanceof BackendStep.Rest(var status)) {
                    return new Result(status, Optional.of(seen));
                }
                unrecorded = step instanceof BackendStep.Append entry ? entry.meanwhile() : Optional.empty();
                perform(step, seen, authority, store);
            }
            throw new Stalled(backend.address() + " does not keep what Holdpoint writes; check that the store supports"
                    + " conditional writes and object metadata, and that nothing else writes there");
        } catch (Unavailable | Stalled e) {
            // People must hear of a loss even while the ledger cannot be written.
            return unrecorded
                    .map(status -> new Result(status, Optional.empty()))
                    .orElseGet(() -> Result.failed(e));
        }
    }

    /** The object is read last. It is then at least as new as the checksum, and was read under the locks that were seen. */
    private BackendSnapshot.Bucket bucket(BackendStore store) {
        Optional<String> checksum = store.checksum();
        List<BackendLock> locks = store.locks();
        downloaded = store.head()
                .flatMap(head -> downloaded
                        .filter(known -> known.revision().equals(head.revision()))
                        .map(known -> object(head, known.digest(), known.md5()))
                        .or(() -> store.read().map(it -> object(it.head(), it.digest(), Md5.of(it.bytes())))));
        return new BackendSnapshot.Bucket(downloaded, locks, checksum);
    }

    private StateObject object(BackendStore.Head head, Sha256 digest, Md5 md5) {
        return new StateObject(
                head.revision(),
                digest,
                md5,
                BackendMark.verify(head.metadata(), backend.address(), signer.key()::equals)
                        .filter(mark -> mark.digest().equals(digest)));
    }

    /** A write whose condition fails needs no handling, because the next snapshot shows why. */
    private void perform(BackendStep step, BackendSnapshot seen, Authority authority, BackendStore store) {
        switch (step) {
            case BackendStep.Lock(var kind, var lock, var replaced) ->
                store.lock(kind, lock.json(backend.path(), clock.instant()), replaced.map(BackendLock::revision));
            case BackendStep.Unlock(var lock) -> store.unlock(lock);
            case BackendStep.RemoveChecksum(var md5) -> store.removeChecksum(md5);
            case BackendStep.WriteState(var state, var replaced) ->
                store.write(authority.state(), state.metadata(backend.address(), signer), replaced);
            case BackendStep.AddChecksum(var md5) -> store.addChecksum(md5);
            case BackendStep.Append entry ->
                authority.record(new BackendRecorded(
                        seen.settings().stack(),
                        backend.address(),
                        backend.lockKinds(),
                        entry.mode(),
                        seen.bucket().object().map(StateObject::digest)));
            case BackendStep.Rest rest -> throw new IllegalArgumentException("nothing to perform");
        }
    }
}
