package dev.holdpoint.git.ledger;

import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.EntryKind;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SignedEntry;
import dev.holdpoint.ports.git.LedgerStopped;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.settings.RosterHistory;
import dev.holdpoint.settings.audit.LedgerProof;
import dev.holdpoint.settings.audit.RecordedSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads and verifies the ledger branch. A commit's id covers its whole history, so a verified commit stays verified: an
 * unchanged branch costs one fetch, and a longer one only its new entries. The entries' facts are kept in memory; their
 * files stay in Git. Thread-safe.
 */
final class LedgerBranch {
    private final Repository remote;
    private final Repository repository;
    private final LedgerPages pages;
    private final Sha256 root;
    private final LedgerProof proof;
    private final LedgerArchive archive;
    private final Supplier<LedgerProof.Result.Sound> nothing;
    private final Optional<SshPublicKey> attestor;
    private Optional<State> proven = Optional.empty();

    /** The last commit that {@link #afterRewrite} did not accept. */
    private String refused = "";

    /**
     * @param nothing the empty ledger, whose kind decides whether entries are forgotten at a checkpoint
     * @param attestor the key under which the first read may start at a checkpoint
     */
    LedgerBranch(
            Repository remote,
            Sha256 root,
            Supplier<LedgerProof.Result.Sound> nothing,
            Optional<SshPublicKey> attestor) {
        this.nothing = nothing;
        this.attestor = attestor;
        this.remote = remote;
        this.root = root;
        this.repository = remote.ledger();
        this.pages = new LedgerPages(repository);
        this.archive = new LedgerArchive(repository, pages);
        this.proof = new LedgerProof(Optional.of(root));
    }

    /** @param commit that the branch points at; empty when there is no branch */
    record State(Optional<String> commit, LedgerProof.Result.Sound sound) {
        History history() {
            return sound.history();
        }

        RecordedSettings settings() {
            return sound.settings();
        }
    }

    /** Asks the remote before it takes the lock, so that many who read wait for one answer and not for each other's. */
    State read(Optional<Sha256> known) {
        Optional<State> before = proven();
        Optional<String> commit = remote.fetch().at(RefNames.LEDGER);
        return read(known, before, commit);
    }

    /** Another thread may have proven a later commit since the refs were fetched; only the remote can tell that from a rollback. */
    State read(Refs fetched, Optional<Sha256> known) {
        return advance(fetched.at(RefNames.LEDGER))
                .filter(state -> known.map(state.history()::contains).orElse(true))
                .orElseGet(() -> read(known));
    }

    /** Empty unless the commit is the proven one, or follows it. */
    private synchronized Optional<State> advance(Optional<String> seen) {
        Optional<String> before = proven.flatMap(State::commit);
        if (proven.isPresent() && before.equals(seen)) {
            return proven;
        }
        if (before.isPresent()
                && seen.filter(commit -> repository.contains(commit, before.get()))
                        .isEmpty()) {
            return Optional.empty();
        }
        proven = Optional.of(prove(seen));
        return proven;
    }

    Repository repository() {
        return repository;
    }

    /** See {@link LedgerReader#newestFirst}. */
    Stream<Entry> newestFirst() {
        History history = read(Optional.empty()).history();
        Stream<Entry> recent =
                history.entries().reversed().stream().takeWhile(entry -> entry.number() >= history.checkpoint());
        return Stream.concat(recent, checkpoint(history).map(archive::before).orElseGet(Stream::empty));
    }

    private static Optional<Entry> checkpoint(History history) {
        return history.proven().reversed().stream()
                .map(Proven::entry)
                .filter(entry -> entry.kind() == EntryKind.CHECKPOINT)
                .findFirst();
    }

    /** A checkpoint carries the heads that the cluster remembered then. A cluster that was restored from a backup has older ones. */
    private boolean contains(History history, Sha256 head) {
        return history.contains(head)
                || history.gaps().stream().anyMatch(gap -> gap.abandons(head))
                || checkpoint(history).filter(it -> archive.contains(it, head)).isPresent();
    }

    synchronized Optional<State> proven() {
        return proven;
    }

    private synchronized State read(Optional<Sha256> known, Optional<State> before, Optional<String> seen) {
        if (!isOutrun(before, seen)
                && (proven.isEmpty() || !proven.get().commit().equals(seen))) {
            proven = Optional.of(prove(seen));
        }
        if (known.isPresent() && !contains(proven.get().history(), known.get())) {
            throw new LedgerStopped("the ledger does not contain the head " + known.get()
                    + " that the cluster remembers: it was rewritten, cut or rolled back");
        }
        return proven.get();
    }

