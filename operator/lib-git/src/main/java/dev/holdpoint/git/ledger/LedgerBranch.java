package dev.holdpoint.git.ledger;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.core.ledger.SignedEntry;
import dev.holdpoint.ports.Refs;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.settings.audit.LedgerProof;
import dev.holdpoint.settings.audit.RecordedSettings;
import java.util.List;
import java.util.Optional;

/**
 * Reads and verifies the ledger branch. A commit's id covers its whole history, so a verified commit stays verified: an
 * unchanged branch costs one fetch, and a longer one only its new entries. The entries' facts are kept in memory; their
 * files stay in Git. Thread-safe.
 */
final class LedgerBranch {
    private static final String ADVICE =
            " Nothing is approved or applied until an administrator has compared the branch "
                    + LedgerFolder.BRANCH
                    + " with an older clone (`holdpoint verify` names what does not hold) and put it back; it is never force-pushed"
                    + " by Holdpoint.";

    private final Repository repository;
    private final LedgerPages pages;
    private final LedgerProof proof;
    private Optional<State> proven = Optional.empty();

    LedgerBranch(Repository repository, Sha256 root) {
        this.repository = repository;
        this.pages = new LedgerPages(repository);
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
        Optional<String> commit = repository.fetch().at(LedgerFolder.BRANCH);
        return read(known, before, commit);
    }

    /** Another thread may have proven a later commit since the refs were fetched; only the remote can tell that from a rollback. */
    State read(Refs fetched, Optional<Sha256> known) {
        return advance(fetched.at(LedgerFolder.BRANCH))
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

    private synchronized Optional<State> proven() {
        return proven;
    }

    private synchronized State read(Optional<Sha256> known, Optional<State> before, Optional<String> seen) {
        if (!isOutrun(before, seen)
                && (proven.isEmpty() || !proven.get().commit().equals(seen))) {
            proven = Optional.of(prove(seen));
        }
        if (known.isPresent() && !proven.get().history().contains(known.get())) {
            throw new Stalled("the ledger does not contain the head " + known.get()
                    + " that the cluster remembers: it was rewritten, cut or rolled back." + ADVICE);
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
                throw new Stalled("the branch of the ledger is gone; it stood at " + before.get() + "." + ADVICE);
            }
            return new State(commit, LedgerProof.nothing());
        }
        if (before.isPresent() && !repository.contains(commit.get(), before.get())) {
            throw new Stalled("the ledger was rewritten: its branch does not contain " + before.get()
                    + " any more, which it pointed at earlier." + ADVICE);
        }
        Growth growth = new Growth(proven.map(State::sound).orElseGet(LedgerProof::nothing));
        try {
            pages.read(before, commit.get(), growth::add);
        } catch (LedgerPages.Broken e) {
            throw broken(e.file(), e.getMessage());
        }
        return new State(commit, growth.sound);
    }

    /** A ledger that is proven page by page. */
    private final class Growth {
        private LedgerProof.Result.Sound sound;

        private Growth(LedgerProof.Result.Sound before) {
            this.sound = before;
        }

        private void add(List<SignedEntry> page) {
            sound = switch (proof.further(sound, page)) {
                case LedgerProof.Result.Broken(var file, var why) -> throw broken(file, why);
                case LedgerProof.Result.Sound next -> next;
            };
        }
    }

    private static Stalled broken(String file, String why) {
        return new Stalled("the ledger does not hold at " + file + ": " + why + "." + ADVICE);
    }
}
