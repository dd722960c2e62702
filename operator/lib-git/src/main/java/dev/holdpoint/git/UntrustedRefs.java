package dev.holdpoint.git;

import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.UntrustedRef;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Keeps refs that many may push (branches of agents, pull requests, tags) from standing in everybody's way. A branch is
 * brought when a change needs it. Tags are brought together; when they are more than is read, they by halves, until those
 * that are too much are known by name. Who was too much is told so and not asked for again while nothing changed. Safe for
 * many threads.
 */
final class UntrustedRefs {
    /** Branches that are looked into for a commit that is the head of none. */
    private static final int LOOKS = 32;

    private static final int MAX_REMEMBERED = 10_000;

    private final GitRemote remote;
    private final QuarantineStore store;
    private final Line line;
    private final RefScope scope;
    private final FollowedRefs followed;
    private final LargeFiles.Search largeFiles;

    /** By object id of a ref that is refused: its large files. */
    private final Map<String, List<String>> culprits = new ConcurrentHashMap<>();

    /** By object id: how many bytes it could have brought when it was too much. */
    private final Map<String, Long> tooMuch = new ConcurrentHashMap<>();

    /** What may come is measured and comes under it, so that many passes at once do not each take all of it. */
    private final ReentrantLock one = new ReentrantLock();

    UntrustedRefs(
            GitRemote remote,
            QuarantineStore store,
            Line line,
            RefScope scope,
            LargeFiles.Search largeFiles,
            FollowedRefs followed) {
        this.followed = followed;
        this.largeFiles = largeFiles;
        this.remote = remote;
        this.store = store;
        this.line = line;
        this.scope = scope;
    }

    /** One conversation with the remote about guests. */
    @FunctionalInterface
    interface Line {
        /** @param mostBytes that it may bring */
        Came ask(RefScope scope, BiPredicate<String, String> wanted, long mostBytes);
    }

    /** What came of it. */
    sealed interface Came {
        /** All that was wanted is here; all refs of the scope, by name. */
        record All(SortedMap<String, String> refs) implements Came {}

        /** Nothing: more bytes than it may bring. */
        record TooMany() implements Came {}

        /** Nothing: one object is larger than is read, whatever else it may bring. */
        record TooLarge() implements Came {}
    }

    /** @param trusted all refs of the scope, of which those that are no guests were read */
    Refs refs(Refs trusted) throws IOException {
        SortedMap<String, String> listed = trusted.byName();
        Set<String> tags = new HashSet<>();
        listed.forEach((name, id) -> {
            if (name.startsWith(RefNames.TAGS)) {
                tags.add(id);
            }
        });
        tags.removeAll(store.current().kept());
        if (!tags.isEmpty()) {
            one.lock();
            try {
                findOut(List.copyOf(tags), store.tags());
            } finally {
                one.unlock();
            }
            tags.removeAll(store.current().kept());
        }
        SortedMap<String, String> read = new TreeMap<>();
        SortedMap<String, String> unread = new TreeMap<>(trusted.unread());
        for (Map.Entry<String, String> ref : listed.entrySet()) {
            boolean missing = ref.getKey().startsWith(RefNames.TAGS) && tags.contains(ref.getValue());
            (missing ? unread : read).put(ref.getKey(), missing ? words(ref.getKey(), ref.getValue()) : ref.getValue());
        }
        return new Refs(read, unread);
    }

    /** Agents' branches neither stand in the list that is asked for here, nor take from what tags may bring. */
    private void findOut(List<String> ids, long allowance) throws IOException {
        List<String> open = new ArrayList<>(ids);
        open.removeIf(id -> tooMuch.getOrDefault(id, 0L) >= allowance);
        if (open.isEmpty()) {
            return;
        }
        Set<String> wanted = Set.copyOf(open);
        Came came =
                line.ask(scope.tags(), (name, id) -> name.startsWith(RefNames.TAGS) && wanted.contains(id), allowance);
        if (came instanceof Came.All) {
            return;
        }
        if (open.size() == 1) {
            remember(open.getFirst(), came, allowance);
            return;
        }
        findOut(open.subList(0, open.size() / 2), allowance);
        findOut(open.subList(open.size() / 2, open.size()), allowance);
    }

    UntrustedRef bring(Refs seen, String ref) throws IOException {
        Optional<String> known = known(seen, ref);
        if (known.isPresent() && store.current().kept().contains(known.get())) {
            return new UntrustedRef.Here(known.get());
        }
        one.lock();
        try {
            return ask(seen, ref);
        } finally {
            one.unlock();
        }
    }

    private UntrustedRef ask(Refs seen, String ref) throws IOException {
        Optional<String> told = pointsAt(seen, ref);
        if (told.isEmpty()) {
            return new UntrustedRef.Missing("the branch does not exist");
        }
        String id = told.get();
        if (store.current().kept().contains(id)) {
            return new UntrustedRef.Here(id);
        }
        long allowance = store.allowance();
        long before = tooMuch.getOrDefault(id, 0L);
        if (before >= allowance) {
            return tooMuch(ref, id, before);
        }
        return switch (line.ask(RefScope.only(ref), (name, now) -> name.equals(ref), allowance)) {
            case Came.All all -> here(id, Optional.ofNullable(all.refs().get(ref)));
            case Came.TooMany many -> tooMuch(ref, id, many, allowance);
            case Came.TooLarge large -> tooMuch(ref, id, large, allowance);
        };
    }

