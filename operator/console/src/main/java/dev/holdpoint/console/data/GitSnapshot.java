package dev.holdpoint.console.data;

import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Checkpoint;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One repository as the console last fetched it.
 *
 * @param fetched empty before the first fetch, and after one that an administrator must look at
 * @param problem why the last fetch failed
 */
public record GitSnapshot(Optional<Fetched> fetched, Optional<String> problem) {
    /** @param ledger with its links and signatures verified */
    public record Fetched(Repository repository, Refs refs, History ledger, Instant at) {}

    static GitSnapshot failed(String problem) {
        return new GitSnapshot(Optional.empty(), Optional.of(problem));
    }

    /** The ledger's entries, oldest first. */
    public List<Proven> entries() {
        return fetched.map(it -> it.ledger().proven()).orElse(List.of());
    }

    /** The review on a change's branch, if it has the digest that the change's status names. */
    public Optional<String> reviewOnBranch(ChangeId change, String digest) {
        return file(copy -> copy, head(RefNames.branchRef(change)), change.folder() + "REVIEW.md", digest);
    }

    /** The review that an approval or a refusal has as its attachment. */
    public Optional<String> reviewInLedger(Entry entry) {
        String folder = LedgerFolder.fileOf(entry).replaceFirst("[.]txt$", "/");
        return Optional.ofNullable(entry.attachments().get(PlanApproved.REVIEW))
                .flatMap(digest -> file(
                        Repository::ledger,
                        archiveOf(entry).or(() -> head(RefNames.LEDGER)),
                        folder + PlanApproved.REVIEW,
                        digest.hex()));
    }

    /** The next checkpoint has removed an entry's files from the branch, and names the commit that has them. */
    private Optional<String> archiveOf(Entry entry) {
        return entries().stream()
                .dropWhile(it -> it.entry().number() <= entry.number())
                .flatMap(later -> Checkpoint.archiveOf(later.entry()).stream())
                .findFirst();
    }

    private Optional<String> head(String ref) {
        return fetched.map(Fetched::refs)
                .filter(refs -> !refs.unread().containsKey(ref))
                .flatMap(refs -> refs.at(ref));
    }

    private Optional<String> file(UnaryOperator<Repository> copy, Optional<String> commit, String path, String digest) {
        return fetched.flatMap(
                        it -> commit.flatMap(id -> copy.apply(it.repository()).file(id, path)))
                .filter(bytes -> Sha256.of(bytes).hex().equals(digest))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }
}
