package dev.holdpoint.git;

import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.ports.CommitDraft;
import dev.holdpoint.ports.CommitStyle;
import dev.holdpoint.ports.PushResult;
import dev.holdpoint.ports.RefMove;
import dev.holdpoint.ports.Refs;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.UntrustedRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.eclipse.jgit.errors.TransportException;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.ObjectReader;

/**
 * The port of a repository on JGit: a bare object database in a folder that may be deleted at any time, and a remote
 * over https or ssh. One folder belongs to one process. Safe for many threads; one of them talks to the remote at a time.
 */
public final class JGitRepository implements Repository, AutoCloseable {
    private final GitRemote remote;
    private final RefScope scope;
    private final CommitStyle style;
    private final GitTransport gitTransport;

    /** What nobody's guests point at. */
    private final BoundedRepository own;

    /** All of it, and what is written here. */
    private final QuarantineStore local;

    private final TrustedRefs trustedRefs;
    private final UntrustedRefs untrustedRefs;

    private final FetchDepth depth;
    private final Optional<JGitRepository> ledger;

    /** The commit that the ledger's copy fetched last. */
    private volatile Optional<String> ledgerAt = Optional.empty();

    private final LocalReading reading;
    private final Repacker repacker;
    private final SingleFlight<Refs> fetches = new SingleFlight<>();
    private final CircuitBreaker breaker;

    /** All branches and tags of the remote. */
    public JGitRepository(Path folder, GitRemote remote) {
        this(folder, remote, RefScope.ALL);
    }

    /**
     * Opens the folder, or makes it.
     *
     * @param scope which refs are seen at all
     * @throws Stalled when the remote's URL, CA or keys cannot be used, or the folder not be written
     */
    public JGitRepository(Path folder, GitRemote remote, RefScope scope) {
        this(folder, remote, scope, CommitStyle.DEFAULT, remote::credential, System::nanoTime);
    }

    /** For tests of the background work. */
    static JGitRepository withClock(Path folder, GitRemote remote, RefScope scope, LongSupplier clock) {
        return new JGitRepository(folder, remote, scope, CommitStyle.DEFAULT, remote::credential, clock);
    }

    /** @param credential asked before each fetch and push, in place of the remote's own */
    public JGitRepository(
            Path folder,
            GitRemote remote,
            RefScope scope,
            CommitStyle style,
            Supplier<GitRemote.Credential> credential) {
        this(folder, remote, scope, style, () -> Optional.of(credential.get()), System::nanoTime);
    }

    private JGitRepository(
            Path folder,
            GitRemote remote,
            RefScope scope,
            CommitStyle style,
            Supplier<Optional<GitRemote.Credential>> credentials,
            LongSupplier clock) {
        this.style = style;
        this.remote = remote;
        this.scope = scope;
        this.gitTransport = new GitTransport(remote, credentials);
        try {
            Files.createDirectories(folder);
            this.own = BoundedRepository.in(folder, remote.limits().object());
            this.local = new QuarantineStore(
                    folder.resolve("guests"), own, remote.limits().untrustedRefs(), clock);
        } catch (IOException e) {
            throw new Stalled("The cache folder of " + remote.shown() + " cannot be written.", e);
        }
        this.breaker = new CircuitBreaker(clock);
        this.repacker = new Repacker(own, clock);
        // Below the quarantine's folder, which is emptied at each start.
        LargeFiles files = new LargeFiles(
                folder.resolve("guests"), own, gitTransport, remote.limits().object());
        LargeFiles.Search search = (ref, came, mostBytes) -> locally(() -> files.in(ref, came, mostBytes));
        this.trustedRefs = new TrustedRefs(remote, own, scope, this::fetchTrusted, search);
        this.untrustedRefs = new UntrustedRefs(remote, local, this::ask, scope, search);
        this.depth = scope.shallow() ? new FetchDepth.Shallow(own, this::fetch) : FetchDepth.FULL;
        this.ledger = scope.hasLedgerApart()
                ? Optional.of(new JGitRepository(
                        folder.resolve("ledger"),
                        remote,
                        new RefScope(List.of(LedgerFolder.BRANCH), List.of(), true),
                        style,
                        credentials,
                        clock))
                : Optional.empty();
        this.reading = new LocalReading(local::current, remote, depth, trustedRefs::whyMissing);
    }

    @Override
    public void close() {
        ledger.ifPresent(JGitRepository::close);
        gitTransport.close();
        repacker.close();
        local.close();
        own.close();
    }

    /** Something that is done on local objects. */
    @FunctionalInterface
    private interface Locally<T> {
        T done() throws IOException;
    }

    private <T> T locally(Locally<T> work) {
        try {
            return work.done();
        } catch (IOException e) {
            throw LocalReading.unusable(remote, e);
        }
    }

    @Override
    public Refs fetch() {
        return breaker.call(() -> fetches.look(this::ask));
    }

    private Refs ask() {
        return locally(() -> {
            Refs listed = trustedRefs.fetch();
            repacker.whenDue();
            return untrustedRefs.refs(ledger.isPresent() ? withLedger(listed, ledger.get()) : listed);
        });
    }

    /** Fetches the ledger if it has moved. It may have moved again since it was listed. */
    private Refs withLedger(Refs listed, JGitRepository copy) throws IOException {
        Optional<String> tip = listed.at(LedgerFolder.BRANCH);
        if (tip.isEmpty()
                || (tip.equals(ledgerAt) && copy.own.getObjectDatabase().has(ObjectId.fromString(tip.get())))) {
            return listed;
        }
        ledgerAt = copy.fetch().at(LedgerFolder.BRANCH);
        // No untrusted ref is fetched there, so nothing else removes the objects that appends have written.
        copy.local.allowance();
        return listed.after(List.of(new RefMove(LedgerFolder.BRANCH, tip, ledgerAt)));
    }

