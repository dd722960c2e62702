package dev.holdpoint.git;

import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.scan.ModuleRefused;
import dev.holdpoint.ports.ModuleLogin;
import java.io.IOException;
import java.io.Serial;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.SSLSocketFactory;
import org.eclipse.jgit.errors.IncorrectObjectTypeException;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.errors.TransportException;
import org.eclipse.jgit.lib.AbbreviatedObjectId;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectIdRef;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.transport.FetchConnection;
import org.eclipse.jgit.transport.PackLock;
import org.eclipse.jgit.transport.RefSpec;
import org.eclipse.jgit.transport.Transport;
import org.eclipse.jgit.transport.TransportHttp;
import org.eclipse.jgit.transport.URIish;
import org.eclipse.jgit.transport.http.HttpConnection;
import org.eclipse.jgit.transport.http.HttpConnectionFactory;

/** Reads one commit of a module's Git repository over HTTPS. It contacts no other URL and follows no redirect. */
public final class ModuleRemote implements AutoCloseable {
    private static final long MAX_TRANSFER = 256L << 20;
    private static final GitRemote.Limits LIMITS = GitRemote.Limits.USUAL;

    private final String url;
    private final SSLSocketFactory tls;
    private final Optional<ModuleLogin> login;
    private final BoundedRepository local;

    /**
     * A ref as the server has it now.
     *
     * @param commit may be abbreviated if the kind is {@code COMMIT}
     */
    public record Revision(ModulePin.Kind kind, String commit, Ref ref) {}

    /** Signals an HTTP status other than success. */
    public static final class HttpFailure extends IOException {
        @Serial
        private static final long serialVersionUID = 1L;

        private final int status;

        HttpFailure(int status) {
            super("HTTP " + status);
            this.status = status;
        }

        public int status() {
            return status;
        }
    }

    /** Signals that a server shows a repository to anonymous clients and then refuses their fetch, as GitHub does to throttle them. */
    public static final class Throttled extends IOException {
        @Serial
        private static final long serialVersionUID = 1L;

        Throttled() {
            super("the server limits anonymous downloads");
        }
    }

    /** @param folder an empty folder for objects, which the caller deletes */
    public ModuleRemote(String url, SSLSocketFactory tls, Optional<ModuleLogin> login, Path folder) throws IOException {
        this.url = url.replaceFirst("/$", "");
        this.tls = tls;
        this.login = login;
        this.local = BoundedRepository.in(folder, LIMITS.object());
    }

    /**
     * Looks for a tag, then a branch, then a commit, as {@code git checkout} does in a new clone.
     *
     * @param ref empty for the default branch
     */
    public Revision resolve(String ref) throws IOException {
        if (ObjectId.isId(ref)) {
            ObjectId id = ObjectId.fromString(ref);
            return new Revision(
                    ModulePin.Kind.COMMIT, id.name(), new ObjectIdRef.Unpeeled(Ref.Storage.NETWORK, id.name(), id));
        }
        List<String> names = ref.isEmpty() || ref.equals(Constants.HEAD)
                ? List.of(Constants.HEAD)
                : List.of(
                        Constants.R_TAGS + ref.replaceFirst("^(refs/)?tags/", ""),
                        Constants.R_HEADS + ref.replaceFirst("^" + Constants.R_HEADS, ""));
        Optional<Ref> found = talk(
                names,
                0,
                connection -> names.stream()
                        .map(connection::getRef)
                        .filter(it -> it != null && it.getObjectId() != null)
                        .findFirst());
        if (found.isPresent()) {
            Ref at = found.get();
            return new Revision(
                    at.getName().startsWith(Constants.R_TAGS) ? ModulePin.Kind.RELEASE : ModulePin.Kind.BRANCH,
                    Objects.requireNonNullElse(at.getPeeledObjectId(), at.getObjectId())
                            .name(),
                    at);
        }
        if (!ref.matches("[0-9a-fA-F]{7,39}")) {
            throw missing(ref.isEmpty() ? "default branch" : "tag or branch " + ref);
        }
        return new Revision(ModulePin.Kind.COMMIT, ref, null);
    }

