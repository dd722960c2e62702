package dev.holdpoint.git;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jgit.internal.storage.file.FileRepository;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.ObjectReader;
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

    private final long largest;
    private final Optional<BoundedRepository> below;
    /** The commits here that have a parent which is not. Those of the store below are not listed again. */
    private volatile Set<ObjectId> oldest = Set.of();

    /** Takes the place of refs in a store over another. Such a store is never repacked, and may lack an old commit that it keeps. */
    private final Set<String> keptAbove = ConcurrentHashMap.newKeySet();

    @SuppressWarnings(
            "ThreadLocalUsage") // JGit asks the repository for its readers, so one fetch or push cannot be handed
    // another.
    private final ThreadLocal<Supplier<ObjectReader>> readers = new ThreadLocal<>();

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
        // A bitmap of a shallow history would be wrong once that is deepened.
        config.setBoolean("pack", null, "buildBitmaps", false);
        // A redirect would carry our credentials to wherever it points.
        config.setString("http", null, "followRedirects", "false");
        config.save();
        repository.oldest = rest.stream().flatMap(one -> one.oldest.stream()).collect(Collectors.toUnmodifiableSet());
        // The last process may have ended in a fetch, and left a wrong shallow file.
        repository.findOldest(repository.kept());
        if (below.isEmpty()) {
            repository.markShallow();
        }
        return repository;
    }

    long largest() {
        return largest;
    }

    /** What is kept here, by object id. */
    Set<String> kept() throws IOException {
        return below.isEmpty() ? KeptRefs.of(this) : new HashSet<>(keptAbove);
    }

    /** Keeps exactly these objects, which have been fetched. */
    void keep(Set<String> before, Set<String> now) throws IOException {
        if (below.isEmpty()) {
            KeptRefs.update(this, before, now);
            return;
        }
        if (!below.get().oldest().isEmpty()) {
            findOldest(now.stream().filter(id -> !before.contains(id)).toList());
        }
        keptAbove.addAll(now);
        keptAbove.retainAll(now);
    }

    /** The commits that have a parent which was not fetched. Empty in a full clone. */
    Set<ObjectId> oldest() {
        return below.isEmpty()
                ? oldest
                : Stream.concat(below.get().oldest().stream(), oldest.stream().filter(this::lacksParent))
                        .collect(Collectors.toUnmodifiableSet());
    }

    /** Corrects Git's {@code shallow} file, in which the remote has listed the commits at which it stopped. */
    void markShallow() throws IOException {
        Set<ObjectId> listed = Set.copyOf(getObjectDatabase().getShallowCommits());
        // Behind a commit that it deepens, a JGit server sends more than it says.
        findOldest(oldest.stream()
                .filter(id -> !listed.contains(id))
                .map(ObjectId::name)
                .toList());
        oldest = Stream.concat(oldest.stream(), listed.stream())
                .filter(this::lacksParent)
                .collect(Collectors.toUnmodifiableSet());
        if (!oldest.equals(listed)) {
            getObjectDatabase().setShallowCommits(oldest);
        }
    }

    private boolean lacksParent(ObjectId id) {
        try (ObjectReader reader = plainReader();
                RevWalk walk = new RevWalk(reader)) {
            return reader.has(id) && lacksParent(reader, walk.parseCommit(id));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the local Git objects", e);
        }
    }

    private static boolean lacksParent(ObjectReader reader, RevCommit commit) throws IOException {
        for (RevCommit parent : commit.getParents()) {
            if (!reader.has(parent)) {
                return true;
            }
        }
        return false;
    }

    private void findOldest(Collection<String> tips) throws IOException {
        Set<ObjectId> found = new HashSet<>(oldest);
        Set<ObjectId> seen = new HashSet<>();
        Deque<ObjectId> open = new ArrayDeque<>();
        tips.stream().map(ObjectId::fromString).forEach(open::add);
        try (ObjectReader reader = plainReader();
                RevWalk walk = new RevWalk(reader)) {
            walk.setRetainBody(false);
            while (!open.isEmpty()) {
                ObjectId id = open.remove();
                if (!seen.add(id)
                        || !reader.has(id)
                        || (below.isPresent() && below.get().getObjectDatabase().has(id))) {
                    continue;
                }
                RevObject object = walk.parseAny(id);
                if (object instanceof RevTag tag) {
                    open.add(tag.getObject());
                } else if (object instanceof RevCommit commit) {
                    open.addAll(List.of(commit.getParents()));
                    if (lacksParent(reader, commit)) {
                        found.add(commit.copy());
                    }
                }
            }
        }
        oldest = Set.copyOf(found);
    }

    /** A reader whose walks fail where history is missing. */
    ObjectReader plainReader() {
        return new LayeredReader(
                List.of(new LayeredReader.Layer(getObjectDatabase().newReader())), Set::of);
    }

    /**
     * For JGit's negotiation with the remote. Over a shallow repository, its walk stops where history is missing, but the
     * remote is not told so. An untrusted branch then brings only its own commits, and uses the same budget as elsewhere.
     */
    @Override
    public ObjectReader newObjectReader() {
        if (readers.get() != null) {
            return readers.get().get();
        }
        Set<ObjectId> roots = below.isEmpty() ? Set.of() : oldest();
        return roots.isEmpty()
                ? super.newObjectReader()
                : new LayeredReader(List.of(new LayeredReader.Layer(plainReader())), () -> roots);
    }

    /** Gives JGit these readers while this thread does the work. */
    <T> T readThrough(Supplier<ObjectReader> instead, LocalWork<T> work) throws IOException {
        readers.set(instead);
        try {
            return work.run();
        } finally {
            readers.remove();
        }
    }

    @Override
    public Set<ObjectId> getAdditionalHaves() throws IOException {
        Set<ObjectId> haves = new HashSet<>();
        keptAbove.forEach(id -> haves.add(ObjectId.fromString(id)));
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
