package dev.holdpoint.git;

import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.CommitDraft;
import dev.holdpoint.ports.PushResult;
import dev.holdpoint.ports.RefMove;
import dev.holdpoint.ports.Refs;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.UntrustedRef;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * A {@link Repository} that caches the remote's refs briefly, for the controller, which decides nothing that an apply
 * depends on. Every step of a change reads the refs. This
 * process's own pushes are visible at once; others' are visible a moment later, to the poller and to reconciles alike.
 * The attestor and the apply pod never use it; they read from the source.
 */
public final class RecentRefs implements Repository {
    /** Longer than the usual pause between two polls. */
    private static final Duration LAST_POLL = Duration.ofSeconds(5);

    private final Repository source;
    private final long nanos;
    private final LongSupplier clock;

    /** Held while the remote is asked: before Java 24, {@code synchronized} would hold a processor's thread as well. */
    private final ReentrantLock lock = new ReentrantLock();

    private final CircuitBreaker breaker;

    /** The last failure of the remote. Callers that waited for that attempt share it. */
    private volatile Unavailable failure;

    private volatile Refs refs;
    private volatile long readAt;

    /** @param clock as {@link System#nanoTime} */
    public RecentRefs(Repository source, Duration atMost, LongSupplier clock) {
        this.source = source;
        this.nanos = atMost.toNanos();
        this.clock = clock;
        this.breaker = new CircuitBreaker(clock);
    }

    @Override
    public Refs fetch() {
        return breaker.call(this::recent);
    }

    /** Takes no lock, so it waits neither for a fetch nor for a push. */
    @Override
    public Refs lastFetched() {
        Refs last = refs;
        return last != null && clock.getAsLong() - readAt < LAST_POLL.toNanos() ? last : fetch();
    }

    private Refs recent() {
        Optional<Unavailable> before = Optional.ofNullable(failure);
        lock.lock();
        try {
            if (refs == null && !before.equals(Optional.ofNullable(failure))) {
                throw failure;
            }
            if (refs == null || clock.getAsLong() - readAt >= nanos) {
                long began = clock.getAsLong();
                refs = source.fetch();
                readAt = began;
            }
            return refs;
        } catch (Unavailable e) {
            refs = null;
            failure = e;
            throw e;
        } catch (RuntimeException e) {
            refs = null;
            throw e;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Repository ledger() {
        return source.ledger();
    }

    @Override
    public boolean lists(String ref) {
        return source.lists(ref);
    }

    @Override
    public UntrustedRef bring(Refs seen, String ref) {
        return source.bring(seen, ref);
    }

    @Override
    public UntrustedRef holding(Refs seen, String where, String commit) {
        return source.holding(seen, where, commit);
    }

    /** What came of it is known when all of it was done; else what was known before is old. */
    @Override
    public PushResult push(List<RefMove> moves) {
        boolean done = false;
        try {
            PushResult result = source.push(moves);
            done = result instanceof PushResult.Done;
            return result;
        } finally {
            pushed(moves.stream().filter(move -> lists(move.ref())).toList(), done);
        }
    }

    /** A fetch that was under way is waited for: it may have seen the refs before or after. */
    private void pushed(List<RefMove> moves, boolean done) {
        lock.lock();
        try {
            refs = done && refs != null ? refs.after(moves) : null;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public List<TreeEntry> tree(String commit, String folder) {
        return source.tree(commit, folder);
    }

    @Override
    public Optional<byte[]> file(String commit, String path) {
        return source.file(commit, path);
    }

    @Override
    public SortedMap<String, byte[]> files(String commit, Collection<String> paths) {
        return source.files(commit, paths);
    }

    @Override
    public boolean contains(String commit, String ancestor) {
        return source.contains(commit, ancestor);
    }

    @Override
    public List<String> mergeBases(String one, String other) {
        return source.mergeBases(one, other);
    }

    @Override
    public SortedMap<String, Integer> touched(String from, String to) {
        return source.touched(from, to);
    }

    @Override
    public Set<String> emails(String from, String to, Predicate<String> skipped) {
        return source.emails(from, to, skipped);
    }

    @Override
    public Optional<byte[]> mergeText(byte[] ancestor, byte[] ours, byte[] theirs) {
        return source.mergeText(ancestor, ours, theirs);
    }

    @Override
    public Map<String, String> renames(String from, String to) {
        return source.renames(from, to);
    }

    @Override
    public String diffFile(String path, String from, String to) {
        return source.diffFile(path, from, to);
    }

    @Override
    public String write(CommitDraft draft) {
        return source.write(draft);
    }

    @Override
    public byte[] commit(String id) {
        return source.commit(id);
    }

    @Override
    public List<SignedTag> tags(Refs seen, String prefix) {
        return source.tags(seen, prefix);
    }
}