    /**
     * Fetches a revision, without its history if the server allows that.
     *
     * @param skipped files and folders to leave out
     * @return lists a path as {@code Repository.tree} does, until this remote is closed
     */
    public Function<String, List<TreeEntry>> fetch(Revision revision, Predicate<String> skipped) throws IOException {
        boolean fetched = false;
        try {
            fetched = revision.ref() != null
                    && talk(List.of(Constants.HEAD), 1, connection -> want(connection, List.of(revision.ref())));
        } catch (TransportException e) {
            // Some servers send only what a ref points at.
            if (revision.kind() != ModulePin.Kind.COMMIT) {
                throw e;
            }
        }
        if (!fetched) {
            talk(
                    List.of(Constants.R_HEADS + "*", Constants.R_TAGS + "*"),
                    0,
                    connection -> want(connection, connection.getRefs()));
        }
        ObjectId tree = tree(revision.commit());
        return path -> {
            try (ObjectReader reader = local.newObjectReader()) {
                return new TreeReading(reader, skipped).files(tree, path);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    private ObjectId tree(String commit) throws IOException {
        try (RevWalk walk = new RevWalk(local)) {
            Collection<ObjectId> ids = walk.getObjectReader().resolve(AbbreviatedObjectId.fromString(commit));
            if (ids.size() != 1) {
                throw missing("unambiguous commit " + commit);
            }
            return walk.parseCommit(ids.iterator().next()).getTree();
        } catch (MissingObjectException | IncorrectObjectTypeException e) {
            throw missing("commit " + commit);
        }
    }

    private static boolean want(FetchConnection connection, Collection<Ref> refs) throws IOException {
        connection.fetch(NullProgressMonitor.INSTANCE, refs, Set.of(), null);
        for (PackLock lock : connection.getPackLocks()) {
            lock.unlock();
        }
        return true;
    }

    private ModuleRefused missing(String what) {
        return new ModuleRefused(url + " has no " + what + ".", "Correct the `ref`.");
    }

    private interface Exchange<T> {
        T over(FetchConnection connection) throws IOException;
    }

    /** @param depth 0 for the whole history */
    private <T> T talk(List<String> refs, int depth, Exchange<T> exchange) throws IOException {
        TransportSession session = new TransportSession(Optional.of(tls), LIMITS, MAX_TRANSFER, new CapabilityCache());
        AtomicBoolean advertised = new AtomicBoolean();
        try (TransportHttp transport = (TransportHttp) Transport.open(local, new URIish(url))) {
            transport.setTimeout((int) LIMITS.silence().toSeconds());
            transport.setHttpConnectionFactory(confined(session, advertised));
            login.ifPresent(it -> transport.setPreemptiveBasicAuthentication(it.user(), it.token()));
            if (depth > 0) {
                transport.setDepth(depth);
            }
            try (FetchConnection connection = transport.openFetch(refs.stream()
                    .map(name -> new RefSpec(name, RefSpec.WildcardMode.ALLOW_MISMATCH))
                    .toList())) {
                return exchange.over(connection);
            }
        } catch (TransportException e) {
            if (TransportFailures.isTooMuch(e)) {
                throw new ModuleRefused(
                        url + " sends more than the limit of " + (MAX_TRANSFER >> 20) + " MiB, or a file of more than "
                                + (LIMITS.object() >> 20) + " MiB.",
                        "Copy the module into the repository.");
            }
            if (login.isEmpty()
                    && ((advertised.get() && session.lastStatus() == HttpURLConnection.HTTP_UNAUTHORIZED)
                            || String.valueOf(e.getMessage()).contains("unauthenticated downloads"))) {
                throw new Throttled();
            }
            throw session.lastStatus() >= HttpURLConnection.HTTP_MULT_CHOICE
                    ? new HttpFailure(session.lastStatus())
                    : e;
        } catch (URISyntaxException e) {
            throw new ModuleRefused("its URL cannot be read.", "Correct the source.");
        }
    }

    /**
     * Git's dumb protocol lets a server name other servers for objects, so only the two URLs of the smart one are allowed.
     *
     * @param advertised set at the second URL, which follows a successful request for the first
     */
    private HttpConnectionFactory confined(TransportSession session, AtomicBoolean advertised) {
        return new HttpConnectionFactory() {
            @Override
            public HttpConnection create(URL to, Proxy proxy) throws IOException {
                if (!Set.of(url + "/info/refs?service=git-upload-pack", url + "/git-upload-pack")
                        .contains(to.toString())) {
                    throw new IOException("the server does not speak Git's smart HTTP protocol");
                }
                advertised.set(to.getQuery() == null);
                return session.create(to, proxy);
            }

            @Override
            public HttpConnection create(URL to) throws IOException {
                return create(to, Proxy.NO_PROXY);
            }
        };
    }

    @Override
    public void close() {
        local.close();
    }
}
