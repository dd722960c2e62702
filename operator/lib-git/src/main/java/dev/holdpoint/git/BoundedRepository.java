package dev.holdpoint.git;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jgit.internal.storage.file.FileRepository;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.StoredConfig;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevObject;
import org.eclipse.jgit.revwalk.RevTag;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.transport.PackParser;

/**
 * A bare repository that takes no object larger than a limit from a pack. A delta of a few bytes may unpack to
 * gigabytes, so the limit must hold while the pack is read.
 */
final class BoundedRepository extends FileRepository {
    /** Larger blobs are streamed by JGit, never held whole. */
    private static final int HELD_WHOLE = 8 << 20;

    /** Refs of ours that keep objects alive, each named by what it points at. */
    static final String KEPT = "refs/kept/";

    private final long largest;
    private final Optional<BoundedRepository> below;
    private volatile Thread negotiating;

    private BoundedRepository(FileRepositoryBuilder where, long largest, Optional<BoundedRepository> below)
            throws IOException {
        super(where);
        this.largest = largest;
        this.below = below;
    }

    static BoundedRepository in(Path folder, long largest) throws IOException {
        return in(folder, largest, Optional.empty(), List.of());
    }

    /**
     * A repository that also reads the objects of others and tells a remote that it has those of the first, not those of
     * the rest: they may go.
     */
    static BoundedRepository over(Path folder, BoundedRepository below, List<BoundedRepository> rest)
            throws IOException {
        return in(folder, below.largest, Optional.of(below), rest);
    }

    private static BoundedRepository in(
            Path folder, long largest, Optional<BoundedRepository> below, List<BoundedRepository> rest)
            throws IOException {
        SilentSystem.install();
        FileRepositoryBuilder where =
                new FileRepositoryBuilder().setGitDir(folder.toFile()).setBare();
        Stream.concat(below.stream(), rest.stream())
                .forEach(one -> where.addAlternateObjectDirectory(one.getObjectsDirectory()));
        BoundedRepository repository = new BoundedRepository(where.setup(), largest, below);
        if (!Files.exists(folder.resolve("HEAD"))) {
            repository.create(true);
        }
        StoredConfig config = repository.getConfig();
        config.clear();
        config.setInt("core", null, "repositoryformatversion", 0);
        config.setBoolean("core", null, "bare", true);
        config.setInt("core", null, "streamFileThreshold", HELD_WHOLE);
        config.setString("core", null, "hooksPath", "no-hooks");
        config.setBoolean("gc", null, "autoDetach", false);
        config.setString("gc", null, "prunePackExpire", Repacker.EVERY.toMinutes() + ".minutes.ago");
        // A redirect would carry our credentials to wherever it points.
        config.setString("http", null, "followRedirects", "false");
        config.save();
        return repository;
    }

    /** What is kept here, by object id. */
    Set<String> kept() throws IOException {
        Set<String> kept = new HashSet<>();
        for (Ref ref : getRefDatabase().getRefsByPrefix(KEPT)) {
            kept.add(ref.getName().substring(KEPT.length()));
        }
        return kept;
    }

    /**
     * Writes Git's {@code shallow} file from the objects that are here, and returns whether any history is missing.
     *
     * @param arrived commits that no ref keeps yet
     */
    boolean markShallow(Set<String> arrived) throws IOException {
        Set<ObjectId> oldest = withMissingParents(arrived);
        getObjectDatabase().setShallowCommits(oldest);
        return !oldest.isEmpty();
    }

    private Set<ObjectId> withMissingParents(Set<String> more) throws IOException {
        Set<ObjectId> found = new HashSet<>();
        Set<ObjectId> seen = new HashSet<>();
        Deque<ObjectId> open = new ArrayDeque<>(getAdditionalHaves());
        Stream.concat(kept().stream(), more.stream()).map(ObjectId::fromString).forEach(open::add);
        try (ObjectReader reader = withShallow(Set.of());
                RevWalk walk = new RevWalk(reader)) {
            walk.setRetainBody(false);
            while (!open.isEmpty()) {
                ObjectId id = open.remove();
                if (!seen.add(id) || !reader.has(id)) {
                    continue;
                }
                RevObject object = walk.parseAny(id);
                if (object instanceof RevTag tag) {
                    open.add(tag.getObject());
                } else if (object instanceof RevCommit commit) {
                    for (RevCommit parent : commit.getParents()) {
                        if (reader.has(parent)) {
                            open.add(parent);
                        } else {
                            found.add(commit.copy());
                        }
                    }
                }
            }
        }
        return found;
    }

    /**
     * For JGit's negotiation with the remote. Over a shallow repository, its walk stops where history is missing, but the
     * remote is not told so. An untrusted branch then brings only its own commits, and uses the same budget as elsewhere.
     */
    @Override
    public ObjectReader newObjectReader() {
        try {
            if (Thread.currentThread().equals(negotiating)) {
                return withShallow(kept().stream().map(ObjectId::fromString).collect(Collectors.toSet()));
            }
            return below.isEmpty()
                            || below.get()
                                    .getObjectDatabase()
                                    .getShallowCommits()
                                    .isEmpty()
                    ? super.newObjectReader()
                    : withShallow(withMissingParents(Set.of()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the local Git objects", e);
        }
    }

    /**
     * Runs a fetch with a depth, in which only the refs' own commits are offered to the remote. With protocol 0, as over SSH, JGit
     * fails such a fetch once it has offered 64 commits. One fetch runs at a time.
     */
    <T> T offeringOnlyTips(FetchDepth.Attempt<T> fetch) throws IOException {
        negotiating = Thread.currentThread();
        try {
            return fetch.run();
        } finally {
            negotiating = null;
        }
    }

    private ObjectReader withShallow(Set<ObjectId> roots) {
        ObjectReader plain = getObjectDatabase().newReader();
        return new ObjectReader.Filter() {
            @Override
            protected ObjectReader delegate() {
                return plain;
            }

            @Override
            public Set<ObjectId> getShallowCommits() {
                return roots;
            }
        };
    }

    @Override
    public Set<ObjectId> getAdditionalHaves() throws IOException {
        Set<ObjectId> haves = new HashSet<>();
        if (below.isPresent()) {
            below.get().kept().forEach(id -> haves.add(ObjectId.fromString(id)));
        }
        return haves;
    }

    @Override
    public ObjectInserter newObjectInserter() {
        ObjectInserter plain = super.newObjectInserter();
        return new ObjectInserter.Filter() {
            @Override
            protected ObjectInserter delegate() {
                return plain;
            }

            @Override
            public PackParser newPackParser(InputStream in) throws IOException {
                PackParser parser = plain.newPackParser(in);
                parser.setMaxObjectSizeLimit(largest);
                return parser;
            }
        };
    }
}
