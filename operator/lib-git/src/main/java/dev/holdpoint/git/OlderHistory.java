package dev.holdpoint.git;

import dev.holdpoint.git.LayeredReader.Layer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectReader;

/**
 * Makes a shallow copy answer as a full clone does. A read never takes the oldest fetched commit for a root, so no check can pass
 * because history is missing. It fails on the missing object instead, which is then fetched, and the read is repeated.
 *
 * <p>Questions about ancestry fetch only commits. Reads of an old commit's files fetch folders, and then only the files that are
 * read. If the server has no partial clone, the copy itself is deepened, with all files.
 *
 * <p>Thread-safe. No read may begin during a conversation with the remote.
 */
final class OlderHistory implements AutoCloseable {
    private final ShallowCopy own;
    private final RemoteObjects remote;
    private final BiPredicate<String, String> trusted;
    private final Optional<PartialHistory> commits;
    private final Optional<PartialHistory> trees;

    private final ReentrantLock fetching = new ReentrantLock();
    private final AtomicLong fetches = new AtomicLong();

    /**
     * @param partial the folder for history without files; empty to deepen the copy itself
     * @param trusted by name and object id, the refs whose history may be fetched
     */
    OlderHistory(ShallowCopy own, Optional<Path> partial, RemoteObjects remote, BiPredicate<String, String> trusted) {
        this.own = own;
        this.remote = remote;
        this.trusted = trusted;
        this.commits = partial.map(it -> new PartialHistory(it.resolve("commits"), "tree:0", own.store(), remote));
        this.trees = partial.map(it -> new PartialHistory(it.resolve("trees"), "blob:none", own.store(), remote));
    }

    /**
     * Reads commits, and neither trees nor blobs.
     *
     * @throws MissingObjectException only if no trusted ref has the commit in its history
     */
    <T> T readCommits(Supplier<ObjectReader> local, RepeatableRead<T> reading) throws IOException {
        // A long walk finds nearly all of its commits in the partial history, and each miss costs a look at the disk.
        Supplier<ObjectReader> readers =
                () -> layered(commits.flatMap(PartialHistory::reader), Optional.of(local.get()));
        return repeat(() -> read(readers, reading), missing -> fetchUntil(readers, missing.getObjectId(), commits));
    }

    /** Reads the folders and files of commits. */
    <T> T readFiles(Supplier<ObjectReader> local, RepeatableRead<T> reading) throws IOException {
        Supplier<ObjectReader> readers = () -> withTrees(local.get());
        return repeat(
                () -> read(readers, reading),
                missing -> LayeredReader.Missing.is(Constants.OBJ_BLOB, missing)
                        ? fetchObject(missing.getObjectId(), () -> MissingBlobs.of(readers, reading))
                        : fetchUntil(readers, missing.getObjectId(), trees));
    }

    /**
     * Runs a push, whose walk ends at the oldest fetched commits: they came from the remote, so their parents are there. The walk
     * never enters the partial history, whose files it could not send.
     *
     * @param push has sent nothing if it throws {@link MissingObjectException}
     */
    <T> T push(BoundedRepository from, LocalWork<T> push) throws IOException {
        Supplier<ObjectReader> readers = () -> {
            Set<ObjectId> roots = from.oldest();
            Optional<Layer> folders =
                    trees.flatMap(PartialHistory::reader).map(reader -> new Layer(reader, LayeredReader.Visible.TREES));
            return new LayeredReader(
                    Stream.concat(Stream.of(new Layer(from.plainReader())), folders.stream())
                            .toList(),
                    () -> roots);
        };
        return repeat(
                () -> from.oldest().isEmpty() ? push.run() : from.readThrough(readers, push),
                missing -> LayeredReader.Missing.is(Constants.OBJ_TREE, missing)
                        ? fetchUntil(() -> withTrees(from.plainReader()), missing.getObjectId(), trees)
                        : fetchObject(
                                missing.getObjectId(),
                                () -> missing instanceof Pushing.Incomplete all ? all.ids() : Set.of()));
    }

    private ObjectReader withTrees(ObjectReader local) {
        return layered(Optional.of(local), trees.flatMap(PartialHistory::reader));
    }

    @FunctionalInterface
    private interface Remedy {
        /** Whether the object is here now. */
        boolean supplies(MissingObjectException missing) throws IOException;
    }

    private static <T> T repeat(LocalWork<T> attempt, Remedy remedy) throws IOException {
        Set<ObjectId> missed = new HashSet<>();
        while (true) {
            try {
                return attempt.run();
            } catch (MissingObjectException e) {
                if (!missed.add(e.getObjectId()) || !remedy.supplies(e)) {
                    throw e;
                }
            }
        }
    }

    /** @param others objects that will be missed next, for the same fetch */
    private boolean fetchObject(ObjectId id, LocalWork<Set<ObjectId>> others) throws IOException {
        if (trees.isPresent() && !own.isComplete()) {
            Set<ObjectId> ids = new HashSet<>(others.run());
            ids.add(id);
            remote.tryFetch(own, ids);
        }
        return fetchUntil(own.store()::plainReader, id, Optional.empty());
    }

    /** Returns false once the whole history is here without the object. */
    private boolean fetchUntil(Supplier<ObjectReader> readers, ObjectId id, Optional<PartialHistory> partial)
            throws IOException {
        while (true) {
            long seen = fetches.get();
            boolean last = own.isComplete()
                    || partial.filter(PartialHistory::isComplete).isPresent();
            boolean found = read(readers, reader -> reader.has(id));
            if (found || last) {
                return found;
            }
            fetchMore(seen, partial);
        }
    }

    /** Does nothing if another thread has fetched since the caller looked. */
    private void fetchMore(long seen, Optional<PartialHistory> partial) throws IOException {
        fetching.lock();
        try {
            if (fetches.get() == seen) {
                if (partial.isEmpty() || !partial.get().extend(trusted)) {
                    remote.fetch(own.store(), own.deeper(), trusted);
                }
                fetches.incrementAndGet();
            }
        } finally {
            fetching.unlock();
        }
    }

    private static ObjectReader layered(Optional<ObjectReader> first, Optional<ObjectReader> second) {
        return new LayeredReader(
                Stream.concat(first.stream(), second.stream()).map(Layer::new).toList(), Set::of);
    }

    private static <T> T read(Supplier<ObjectReader> readers, RepeatableRead<T> reading) throws IOException {
        try (ObjectReader reader = readers.get()) {
            return reading.with(reader);
        }
    }

    @Override
    public void close() {
        commits.ifPresent(PartialHistory::close);
        trees.ifPresent(PartialHistory::close);
    }
}
