package dev.holdpoint.git;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectIdRef;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.transport.FetchConnection;
import org.eclipse.jgit.transport.FilterSpec;
import org.eclipse.jgit.transport.PackLock;
import org.eclipse.jgit.transport.Transport;

/** A store with the newest commits of each ref, and the fetches that fill it. One fetch runs at a time. */
final class ShallowCopy {
    /** With protocol 0, JGit fails a fetch with a depth once it has offered 32 commits over HTTPS, or 64 over SSH. */
    private static final int MOST_OFFERED = 31;

    private static final int UNLIMITED = Integer.MAX_VALUE;

    private final BoundedRepository store;
    private final FilterSpec filter;
    private final int growth;

    /** Grows only when a deeper fetch has succeeded, so history that is too large does not stop the polls. */
    private volatile int depth;

    private volatile Map<String, String> lastListed = Map.of();

    /** @param growth the factor by which {@link #deeper} multiplies the depth */
    ShallowCopy(BoundedRepository store, FilterSpec filter, int depth, int growth) {
        this.store = store;
        this.filter = filter;
        this.depth = depth;
        this.growth = growth;
    }

    BoundedRepository store() {
        return store;
    }

    /** Whether no deeper fetch can bring more. The history of a deleted branch may still be incomplete. */
    boolean isComplete() {
        return depth == UNLIMITED || store.oldest().isEmpty();
    }

    /** A fetch of the refs that have moved. */
    FetchDepth newest() {
        return new Fetch(1);
    }

    /** A fetch of older commits of all refs. */
    FetchDepth deeper() {
        return new Fetch(growth);
    }

    /** Fetches objects by id: a commit or a tree with all its files, but without history. Not every server allows it. */
    void fetchObjects(Transport transport, RefScope scope, Set<ObjectId> ids) throws IOException {
        transport.setDepth(1);
        try (FetchConnection connection = open(transport, new RefScope(scope.names(), List.of()), Set.of())) {
            receive(
                    connection,
                    ids.stream()
                            .<Ref>map(id -> new ObjectIdRef.Unpeeled(Ref.Storage.NETWORK, id.name(), id))
                            .toList());
            for (PackLock lock : connection.getPackLocks()) {
                lock.unlock();
            }
        }
    }

    /** JGit offers the remote every commit that it can reach from a local ref, so it is shown only these. */
    private FetchConnection open(Transport transport, RefScope scope, Set<ObjectId> offered) throws IOException {
        return store.readThrough(
                () -> new LayeredReader(
                        List.of(new LayeredReader.Layer(store.plainReader(), (reader, id) -> offered.contains(id))),
                        () -> offered),
                () -> transport.openFetch(scope.specs()));
    }

    /** JGit rewrites the shallow file before the pack arrives, so a failed fetch leaves a wrong one. */
    private void receive(FetchConnection connection, Collection<Ref> refs) throws IOException {
        store.markShallow();
        try {
            connection.fetch(NullProgressMonitor.INSTANCE, refs, Set.of(), null);
        } finally {
            store.markShallow();
        }
    }

    private final class Fetch implements FetchDepth {
        private final int factor;
        private final Set<ObjectId> offered = new HashSet<>();
        private List<String> required = List.of();
        private int asked;

        Fetch(int factor) {
            this.factor = factor;
        }

        @Override
        public FetchConnection open(Transport transport, RefScope scope) throws IOException {
            required = scope.names();
            asked = (int) Math.min((long) factor * depth, UNLIMITED);
            transport.setDepth(asked);
            transport.setFilterSpec(filter);
            return ShallowCopy.this.open(transport, scope, offered);
        }

        @Override
        public boolean deepens() {
            return factor > 1;
        }

        @Override
        public void fetch(FetchConnection connection, Map<String, String> listed, Collection<Ref> missing)
                throws IOException {
            if (!missing.isEmpty()) {
                likelyParents(listed, missing).limit(MOST_OFFERED).forEach(offered::add);
                receive(connection, missing);
            }
            depth = asked;
            lastListed = listed;
        }

        /** The remote sends a commit's whole tree unless one of its parents is offered, or a descendant of one. */
        private Stream<ObjectId> likelyParents(Map<String, String> listed, Collection<Ref> missing) throws IOException {
            Set<String> kept = store.kept();
            Set<String> current = Set.copyOf(listed.values());
            return Stream.of(
                            required.stream().map(lastListed::get),
                            missing.stream().map(ref -> lastListed.get(ref.getName())),
                            kept.stream().filter(id -> !current.contains(id)),
                            kept.stream())
                    .flatMap(ids -> ids)
                    .filter(Objects::nonNull)
                    .filter(kept::contains)
                    .distinct()
                    .map(ObjectId::fromString);
        }
    }
}
