package dev.holdpoint.git;

import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.ForgeProfile;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.CommitStyle;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.git.UntrustedRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.eclipse.jgit.transport.FilterSpec;

/**
 * The port of a repository on JGit: a bare object database in a folder that may be deleted at any time, and a remote
 * over https or ssh. One folder belongs to one process. Safe for many threads; one of them talks to the remote at a time.
 */
public final class JGitRepository implements Repository, AutoCloseable {
    /** A preview commit, its change commit, the base, and the parent that a merge base search reads. */
    private static final int DEPTH = 4;

    private final GitRemote remote;
    private final RefScope scope;
    private final CommitStyle style;
    private final GitTransport gitTransport;

    /** The objects of all refs, and those that are written here. */
    private final QuarantineStore local;

    private final TrustedRefs trustedRefs;
    private final UntrustedRefs untrustedRefs;

    private final OlderHistory history;
    private final Optional<LedgerCopy> ledger;
    private final LocalReading reading;
    private final Repacker repacker;
    private final RefSnapshot snapshot;
    private final FollowedRefs followed;
    private volatile CombinedPushes pushes = new CombinedPushes(this::send, Integer.MAX_VALUE);
    private volatile Duration snapshotLife = Duration.ZERO;

    /** The repository whose ledger this is. */
    private Optional<JGitRepository> owner = Optional.empty();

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

    /** @param clock as {@link System#nanoTime} */
    public JGitRepository(
            Path folder,
            GitRemote remote,
            RefScope scope,
            CommitStyle style,
            Supplier<Optional<GitRemote.Credential>> credentials,
            LongSupplier clock) {
        this(folder, remote, scope, style, new GitTransport(remote, credentials), clock);
    }

    private JGitRepository(
            Path folder,
            GitRemote remote,
            RefScope scope,
            CommitStyle style,
            GitTransport gitTransport,
            LongSupplier clock) {
        this.style = style;
        this.remote = remote;
        this.scope = scope;
        this.gitTransport = gitTransport;
        BoundedRepository own;
        try {
            Files.createDirectories(folder);
            own = BoundedRepository.in(folder, remote.limits().object());
            this.local = new QuarantineStore(
                    folder.resolve("guests"), own, remote.limits().untrustedRefs(), clock);
        } catch (IOException e) {
            throw new Stalled("The cache folder of " + remote.shown() + " cannot be written.", e);
        }
        CircuitBreaker breaker = new CircuitBreaker(clock);
        this.snapshot = new RefSnapshot(this::ask, breaker, clock);
        this.followed = new FollowedRefs(clock);
        this.repacker = new Repacker(own, clock);
        RemoteObjects objects = new RemoteObjects(remote, scope, gitTransport, breaker);
        ShallowCopy shallow = new ShallowCopy(own, FilterSpec.NO_FILTER, DEPTH, 2);
        // A reader of old ledger commits reads all their files.
        Optional<Path> partial =
                scope.equals(LedgerCopy.SCOPE) ? Optional.empty() : Optional.of(folder.resolve("history"));
        this.history = new OlderHistory(shallow, partial, objects, this::isTrusted);
        // Below the quarantine's folder, which is emptied at each start.
        LargeFiles files = new LargeFiles(
                folder.resolve("guests"),
                own,
                gitTransport,
                history,
                remote.limits().object());
        LargeFiles.Search search = (ref, came, mostBytes) -> locally(() -> files.in(ref, came, mostBytes));
        TrustedRefs.Fetch trusted = (wanted, keepOthers) -> followed.along(
                scope,
                listed -> objects.refs(
                        own,
                        scope.shallow() ? shallow.newest() : new FetchDepth.Full(),
                        listed,
                        (name, id) -> scope.holds(name) && wanted.test(name, id),
                        keepOthers,
                        Long.MAX_VALUE));
        UntrustedRefs.Line untrusted = (about, wanted, mostBytes) ->
                objects.refs(local.current(), new FetchDepth.Full(), about, wanted, true, mostBytes);
        this.trustedRefs = new TrustedRefs(remote, own, scope, trusted, search);
        this.untrustedRefs = new UntrustedRefs(remote, local, untrusted, scope, search, followed);
        this.ledger = scope.hasLedgerApart()
                ? Optional.of(new LedgerCopy(
                        new JGitRepository(
                                folder.resolve("ledger"),
                                remote,
                                LedgerCopy.SCOPE,
                                style,
                                gitTransport.sibling(),
                                clock),
                        clock))
                : Optional.empty();
        ledger.ifPresent(copy -> copy.repository().owner = Optional.of(this));
        this.reading = new LocalReading(local::current, remote, history, trustedRefs::whyMissing);
    }

    private boolean isTrusted(String ref, String id) {
        return trustedRefs.isWanted(ref, id);
    }

    QuarantineStore store() {
        return local;
    }

    @Override
    public void close() {
        ledger.ifPresent(copy -> copy.repository().close());
        gitTransport.close();
        repacker.close();
        history.close();
        local.close();
        local.trusted().close();
    }

    private <T> T locally(LocalWork<T> work) {
        return LocalReading.locally(remote, work);
    }

    @Override
    public Refs fetch() {
        return snapshot.fetch();
    }

    /** For a process that polls: {@link #lastFetched} answers from the last fetch for this long. */
    public JGitRepository keepingRefsFor(Duration life) {
        snapshotLife = life;
        return this;
    }

    /** Keeps combined pushes within the forge's limit. Call it before the first push. */
    public JGitRepository pushingTo(Optional<ForgeProfile> forge) {
        forge.ifPresent(it -> it.refsPerPush().ifPresent(refs -> pushes = new CombinedPushes(this::send, refs)));
        return this;
    }

    @Override
    public Refs lastFetched() {
        return isPolled() ? snapshot.notOlderThan(snapshotLife) : fetch();
    }

    @Override
    public boolean isPolled() {
        return !snapshotLife.isZero();
    }

    private Refs ask() {
        return locally(() -> {
            Refs listed = trustedRefs.fetch();
            repacker.whenDue();
            return untrustedRefs.refs(ledger.isPresent() ? ledger.get().follow(listed) : listed);
        });
    }

    @Override
    public Repository ledger() {
        return ledger.map(LedgerCopy::repository).orElse(this);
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

    @Override
    public PushResult push(List<RefMove> moves) {
        boolean ofChanges = moves.stream().allMatch(move -> scope.holds(move.ref()) && !scope.requires(move.ref()));
        PushResult result = ofChanges ? pushes.push(moves) : send(moves);
        // Each server has other words for a race that was lost between its list of refs and the push.
        return result instanceof PushResult.Denied denied ? lostOr(denied, moves) : result;
    }

    private PushResult send(List<RefMove> moves) {
        BoundedRepository from = local.current();
        boolean done = false;
        try {
            PushResult result = locally(() -> history.push(
                    from,
                    () -> gitTransport.talk(
                            from,
                            remote.limits().transfer(),
                            (line, session) -> Pushing.push(line, session, from, moves))));
            done = result instanceof PushResult.Done;
            return result;
        } finally {
            owner.orElse(this).pushed(moves, done);
        }
    }

    private void pushed(List<RefMove> moves, boolean done) {
        moves.forEach(followed::moved);
        if (done) {
            ledger.ifPresent(copy -> moves.forEach(copy::pushed));
            snapshot.pushed(moves.stream().filter(move -> lists(move.ref())).toList());
        } else {
            snapshot.discard();
        }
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
        return reading.renames(from, to);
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
        return locally(() -> CommitWriting.write(local.current(), history, style.applyTo(draft)));
    }
}
