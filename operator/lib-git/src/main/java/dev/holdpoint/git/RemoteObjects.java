package dev.holdpoint.git;

import dev.holdpoint.git.UntrustedRefs.Came;
import java.util.Set;
import java.util.function.BiPredicate;
import org.eclipse.jgit.errors.TransportException;
import org.eclipse.jgit.lib.ObjectId;

/** Fetches objects from a remote into a local store, within the remote's limits. */
final class RemoteObjects {
    private final GitRemote remote;
    private final RefScope scope;
    private final GitTransport transport;
    private final CircuitBreaker breaker;

    /** @param breaker for the fetches of older history, which no poll covers */
    RemoteObjects(GitRemote remote, RefScope scope, GitTransport transport, CircuitBreaker breaker) {
        this.remote = remote;
        this.scope = scope;
        this.transport = transport;
        this.breaker = breaker;
    }

    /** See {@link Fetching#fetch}. A fetch that exceeds a limit is a result here, and no error. */
    Came refs(
            BoundedRepository into,
            FetchDepth depth,
            RefScope about,
            BiPredicate<String, String> wanted,
            boolean keepOthers,
            long mostBytes) {
        return talk(into, Math.min(mostBytes, remote.limits().transfer()), (line, session) -> {
            try {
                return new Came.All(new Fetching(line, into, remote, depth).fetch(about, wanted, keepOthers));
            } catch (TransportException e) {
                if (TransportFailures.isTooLarge(e)) {
                    return new Came.TooLarge();
                }
                if (TransportFailures.isTooMuch(e)) {
                    return new Came.TooMany();
                }
                throw e;
            }
        });
    }

    /** Fetches older history. The refs of the last poll stay. */
    void fetch(BoundedRepository into, FetchDepth depth, BiPredicate<String, String> wanted) {
        older(into, (line, session) -> new Fetching(line, into, remote, depth).fetch(scope, wanted, true));
    }

    /** Fetches with a filter. Returns false if that fails. */
    boolean tryFetch(BoundedRepository into, FetchDepth depth, BiPredicate<String, String> wanted) {
        return optional(into, (line, session) -> new Fetching(line, into, remote, depth).fetch(scope, wanted, false));
    }

    /** Fetches objects by id. Returns false if that fails. */
    boolean tryFetch(ShallowCopy into, Set<ObjectId> ids) {
        return optional(into.store(), (line, session) -> {
            into.fetchObjects(line, scope, ids);
            return ids;
        });
    }

    /**
     * A server that refuses a filter or an id may just close the connection, so a refusal looks like an outage. The caller goes on
     * with a plain fetch, which reports an outage.
     */
    private boolean optional(BoundedRepository into, GitTransport.Talk<?> talk) {
        return older(into, (line, session) -> {
            try {
                talk.over(line, session);
                return true;
            } catch (TransportException e) {
                if (TransportFailures.isTooMuch(e) || session.hasOnlyCachedAnswer()) {
                    throw e;
                }
                return false;
            }
        });
    }

    private <T> T older(BoundedRepository into, GitTransport.Talk<T> talk) {
        return breaker.call(() -> talk(into, remote.limits().transfer(), talk));
    }

    private <T> T talk(BoundedRepository into, long mostBytes, GitTransport.Talk<T> talk) {
        return LocalReading.locally(remote, () -> transport.talk(into, mostBytes, talk));
    }
}
