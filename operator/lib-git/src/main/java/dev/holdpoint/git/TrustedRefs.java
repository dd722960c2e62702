package dev.holdpoint.git;

import dev.holdpoint.git.UntrustedRefs.Came;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.Refs;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;

/**
 * Fetches the refs that every poll needs: the base branch, the ledger, Holdpoint's own branches and those of modules. When
 * they exceed a limit together, they are fetched by halves until each ref that is too large is known by name. Such a ref is
 * not fetched again until it moves. One thread calls {@link #fetch} at a time.
 */
final class TrustedRefs {
    private final GitRemote remote;
    private final BoundedRepository own;
    private final RefScope scope;
    private final Fetch fetch;
    private final LargeFiles.Search largeFiles;

    /** By the object id that a ref points at: the sentence that says why it is not fetched. */
    private final Map<String, String> tooLarge = new ConcurrentHashMap<>();

    /** One fetch from the remote. */
    @FunctionalInterface
    interface Fetch {
        /** @param keepOthers whether objects that this fetch does not want stay in the local copy */
        Came of(BiPredicate<String, String> wanted, boolean keepOthers);
    }

    TrustedRefs(GitRemote remote, BoundedRepository own, RefScope scope, Fetch fetch, LargeFiles.Search largeFiles) {
        this.remote = remote;
        this.own = own;
        this.scope = scope;
        this.fetch = fetch;
        this.largeFiles = largeFiles;
    }

    /**
     * All refs of the scope. A ref that is too large is listed as usual, and as unread too.
     *
     * @throws Stalled when no change can proceed without a ref that is too large
     */
    Refs fetch() throws IOException {
        Came came = fetch.of(this::isWanted, false);
        if (!(came instanceof Came.All)) {
            isolateTooLarge();
            came = fetch.of(this::isWanted, false);
        }
        SortedMap<String, String> listed = listed(came);
        if (!tooLarge.isEmpty()) {
            tooLarge.keySet().retainAll(Set.copyOf(listed.values()));
        }
        SortedMap<String, String> unread = new TreeMap<>();
        listed.forEach((name, id) -> {
            if (!RefScope.isGuest(name) && tooLarge.containsKey(id)) {
                stopIfRequired(name, id);
                unread.put(name, tooLarge.get(id));
            }
        });
        return new Refs(listed, unread);
    }

    /** Why an object that a listed ref points at is not in the local copy. */
    Optional<String> whyMissing(String id) {
        return Optional.ofNullable(tooLarge.get(id));
    }

    boolean isWanted(String name, String id) {
        return !RefScope.isGuest(name) && !scope.isApart(name) && !tooLarge.containsKey(id);
    }

    /** The required refs come first: the others are built on them, and would each be too large with them. */
    private void isolateTooLarge() throws IOException {
        Set<String> kept = own.kept();
        SortedMap<String, String> listed = listed(fetch.of((name, id) -> false, true));
        listed.forEach(this::stopIfRequired);
        List<Map.Entry<String, String>> missing = listed.entrySet().stream()
                .filter(ref -> isWanted(ref.getKey(), ref.getValue()) && !kept.contains(ref.getValue()))
                .toList();
        isolate(missing.stream().filter(ref -> scope.requires(ref.getKey())).toList());
        isolate(missing.stream().filter(ref -> !scope.requires(ref.getKey())).toList());
    }

    private void isolate(List<Map.Entry<String, String>> refs) {
        if (refs.isEmpty()) {
            return;
        }
        Set<Map.Entry<String, String>> wanted = Set.copyOf(refs);
        Came came = fetch.of((name, id) -> wanted.contains(Map.entry(name, id)), true);
        if (came instanceof Came.All) {
            return;
        }
        if (refs.size() > 1) {
            isolate(refs.subList(0, refs.size() / 2));
            isolate(refs.subList(refs.size() / 2, refs.size()));
            return;
        }
        String name = refs.getFirst().getKey();
        String id = refs.getFirst().getValue();
        tooLarge.put(id, LargeFiles.sentence(name, largeFiles.in(name, came, transfer()), remote.limits(), transfer()));
        stopIfRequired(name, id);
    }

    private void stopIfRequired(String name, String id) {
        if (scope.requires(name) && tooLarge.containsKey(id)) {
            throw new Stalled(
                    "In " + remote.shown() + ", " + tooLarge.get(id)
                            + ". Remove the large files from that branch's history, or move the stacks to a smaller repository.");
        }
    }

    private SortedMap<String, String> listed(Came came) {
        if (came instanceof Came.All(var refs)) {
            return refs;
        }
        throw new Stalled("The remote " + remote.shown() + " exceeded the fetch limit (" + transfer()
                + " bytes in one fetch) while its branches moved, or in its list of refs. The fetch is tried again.");
    }

    private long transfer() {
        return remote.limits().transfer();
    }
}
