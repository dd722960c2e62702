package dev.holdpoint.git;

import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.Refs;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.eclipse.jgit.errors.IncorrectObjectTypeException;
import org.eclipse.jgit.errors.LargeObjectException;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.revwalk.filter.RevFilter;

/** Reads files and history from the local copy. A read that reaches beyond a shallow copy waits for older history. */
final class LocalReading {
    /** A vote has at most 16,384 bytes; what is longer is cut, and refused for its length. */
    private static final int MAX_TAG = 32_768;

    private static final int MAX_ADDRESSES = 1_000;

    private final Supplier<BoundedRepository> where;
    private final GitRemote remote;
    private final OlderHistory history;

    private final Function<String, Optional<String>> whyMissing;

    /**
     * @param where the objects lie now
     * @param whyMissing by object id, the limit that kept an object from being fetched
     */
    LocalReading(
            Supplier<BoundedRepository> where,
            GitRemote remote,
            OlderHistory history,
            Function<String, Optional<String>> whyMissing) {
        this.history = history;
        this.whyMissing = whyMissing;
        this.where = where;
        this.remote = remote;
    }

    private ObjectReader local() {
        return where.get().getObjectDatabase().newReader();
    }

    private <T> T read(RepeatableRead<T> reading) {
        return explained(() -> history.readFiles(this::local, reading));
    }

    private <T> T readCommits(RepeatableRead<T> reading) {
        return explained(() -> history.readCommits(this::local, reading));
    }

    private <T> T explained(LocalWork<T> attempt) {
        try {
            return attempt.run();
        } catch (MissingObjectException e) {
            throw whyMissing
                    .apply(e.getObjectId().name())
                    .map(why -> new Stalled("In " + remote.shown() + ", " + why + ". Delete that branch.", e))
                    .orElseGet(() -> unusable(remote, e));
        } catch (IOException e) {
            throw unusable(remote, e);
        }
    }

    List<TreeEntry> tree(String commit, String folder) {
        return read(reader -> new TreeReading(reader).files(treeOf(reader, commit), folder));
    }

    Optional<byte[]> file(String commit, String path) {
        return read(reader -> {
            TreeReading reading = new TreeReading(reader);
            return content(reading, reading.find(treeOf(reader, commit), path));
        });
    }

    private static Optional<byte[]> content(TreeReading reading, Optional<RawTree.Entry> entry) throws IOException {
        if (entry.filter(RawTree.Entry::isRegular).isEmpty()) {
            return Optional.empty();
        }
        byte[] content = reading.content(entry.get().id());
        return content.length > Tree.MAX_FILE ? Optional.empty() : Optional.of(content);
    }

    SortedMap<String, byte[]> files(String commit, Collection<String> paths) {
        return read(reader -> {
            TreeReading reading = new TreeReading(reader);
            SortedMap<String, byte[]> files = new TreeMap<>();
            for (Map.Entry<String, RawTree.Entry> found :
                    reading.find(treeOf(reader, commit), paths).entrySet()) {
                content(reading, Optional.of(found.getValue())).ifPresent(bytes -> files.put(found.getKey(), bytes));
            }
            return files;
        });
    }

    boolean contains(String commit, String ancestor) {
        return isCommit(commit)
                && (commit.equals(ancestor) || (isCommit(ancestor) && explained(() -> reaches(commit, ancestor))));
    }

    private boolean reaches(String commit, String ancestor) throws IOException {
        try {
            return history.readCommits(this::local, reader -> {
                try (RevWalk walk = new RevWalk(reader)) {
                    walk.setRetainBody(false);
                    return walk.isMergedInto(commit(walk, ancestor), commit(walk, commit));
                }
            });
        } catch (MissingObjectException e) {
            // After a forced push, the former head's history cannot be fetched any more. The commit's own history
            // decides.
            return history.readCommits(this::local, reader -> {
                try (RevWalk walk = new RevWalk(reader)) {
                    walk.setRetainBody(false);
                    walk.markStart(commit(walk, commit));
                    RevCommit next = walk.next();
                    while (next != null && !next.name().equals(ancestor)) {
                        next = walk.next();
                    }
                    return next != null;
                }
            });
        }
    }

