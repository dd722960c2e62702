package dev.holdpoint.git;

import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.transport.FetchConnection;
import org.eclipse.jgit.transport.PackLock;
import org.eclipse.jgit.transport.Transport;

/**
 * Lists the remote's refs, then fetches their objects.
 */
final class Fetching {
    private final Transport transport;
    private final BoundedRepository local;
    private final GitRemote remote;

    private final FetchDepth depth;

    Fetching(Transport transport, BoundedRepository local, GitRemote remote, FetchDepth depth) {
        this.depth = depth;
        this.transport = transport;
        this.local = local;
        this.remote = remote;
    }

    /**
     * Lists the refs of the scope and fetches those that are wanted, by name and object id.
     *
     * @param keepOthers whether objects that were kept before and are not wanted now stay
     */
    SortedMap<String, String> fetch(RefScope scope, BiPredicate<String, String> wanted, boolean keepOthers)
            throws IOException {
        try (FetchConnection connection = depth.open(transport, scope)) {
            SortedMap<String, Ref> advertised = advertised(connection.getRefs(), scope);
            Set<String> kept = local.kept();
            Set<String> keep = new HashSet<>(keepOthers ? kept : Set.of());
            Map<String, Ref> missing = new LinkedHashMap<>();
            SortedMap<String, String> names = new TreeMap<>();
            advertised.forEach((name, ref) -> {
                String id = ref.getObjectId().name();
                names.put(name, id);
                if (wanted.test(name, id)) {
                    keep.add(id);
                    // A pack that was lost since, however that came about, is fetched again.
                    if (!kept.contains(id)
                            || depth.deepens()
                            || !local.getObjectDatabase().has(ref.getObjectId())) {
                        missing.put(id, ref);
                    }
                }
            });
            depth.fetch(connection, names, missing.values());
            local.keep(kept, keep);
            for (PackLock lock : connection.getPackLocks()) {
                lock.unlock();
            }
            return names;
        }
    }

    /** Of branches of agents as many are told as of other refs; who is not told is brought by name. */
    private SortedMap<String, Ref> advertised(Collection<Ref> refs, RefScope scope) {
        int most = remote.limits().refs();
        SortedMap<String, Ref> others = new TreeMap<>();
        SortedMap<String, Ref> agents = new TreeMap<>();
        for (Ref ref : refs) {
            if (scope.holds(ref.getName()) && ref.getObjectId() != null) {
                (ref.getName().startsWith(RefNames.AGENTS) ? agents : others).put(ref.getName(), ref);
            }
        }
        if (others.size() > most) {
            throw new Stalled("The remote " + remote.shown() + " has " + others.size() + " refs below "
                    + String.join(
                            ", ",
                            scope.prefixes().stream()
                                    .filter(it -> !it.equals(RefNames.AGENTS))
                                    .toList())
                    + "; at most " + most + " are read. Delete old ones.");
        }
        agents.entrySet().stream().limit(most).forEach(agent -> others.put(agent.getKey(), agent.getValue()));
        return others;
    }
}