    /** Whoever has no list of agents' branches, or not all of it, asks where this one points before anything of it comes. */
    Optional<String> pointsAt(Refs seen, String ref) throws IOException {
        Optional<String> known = known(seen, ref);
        if (known.isPresent()) {
            return known;
        }
        Optional<String> tip = Optional.ofNullable(names(RefScope.only(ref)).get(ref));
        tip.filter(any -> !scope.holds(ref)).ifPresent(it -> followed.found(ref, it));
        return tip;
    }

    private Optional<String> known(Refs seen, String ref) {
        return scope.holds(ref) ? seen.at(ref) : followed.tip(ref);
    }

    /** The list has a bound of its own: it is asked for even when there is room for nothing more. */
    private SortedMap<String, String> names(RefScope which) throws IOException {
        return switch (line.ask(
                which, (name, id) -> false, remote.limits().untrustedRefs().each())) {
            case Came.All all -> all.refs();
            case Came.TooMany many -> throw unlisted();
            case Came.TooLarge large -> throw unlisted();
        };
    }

    private static Unavailable unlisted() {
        return new Unavailable("The server has too many agent branches. Delete old ones; Holdpoint then tries again.");
    }

    private static UntrustedRef here(String told, Optional<String> now) {
        if (now.isEmpty()) {
            return new UntrustedRef.Missing("the branch does not exist");
        }
        if (!told.equals(now.get())) {
            throw new Unavailable("The branch moved while it was read.");
        }
        return new UntrustedRef.Here(told);
    }

    private UntrustedRef tooMuch(String ref, String id, Came came, long allowance) {
        remember(id, came, allowance);
        return tooMuch(ref, id, came instanceof Came.TooLarge ? Long.MAX_VALUE : allowance);
    }

    /** Only who exceeds what one may have is refused; for want of room beside others it waits. */
    private UntrustedRef tooMuch(String ref, String id, long allowed) {
        long each = remote.limits().untrustedRefs().each();
        if (allowed < each) {
            throw new Unavailable(Pushing.words(ref, "") + " must wait. Branches of agents and pull requests take "
                    + (remote.limits().untrustedRefs().together() - allowed)
                    + " bytes or more of their shared size limit. Delete old ones; Holdpoint then tries again.");
        }
        return new UntrustedRef.TooMuch(words(ref, id));
    }

    private void remember(String id, Came came, long allowance) {
        if (tooMuch.size() >= MAX_REMEMBERED) {
            tooMuch.clear();
            culprits.clear();
        }
        tooMuch.put(id, came instanceof Came.TooLarge ? Long.MAX_VALUE : allowance);
    }

    /**
     * @param where as {@code Repository.holding} takes it
     * @param contains whether the commit is reachable from a tip that is here
     */
    UntrustedRef holding(Refs seen, String where, String commit, Predicate<String> contains) throws IOException {
        if (!where.endsWith("/")) {
            boolean polled = followed.tip(where).isPresent();
            UntrustedRef found = within(seen, where, commit, contains);
            // The forge can report a push before the next poll does.
            return !(found instanceof UntrustedRef.Here) && polled && followed.forget(where)
                    ? within(seen, where, commit, contains)
                    : found;
        }
        SortedMap<String, String> branches = new TreeMap<>();
        if (scope.holds(where)) {
            seen.below(where).forEach(name -> branches.put(name, seen.byName().get(name)));
        } else {
            branches.putAll(names(RefScope.below(where)));
        }
        Refs now = new Refs(branches);
        Optional<String> head = branches.entrySet().stream()
                .filter(branch -> branch.getValue().equals(commit))
                .map(Map.Entry::getKey)
                .findFirst();
        if (head.isPresent()) {
            return bring(now, head.get());
        }
        for (String name : branches.keySet().stream().limit(LOOKS).toList()) {
            if (bring(now, name) instanceof UntrustedRef.Here(var tip) && contains.test(tip)) {
                return new UntrustedRef.Here(commit);
            }
        }
        return new UntrustedRef.Missing(
                branches.size() > LOOKS
                        ? "it is not the head of any branch, and only " + LOOKS
                                + " branches are searched; name its branch in source.git.ref"
                        : "no branch contains it");
    }

    private UntrustedRef within(Refs seen, String branch, String commit, Predicate<String> contains)
            throws IOException {
        return switch (bring(seen, branch)) {
            case UntrustedRef.Here(var tip)
            when tip.equals(commit) || contains.test(tip) -> new UntrustedRef.Here(commit);
            case UntrustedRef.Here here -> new UntrustedRef.Missing("the branch does not contain the commit");
            case UntrustedRef.Missing missing -> missing;
            case UntrustedRef.TooMuch much -> much;
        };
    }

    /** Searches for the large files once for each refused id. */
    private String words(String ref, String id) {
        long each = remote.limits().untrustedRefs().each();
        List<String> files = culprits.get(id);
        if (files == null) {
            Came came = tooMuch.getOrDefault(id, 0L) == Long.MAX_VALUE ? new Came.TooLarge() : new Came.TooMany();
            files = tooMuch.containsKey(id) ? largeFiles.in(ref, came, each) : List.of();
            culprits.put(id, files);
        }
        return LargeFiles.sentence(ref, files, remote.limits(), each);
    }
}
