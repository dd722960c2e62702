package dev.holdpoint.git.ledger;

import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.core.ledger.SignedEntry;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.LedgerStopped;
import dev.holdpoint.ports.git.Repository;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Reads the ledger branch's new entries page by page, because a busy year's entries and their reviews do not fit in a
 * role's memory.
 *
 * @param most the most paths that a comparison of two commits returns; more than that means the list is incomplete
 */
record LedgerPages(Repository repository, int most) {
    /** Entries of a page; each may have a review of 256 KiB. */
    private static final int PAGE = 128;

    LedgerPages(Repository repository) {
        this(repository, Repository.MAX_TOUCHED);
    }

    static Stalled broken(String file, String why) {
        return new LedgerStopped("the ledger is invalid at " + file + ": " + why);
    }

    /**
     * Gives out all entries that one commit has and an earlier one has not, in their order.
     *
     * @param before empty: all that the later one has
     * @throws Stalled for a file that went, changed its kind, is missing or does not belong; one that changed shows as an entry
     *     that does not link
     */
    void read(Optional<String> before, String commit, Consumer<List<SignedEntry>> next) {
        String from = before.orElseGet(() -> repository.write(draft(Optional.empty(), Collections.emptySortedMap())));
        String rest = commit;
        SortedMap<String, Integer> came = repository.touched(from, rest);
        while (came.size() > most) {
            // They come in order, so only the last entry may lack some of its files.
            SortedMap<String, Integer> whole = came.headMap(stem(came.lastKey()));
            if (whole.isEmpty()) {
                throw broken(came.lastKey(), "its entry has more than " + most + " files");
            }
            read(whole, commit, next);
            rest = repository.write(draft(Optional.of(rest), without(whole)));
            came = repository.touched(from, rest);
        }
        read(came, commit, next);
    }

    private void read(SortedMap<String, Integer> paths, String commit, Consumer<List<SignedEntry>> next) {
        List<String> page = new ArrayList<>();
        String stem = "";
        int entries = 0;
        for (Map.Entry<String, Integer> path : paths.entrySet()) {
            demandRegular(path.getKey(), path.getValue());
            if (!stem(path.getKey()).equals(stem)) {
                stem = stem(path.getKey());
                entries++;
            }
            if (entries > PAGE) {
                next.accept(together(page, commit));
                page.clear();
                entries = 1;
            }
            page.add(path.getKey());
        }
        next.accept(together(page, commit));
    }

    /** What the paths of one entry begin with, and no others; a path that belongs to none stands for itself. */
    private static String stem(String path) {
        return LedgerFolder.entryOf(path)
                .map(text -> text.substring(0, text.length() - ".txt".length()))
                .orElse(path);
    }

    private static void demandRegular(String path, int mode) {
        if (mode != TreeEntry.REGULAR) {
            throw broken(path, mode == 0 ? "it was removed" : "it is not a regular file");
        }
    }

    private List<SignedEntry> together(List<String> paths, String commit) {
        SortedMap<String, byte[]> files = repository.files(commit, paths);
        for (String path : paths) {
            if (!files.containsKey(path)) {
                throw broken(path, "it cannot be read");
            }
        }
        return switch (LedgerFolder.read(files)) {
            case LedgerFolder.Reading.Broken(var file, var why) -> throw broken(file, why);
            case LedgerFolder.Reading.Entries(var entries) -> entries;
        };
    }

    private static SortedMap<String, CommitDraft.FileWrite> without(SortedMap<String, Integer> paths) {
        SortedMap<String, CommitDraft.FileWrite> writes = new TreeMap<>();
        paths.keySet().forEach(path -> writes.put(path, new CommitDraft.FileWrite.Remove()));
        return writes;
    }

    /** A commit to compare with; it stays in the local object database. */
    private static CommitDraft draft(Optional<String> tree, SortedMap<String, CommitDraft.FileWrite> writes) {
        return new CommitDraft(
                List.of(),
                tree,
                writes,
                GitLedger.ATTESTOR,
                GitLedger.ATTESTOR,
                Instant.EPOCH,
                "To compare with\n",
                Optional.empty());
    }
}
