package dev.holdpoint.git;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.TlsPreference;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import org.eclipse.jgit.errors.TransportException;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.transport.SshTransport;
import org.eclipse.jgit.transport.Transport;
import org.eclipse.jgit.transport.TransportHttp;
import org.eclipse.jgit.transport.URIish;

/** Runs fetches and pushes against one Git remote, one at a time. */
final class GitTransport implements AutoCloseable {
    static {
        // The JDK closes an idle connection after five seconds, and a new one costs two more round trips.
        System.getProperties().putIfAbsent("http.keepAlive.time.server", "30");
    }

    private final GitRemote remote;
    private final CapabilityCache capabilities;
    private final URI url;
    private final Optional<SSLSocketFactory> trust;

    /** For an ssh URL alone: whoever speaks https loads nothing of the library behind it. */
    private Optional<SshLogin> login = Optional.empty();

    private final Supplier<Optional<GitRemote.Credential>> credentials;
    private Optional<GitRemote.Credential> credential = Optional.empty();

    private final ReentrantLock lock = new ReentrantLock();

    /**
     * @param credentials asked before each conversation
     * @throws Stalled when the remote's URL, CA, host key or our own key cannot be used
     */
    GitTransport(GitRemote remote, Supplier<Optional<GitRemote.Credential>> credentials) {
        this(remote, remote.checked(), credentials, remote.authority().map(Trust::in), new CapabilityCache());
    }

    private GitTransport(
            GitRemote remote,
            URI url,
            Supplier<Optional<GitRemote.Credential>> credentials,
            Optional<SSLSocketFactory> trust,
            CapabilityCache capabilities) {
        this.credentials = credentials;
        this.remote = remote;
        this.url = url;
        this.trust = trust;
        this.capabilities = capabilities;
        if (GitRemote.isSsh(url)) {
            use(credentials.get());
        } else {
            TlsPreference.setForUrlConnections();
        }
    }

    /** A transport that runs beside this one, and shares its HTTPS connections. */
    GitTransport sibling() {
        return new GitTransport(remote, url, credentials, trust, capabilities);
    }

    /** A new SSH key ends the session of the old one. */
    private void use(Optional<GitRemote.Credential> current) {
        if (GitRemote.isSsh(url) && (login.isEmpty() || !current.equals(credential))) {
            SshLogin next = new SshLogin(remote.as(current));
            leave();
            login = Optional.of(next);
        }
        credential = current;
    }

    /** What is said to the remote. */
    @FunctionalInterface
    interface Talk<T> {
        T over(Transport transport, TransportSession session) throws IOException;
    }

    /**
     * Speaks with the remote.
     *
     * @param local where objects go to and come from
     * @param mostBytes that the remote may send
     * @throws IOException when the local copy cannot be used
     */
    <T> T talk(Repository local, long mostBytes, Talk<T> talk) throws IOException {
        lock.lock();
        try {
            use(credentials.get());
            return attempt(local, mostBytes, talk, capabilities);
        } finally {
            lock.unlock();
        }
    }

    private <T> T attempt(Repository local, long mostBytes, Talk<T> talk, CapabilityCache cache) throws IOException {
        TransportSession session = new TransportSession(trust, remote.limits(), mostBytes, cache);
        try (Transport transport = Transport.open(local, new URIish(url.toString()))) {
            transport.setTimeout((int) remote.limits().silence().toSeconds());
            // A pack that leans on objects which are here is filled up with them: it would grow beyond what was sent.
            transport.setFetchThin(false);
            if (transport instanceof TransportHttp http) {
                http.setHttpConnectionFactory(session);
                // Never a CredentialsProvider: JGit would also ask it whether to trust an unknown certificate.
                credential.ifPresent(who -> http.setPreemptiveBasicAuthentication(who.user(), who.secret()));
            }
            if (transport instanceof SshTransport ssh) {
                login.orElseThrow().carry(ssh, session);
            }
            return talk.over(transport, session);
        } catch (TransportException e) {
            leave();
            cache.clear();
            if (session.hasOnlyCachedAnswer() && !TransportFailures.isOverload(e, session.lastStatus())) {
                // Only for a GET does the JDK replace a closed connection, and always report a refusal's status.
                return attempt(local, mostBytes, talk, new CapabilityCache());
            }
            throw TransportFailures.judge(e, session.lastStatus(), remote);
        } catch (URISyntaxException e) {
            throw new Stalled("The repository's URL cannot be read. Correct spec.url of the ChangeRepository.", e);
        }
    }

    private void leave() {
        if (login.isPresent()) {
            login.get().leave();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            leave();
        } finally {
            lock.unlock();
        }
    }
}
