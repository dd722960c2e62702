package dev.holdpoint.git;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.transport.FilterSpec;
import org.eclipse.jgit.util.FileUtils;

/**
 * The history of the trusted refs without files, as in a partial clone. Nothing is fetched until a read needs it. One thread calls
 * {@link #extend} at a time; any thread may read.
 */
final class PartialHistory implements AutoCloseable {
    private static final int FIRST_DEPTH = 64;
    private static final int GROWTH = 8;

    /** Each fetch adds a pack. JGit cannot repack a store with missing objects, so a new store replaces it. */
    private static final int MOST_FETCHES = 256;

    private final Path folder;
    private final String filter;
    private final BoundedRepository own;
    private final RemoteObjects remote;
    private volatile Optional<State> state = Optional.empty();

    /** Stays readable for reads that began before it was replaced. */
    private Optional<BoundedRepository> replaced = Optional.empty();

    private int stores;

    /** @param behind the oldest commits of the full copy when this one was last fetched */
    private record State(ShallowCopy copy, Set<ObjectId> behind, int fetches) {}

    /**
     * @param filter as for {@code git fetch --filter}
     * @param own the shallow copy with all files, whose history this one continues
     */
    PartialHistory(Path folder, String filter, BoundedRepository own, RemoteObjects remote) {
        this.folder = folder;
        this.filter = filter;
        this.own = own;
        this.remote = remote;
    }

    Optional<ObjectReader> reader() {
        return state.map(it -> it.copy().store().plainReader());
    }

    /** Whether the two copies together have every commit. A ref that moves by a few commits leaves no gap between them. */
    boolean isComplete() {
        return state.filter(
                        it -> it.behind().containsAll(own.oldest()) && it.copy().isComplete())
                .isPresent();
    }

    /** Catches up with the refs, or else fetches older commits. Returns false if the server does not send them. */
    boolean extend(BiPredicate<String, String> wanted) throws IOException {
        State before = state.isEmpty() || state.get().fetches() >= MOST_FETCHES ? empty() : state.get();
        ShallowCopy copy = before.copy();
        Set<ObjectId> oldest = own.oldest();
        boolean deeper = before.behind().containsAll(oldest);
        if (!remote.tryFetch(copy.store(), deeper ? copy.deeper() : copy.newest(), wanted)) {
            return false;
        }
        state = Optional.of(new State(copy, oldest, before.fetches() + 1));
        return true;
    }

    private State empty() throws IOException {
        replaced.ifPresent(BoundedRepository::close);
        replaced = state.map(it -> it.copy().store());
        Path place = folder.resolve(Integer.toString(stores++ % 2));
        FileUtils.delete(place.toFile(), FileUtils.RECURSIVE | FileUtils.SKIP_MISSING);
        State empty = new State(
                new ShallowCopy(
                        BoundedRepository.in(place, own.largest()),
                        FilterSpec.fromFilterLine(filter),
                        FIRST_DEPTH,
                        GROWTH),
                Set.of(),
                0);
        state = Optional.of(empty);
        return empty;
    }

    @Override
    public void close() {
        replaced.ifPresent(BoundedRepository::close);
        state.ifPresent(it -> it.copy().store().close());
    }
}
