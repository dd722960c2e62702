package dev.holdpoint.git.ledger;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Checkpoint;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.ports.git.Repository;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the entries before a checkpoint. A checkpoint's commit has none of their files; it names the commit that has them, back
 * to the previous checkpoint. Not thread-safe.
 */
final class LedgerArchive {

    private final Repository repository;
    private final LedgerPages pages;

    /** The digests that {@link #contains} has read so far, and the rest of the entries before its checkpoint. */
    private final Set<Sha256> digests = new HashSet<>();

    private Iterator<Entry> unread = Collections.emptyIterator();
    private Optional<Entry> searched = Optional.empty();

    LedgerArchive(Repository repository, LedgerPages pages) {
        this.repository = repository;
        this.pages = pages;
    }

    /** The checkpoint that a commit starts with. Not verified. */
    Optional<Entry> checkpointOf(String commit) {
        return repository.file(commit, LedgerFolder.CHECKPOINT).flatMap(Entry::parse);
    }

    /** The commits that together have all entries after this number, oldest first. */
    List<String> commits(String newest, long after) {
        List<String> commits = new ArrayList<>(List.of(newest));
        Optional<Entry> checkpoint = checkpointOf(newest);
        while (checkpoint.filter(it -> it.number() > after).isPresent()) {
            commits.add(archiveOf(checkpoint.get()));
            checkpoint = checkpointOf(commits.getLast());
        }
        return commits.reversed();
    }

    private String archiveOf(Entry checkpoint) {
        return Checkpoint.archiveOf(checkpoint)
                .filter(commit -> repository.contains(commit, commit))
                .orElseThrow(() -> LedgerPages.broken(
                        LedgerFolder.CHECKPOINT,
                        "the commit with the entries before entry " + checkpoint.number() + " is missing"));
    }

    /** The entries before a verified checkpoint, newest first. They are read on demand, and proven by their hash links. */
    Stream<Entry> before(Entry checkpoint) {
        return Stream.iterate(
                        List.of(checkpoint),
                        part -> !part.isEmpty(),
                        part -> part.getFirst().number() == 1 ? List.of() : part(part.getFirst()))
                .skip(1)
                .flatMap(part -> part.reversed().stream());
    }

    private List<Entry> part(Entry next) {
        List<Entry> entries = new ArrayList<>();
        pages.read(
                Optional.empty(),
                archiveOf(next),
                page -> page.forEach(raw -> Entry.parse(raw.bytes()).ifPresent(entries::add)));
        Sha256 expected = next.previous();
        boolean linked = !entries.isEmpty();
        for (Entry entry : entries.reversed()) {
            linked &= entry.digest().equals(expected);
            expected = entry.previous();
        }
        if (!linked) {
            throw LedgerPages.broken(
                    LedgerFolder.CHECKPOINT,
                    "the commit that entry " + next.number() + " names does not have the entries before it");
        }
        return entries;
    }

    /** Whether an entry before a verified checkpoint has this digest. Repeated searches read each entry once. */
    boolean contains(Entry checkpoint, Sha256 head) {
        if (!searched.equals(Optional.of(checkpoint))) {
            unread = before(checkpoint).iterator();
        }
        // An iterator that has failed cannot go on.
        searched = Optional.empty();
        while (!digests.contains(head) && unread.hasNext()) {
            digests.add(unread.next().digest());
        }
        searched = Optional.of(checkpoint);
        return digests.contains(head);
    }
}