    List<String> mergeBases(String one, String other) {
        if (!isCommit(one) || !isCommit(other)) {
            return List.of();
        }
        return readCommits(reader -> {
            try (RevWalk walk = new RevWalk(reader)) {
                walk.setRetainBody(false);
                walk.setRevFilter(RevFilter.MERGE_BASE);
                walk.markStart(commit(walk, one));
                walk.markStart(commit(walk, other));
                List<String> bases = new ArrayList<>();
                // The walk's iterator would hide a missing commit in an unchecked exception.
                for (RevCommit base = walk.next(); base != null; base = walk.next()) {
                    bases.add(base.name());
                }
                return bases;
            }
        });
    }

    /** False for an object that no fetched ref has in its history, and for the id of a tree or a blob. */
    private boolean isCommit(String id) {
        try {
            return history.readCommits(this::local, reader -> {
                try (RevWalk walk = new RevWalk(reader)) {
                    commit(walk, id);
                    return true;
                }
            });
        } catch (MissingObjectException | IncorrectObjectTypeException e) {
            return false;
        } catch (IOException e) {
            throw unusable(remote, e);
        }
    }

    private static RevCommit commit(RevWalk walk, String id) throws IOException {
        return walk.parseCommit(ObjectId.fromString(id));
    }

    SortedMap<String, Integer> touched(String from, String to) {
        return read(reader -> new TreeReading(reader)
                .differences(treeOf(reader, from), treeOf(reader, to), JGitRepository.MAX_TOUCHED));
    }

    Map<String, String> renames(String from, String to) {
        Set<String> touched = touched(from, to).keySet();
        return read(reader -> RenameSearch.between(reader, from, to, touched));
    }

    Set<String> emails(String from, String to, Predicate<String> skipped) {
        return readCommits(reader -> {
            Set<String> found = new TreeSet<>();
            try (RevWalk walk = new RevWalk(reader)) {
                walk.setRetainBody(false);
                walk.markStart(walk.parseCommit(ObjectId.fromString(to)));
                walk.markUninteresting(walk.parseCommit(ObjectId.fromString(from)));
                for (RevCommit next = walk.next(); next != null && found.size() < MAX_ADDRESSES; next = walk.next()) {
                    Set<String> addresses = new TreeSet<>();
                    CommitAddresses.gather(raw(reader, next), addresses);
                    // The walk goes by date, so it also gives commits that "from" reaches only through older dates.
                    if (!found.containsAll(addresses) && !contains(from, next.name()) && !skipped.test(next.name())) {
                        found.addAll(addresses);
                    }
                }
            }
            return found;
        });
    }

    byte[] commit(String id) {
        return readCommits(reader -> raw(reader, ObjectId.fromString(id)));
    }

    private static byte[] raw(ObjectReader reader, ObjectId commit) throws IOException {
        try {
            return reader.open(commit, Constants.OBJ_COMMIT).getBytes(Tree.MAX_FILE);
        } catch (LargeObjectException e) {
            throw new Stalled(
                    "The commit " + commit.name()
                            + " has a message that is too large. Delete the branch that contains it.",
                    e);
        }
    }

    static ObjectId treeOf(ObjectReader reader, String commit) throws IOException {
        byte[] raw = raw(reader, ObjectId.fromString(commit));
        // "tree ", 40 digits: the first line of every commit.
        return ObjectId.fromString(raw, "tree ".length());
    }

    List<SignedTag> tags(Refs seen, String prefix) {
        return read(reader -> {
            List<SignedTag> tags = new ArrayList<>();
            for (String ref : seen.below(prefix)) {
                ObjectLoader object =
                        reader.open(ObjectId.fromString(seen.byName().get(ref)));
                if (object.getType() == Constants.OBJ_TAG) {
                    try (InputStream in = object.openStream()) {
                        tags.add(new SignedTag(ref, in.readNBytes(MAX_TAG)));
                    }
                }
            }
            return tags;
        });
    }

    static <T> T locally(GitRemote remote, LocalWork<T> work) {
        try {
            return work.run();
        } catch (IOException e) {
            throw unusable(remote, e);
        }
    }

    private static Stalled unusable(GitRemote remote, IOException e) {
        return new Stalled(
                "The local copy of " + remote.shown() + " cannot be used: " + Pushing.words(e.getMessage(), "")
                        + ". Check that its disk is not full. The cache folder is safe to delete.",
                e);
    }
}