    /** Whether another thread proved more since this one asked: what was seen is then no ledger that was cut. */
    private boolean isOutrun(Optional<State> before, Optional<String> seen) {
        if (proven.equals(before)) {
            return false;
        }
        Optional<String> now = proven.flatMap(State::commit);
        return seen.isEmpty()
                ? now.isPresent() && before.flatMap(State::commit).isEmpty()
                : now.filter(commit -> repository.contains(commit, seen.get())).isPresent();
    }

    /** The state that this history was read in, unless the branch was seen to move since. */
    synchronized Optional<State> at(History history) {
        return proven.filter(state -> state.history().head().equals(history.head()));
    }

    /** Whether one more entry would still be a sound chain; why not, if not. */
    LedgerProof.Result with(State state, SignedEntry next) {
        return proof.further(state.sound(), List.of(next));
    }

    /** The branch stands there now; we put it there. */
    synchronized void moved(State to) {
        proven = Optional.of(to);
    }

    private State prove(Optional<String> commit) {
        Optional<String> before = proven.flatMap(State::commit);
        if (commit.isEmpty()) {
            if (before.isPresent()) {
                throw new LedgerStopped("the branch of the ledger is gone; its last known commit was " + before.get());
            }
            return new State(commit, nothing.get());
        }
        if (before.isPresent() && !repository.contains(commit.get(), before.get())) {
            return afterRewrite(commit.get())
                    .orElseThrow(() ->
                            new LedgerStopped("the ledger was rewritten: its branch no longer contains the commit "
                                    + before.get() + ", as after a restore from a backup or `git filter-repo`"));
        }
        Optional<LedgerProof.Result.Sound> resumed = before.isEmpty() ? resume(commit.get()) : Optional.empty();
        return new State(commit, resumed.orElseGet(() -> replay(before, commit.get())));
    }

    /** The same branch for a reader that has seen nothing yet. */
    LedgerBranch afresh() {
        return new LedgerBranch(remote, root, nothing, attestor);
    }

    /** A branch that replaced the proven one counts only with a later takeover, and with the newest roster that was proven. */
    private Optional<State> afterRewrite(String commit) {
        if (commit.equals(refused)) {
            return Optional.empty();
        }
        History known = proven.orElseThrow().history();
        Optional<State> next = Optional.of(afresh().prove(Optional.of(commit)))
                .filter(it -> it.history().gaps().stream().anyMatch(gap -> gap.number() > known.number()))
                .filter(it -> RosterHistory.isKept(known, it.history()));
        refused = next.isEmpty() ? commit : "";
        return next;
    }

    /**
     * A retired key could sign a checkpoint that omits its own retirement. A checkpoint is therefore believed only if the current
     * key signed the newest entry, whose hash links cover it.
     */
    private Optional<LedgerProof.Result.Sound> resume(String commit) {
        if (attestor.isEmpty() || archive.checkpointOf(commit).isEmpty()) {
            return Optional.empty();
        }
        Growth growth = new Growth(Optional.empty());
        pages.read(Optional.empty(), commit, growth::add);
        return growth.sound.filter(
                sound -> sound.settings().signersOf(sound.history().number()).equals(Set.of(attestor.get())));
    }

    /** Verifies every entry that is not proven yet, and recomputes the checkpoints among them. */
    private LedgerProof.Result.Sound replay(Optional<String> before, String commit) {
        LedgerProof.Result.Sound start = proven.map(State::sound).orElseGet(nothing);
        Growth growth = new Growth(Optional.of(start));
        Optional<String> from = before;
        for (String part : archive.commits(commit, start.history().number())) {
            pages.read(from, part, growth::add);
            from = Optional.empty();
        }
        return growth.sound.orElseThrow();
    }

    /** A ledger that is proven page by page. */
    private final class Growth {
        /** Empty before the checkpoint that the proof starts at. */
        private Optional<LedgerProof.Result.Sound> sound;

        private Growth(Optional<LedgerProof.Result.Sound> before) {
            this.sound = before;
        }

        private void add(List<SignedEntry> page) {
            LedgerProof.Result next = sound.isPresent()
                    ? proof.further(sound.get(), page)
                    : proof.further(sound(proof.resume(page.getFirst())), page.subList(1, page.size()));
            sound = Optional.of(sound(next));
        }
    }

    private static LedgerProof.Result.Sound sound(LedgerProof.Result result) {
        return switch (result) {
            case LedgerProof.Result.Broken(var file, var why) -> throw LedgerPages.broken(file, why);
            case LedgerProof.Result.Sound sound -> sound;
        };
    }
}
