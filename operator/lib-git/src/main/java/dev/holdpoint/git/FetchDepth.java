package dev.holdpoint.git;

import java.io.IOException;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.transport.FetchConnection;
import org.eclipse.jgit.transport.Transport;

/** How much of each ref's history is fetched. Every read gives the same answer at any depth. */
sealed interface FetchDepth {

    FetchDepth FULL = new Full();

    /** Work on local objects that can be repeated. */
    @FunctionalInterface
    interface Attempt<T> {
        T run() throws IOException;
    }

    /** Comes before the connection is opened, which copies the transport's settings. */
    void limit(Transport transport);

    /** Whether a ref that is already here needs no further fetch. */
    boolean covers(String id);

    void fetch(Transport transport, FetchConnection connection, Collection<Ref> refs) throws IOException;

    /** @throws MissingObjectException only if the object is missing from the whole history */
    <T> T read(Attempt<T> attempt) throws IOException;

    /** All history, at once. */
    record Full() implements FetchDepth {

        @Override
        public void limit(Transport transport) {
            // JGit's default.
        }

        @Override
        public boolean covers(String id) {
            return true;
        }

        @Override
        public void fetch(Transport transport, FetchConnection connection, Collection<Ref> refs) throws IOException {
            connection.fetch(NullProgressMonitor.INSTANCE, refs, Set.of(), null);
        }

        @Override
        public <T> T read(Attempt<T> attempt) throws IOException {
            return attempt.run();
        }
    }

    /**
     * The newest commits, and twice as many whenever a read misses an object. Reads never treat the oldest fetched commit
     * as a root, so a check cannot pass because history is missing.
     */
    final class Shallow implements FetchDepth {

        /** A preview commit, its change commit, the base, and the parent that a merge base search reads. */
        private static final int FIRST = 4;

        private static final int UNLIMITED = Integer.MAX_VALUE;

        private final BoundedRepository own;
        private final Runnable fetchAgain;
        private final AtomicInteger wanted = new AtomicInteger(FIRST);
        private final Set<Tip> fetched = ConcurrentHashMap.newKeySet();

        /** The depth of the last fetch; unlimited if it left nothing out. */
        private volatile int reached = UNLIMITED;

        private record Tip(String id, int depth) {}

        /** @param fetchAgain fetches all trusted refs */
        Shallow(BoundedRepository own, Runnable fetchAgain) {
            this.own = own;
            this.fetchAgain = fetchAgain;
        }

        @Override
        public void limit(Transport transport) {
            transport.setDepth(wanted.get());
        }

        @Override
        public boolean covers(String id) {
            return fetched.contains(new Tip(id, wanted.get()));
        }

        @Override
        public void fetch(Transport transport, FetchConnection connection, Collection<Ref> refs) throws IOException {
            int depth = transport.getDepth();
            // JGit updates the shallow file before the pack arrives, so a failed fetch leaves a wrong one.
            own.markShallow(Set.of());
            connection.fetch(NullProgressMonitor.INSTANCE, refs, Set.of(), null);
            Set<String> tips =
                    refs.stream().map(ref -> ref.getObjectId().name()).collect(Collectors.toSet());
            reached = own.markShallow(tips) ? depth : UNLIMITED;
            tips.forEach(id -> fetched.add(new Tip(id, depth)));
        }

        @Override
        public <T> T read(Attempt<T> attempt) throws IOException {
            int tried = 0;
            while (true) {
                int depth = Math.max(tried, reached);
                try {
                    return attempt.run();
                } catch (MissingObjectException e) {
                    if (depth == UNLIMITED) {
                        throw e;
                    }
                }
                tried = (int) Math.min(2L * depth, UNLIMITED);
                wanted.accumulateAndGet(tried, Math::max);
                fetchAgain.run();
            }
        }
    }
}