    @Override
    public Repository ledger() {
        return ledger.orElse(this);
    }

    @Override
    public boolean lists(String ref) {
        return scope.holds(ref);
    }

    @Override
    public UntrustedRef bring(Refs seen, String ref) {
        return locally(() -> untrustedRefs.bring(seen, ref));
    }

    @Override
    public UntrustedRef holding(Refs seen, String where, String commit) {
        return locally(() -> untrustedRefs.holding(seen, where, commit, tip -> contains(tip, commit)));
    }

    private UntrustedRefs.Came fetchTrusted(BiPredicate<String, String> wanted, boolean keepOthers) {
        return fetchInto(own, scope, wanted, keepOthers, remote.limits().transfer());
    }

    private UntrustedRefs.Came ask(RefScope about, BiPredicate<String, String> wanted, long mostBytes) {
        return fetchInto(
                local.current(),
                about,
                wanted,
                true,
                Math.min(mostBytes, remote.limits().transfer()));
    }

    private UntrustedRefs.Came fetchInto(
            BoundedRepository into, RefScope about, BiPredicate<String, String> wanted, boolean keepOthers, long most) {
        return locally(() -> gitTransport.talk(into, most, (transport, session) -> {
            try {
                boolean shallow = into.equals(own) && scope.shallow();
                Fetching fetching = new Fetching(transport, into, remote, shallow ? depth : FetchDepth.FULL);
                return new UntrustedRefs.Came.All(
                        shallow
                                ? own.offeringOnlyTips(() -> fetching.fetch(about, wanted, keepOthers))
                                : fetching.fetch(about, wanted, keepOthers));
            } catch (TransportException e) {
                if (TransportFailures.isTooLarge(e)) {
                    return new UntrustedRefs.Came.TooLarge();
                }
                if (TransportFailures.isTooMuch(e)) {
                    return new UntrustedRefs.Came.TooMany();
                }
                throw e;
            }
        }));
    }

    @Override
    public PushResult push(List<RefMove> moves) {
        BoundedRepository from = local.current();
        PushResult result =
                locally(() -> gitTransport.talk(from, remote.limits().transfer(), (transport, session) -> {
                    try {
                        return Pushing.push(transport, from, moves);
                    } catch (TransportException e) {
                        Optional<String> why = TransportFailures.readOnly(e, session.lastStatus());
                        if (why.isPresent()) {
                            return new PushResult.Denied(moves.getFirst().ref(), why.get());
                        }
                        throw e;
                    }
                }));
        // Each server has other words for a race that was lost between its list of refs and the push.
        return result instanceof PushResult.Denied denied ? lostOr(denied, moves) : result;
    }

    private PushResult lostOr(PushResult.Denied denied, List<RefMove> moves) {
        Refs now = fetch();
        return moves.stream()
                .filter(move ->
                        !locally(() -> untrustedRefs.pointsAt(now, move.ref())).equals(move.seen()))
                .map(move -> (PushResult) new PushResult.LeaseLost(move.ref()))
                .findFirst()
                .orElse(denied);
    }

    @Override
    public List<TreeEntry> tree(String commit, String folder) {
        return reading.tree(commit, folder);
    }

    @Override
    public Optional<byte[]> file(String commit, String path) {
        return reading.file(commit, path);
    }

    @Override
    public SortedMap<String, byte[]> files(String commit, Collection<String> paths) {
        return reading.files(commit, paths);
    }

    @Override
    public boolean contains(String commit, String ancestor) {
        return reading.contains(commit, ancestor);
    }

    @Override
    public List<String> mergeBases(String one, String other) {
        return reading.mergeBases(one, other);
    }

    @Override
    public SortedMap<String, Integer> touched(String from, String to) {
        return reading.touched(from, to);
    }

    @Override
    public Set<String> emails(String from, String to, Predicate<String> skipped) {
        return reading.emails(from, to, skipped);
    }

    @Override
    public Optional<byte[]> mergeText(byte[] ancestor, byte[] ours, byte[] theirs) {
        return locally(() -> TextFiles.merge(ancestor, ours, theirs)).filter(merged -> merged.length <= Tree.MAX_FILE);
    }

    @Override
    public Map<String, String> renames(String from, String to) {
        try (ObjectReader reader = local.current().newObjectReader()) {
            return locally(() ->
                    RenameSearch.between(reader, from, to, touched(from, to).keySet()));
        }
    }

    @Override
    public String diffFile(String path, String from, String to) {
        return TextFiles.diff(
                file(from, path).orElse(new byte[0]), file(to, path).orElse(new byte[0]));
    }

    @Override
    public byte[] commit(String id) {
        return reading.commit(id);
    }

    @Override
    public List<SignedTag> tags(Refs seen, String prefix) {
        return reading.tags(seen, prefix);
    }

    @Override
    public String write(CommitDraft draft) {
        return locally(() -> depth.read(() -> insert(draft)));
    }

    private String insert(CommitDraft draft) throws IOException {
        try (ObjectInserter inserter = local.current().newObjectInserter();
                ObjectReader reader = inserter.newReader()) {
            Optional<ObjectId> root = draft.tree().isPresent()
                    ? Optional.of(LocalReading.treeOf(reader, draft.tree().get()))
                    : Optional.empty();
            ObjectId tree = new TreeEditing(
                            new TreeReading(reader), commit -> LocalReading.treeOf(reader, commit), inserter)
                    .edit(root, draft.writes());
            String commit = inserter.insert(Constants.OBJ_COMMIT, CommitBytes.of(style.applyTo(draft), tree))
                    .name();
            inserter.flush();
            return commit;
        }
    }
}
