package dev.holdpoint.ports.git;

import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * One Git repository as an object database; no worktree is ever made. Commits are named by their 40 hexadecimal digits.
 * Everything read is bounded; everything written is the same bytes when written again with the same arguments, so a
 * second attempt makes the same commit. Every call throws {@link Unavailable} when the remote does not answer and
 * {@link Stalled} when it is not the one that the settings name (host identity, credentials).
 */
public interface Repository {

    /** Most paths that {@link #touched} tells; one more says that there are others. */
    int MAX_TOUCHED = 100_000;

    /**
     * Reads the refs that this process {@link #lists} now, uncached, and fetches all that they point at, except for the
     * branches of agents. Those are fetched by {@link #bring} or {@link #holding}.
     */
    Refs fetch();

    /**
     * The copy that has the objects of the ledger's branch, to read and push its commits. {@link #fetch} brings it up to date too. A
     * copy of its own has only the newest commits, and fetches older ones when they are read.
     */
    default Repository ledger() {
        return this;
    }

    /** Like {@link #fetch}, but a process that polls may answer with the refs of its last poll, without waiting for the remote. */
    default Refs lastFetched() {
        return fetch();
    }

    /** Makes {@link #lastFetched} at least as new as this call. */
    default void refresh() {
        if (isPolled()) {
            fetch();
        }
    }

    /** Whether {@link #lastFetched} can be older than its call. */
    default boolean isPolled() {
        return false;
    }

    /** Whether {@link #fetch} reports a ref of this full name. People's branches and pull requests are not listed. */
    default boolean lists(String ref) {
        return true;
    }

    /**
     * Fetches what one ref points at, within the size budget for untrusted refs. A ref that is not listed is looked up at the
     * remote once, and then with each {@link #fetch}.
     *
     * @param ref full name of any branch, or of a pull request's head such as {@code refs/pull/7/head}
     */
    UntrustedRef bring(Refs seen, String ref);

    /**
     * Brings a commit that a branch holds now; what an old cache holds is none.
     *
     * @param where full name of a ref as for {@link #bring}, or with a slash at its end a prefix of the names of some
     */
    UntrustedRef holding(Refs seen, String where, String commit);

    /**
     * The entries of a folder, recursively, by path from the root of the repository. If the path or one of its parents is a file or a
     * symbolic link, the result is that one entry.
     *
     * @param folder empty for the root
     */
    List<TreeEntry> tree(String commit, String folder);

    /** A regular file of at most {@code Tree.MAX_FILE} bytes; empty when there is none. */
    Optional<byte[]> file(String commit, String path);

    /**
     * Several such files by path, at the cost of reading each folder once; what is none is left out. All of them are held in
     * memory, so whoever wants many asks for some at a time.
     */
    SortedMap<String, byte[]> files(String commit, Collection<String> paths);

    /** Whether {@code ancestor} is {@code commit} or is reachable from it; a commit that is not here is not. */
    boolean contains(String commit, String ancestor);

    /** The best common ancestors: none when the histories have nothing in common, and several after criss-cross merges. */
    List<String> mergeBases(String one, String other);

    /** One of the best common ancestors. */
    default Optional<String> mergeBase(String one, String other) {
        return mergeBases(one, other).stream().findFirst();
    }

    /**
     * Raw paths that differ between the trees of two commits, with the Git mode afterwards; 0 where the file went. When
     * there are more than {@link #MAX_TOUCHED}, some of them are missing.
     */
    SortedMap<String, Integer> touched(String from, String to);

    /**
     * Addresses of all authors, committers and co-authors (trailer Co-authored-by) in {@code from..to}, lower case;
     * reading ends after a thousand.
     */
    default Set<String> emails(String from, String to) {
        return emails(from, to, commit -> false);
    }

    /** The same without some commits. */
    Set<String> emails(String from, String to, Predicate<String> skipped);

    /**
     * Merges two versions of a text file line by line.
     *
     * @return empty if their edits overlap, if a version is not text, or if the result is larger than a {@link #file} may be
     */
    Optional<byte[]> mergeText(byte[] ancestor, byte[] ours, byte[] theirs);

    /** The new path of each file that was renamed between two commits, by its old path. A file with several possible successors is
     * left out. Empty if over 400 files differ. */
    Map<String, String> renames(String from, String to);

    /** The hunks of a {@link #file}'s unified diff. A file that cannot be read counts as empty. */
    String diffFile(String path, String from, String to);

    /** Writes a commit into the local object database. Nothing is pushed. */
    String write(CommitDraft draft);

    /** The raw commit object, as {@code git cat-file commit} prints it, for whoever checks its signature. */
    byte[] commit(String id);

    /** The annotated tags that the fetch saw below a prefix of full ref names; lightweight tags are left out. */
    List<SignedTag> tags(Refs seen, String prefix);

    /** Moves refs at the remote, all or none; each with a lease on what was seen. The refs need not be listed. */
    PushResult push(List<RefMove> moves);
}
