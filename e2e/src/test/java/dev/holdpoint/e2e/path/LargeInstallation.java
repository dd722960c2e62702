package dev.holdpoint.e2e.path;

import dev.holdpoint.api.AccountsSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateSpec;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.core.ledger.SignedEntry;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.cluster.EtcdCopies;
import dev.holdpoint.e2e.cluster.PaperPods;
import dev.holdpoint.git.GitRemote;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.RefScope;
import dev.holdpoint.git.ledger.GitLedgerReader;
import dev.holdpoint.reconcile.ChangeConditions;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.testing.LargeLedger;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fills an installation whose operator and attestor are stopped with signed stacks, a guard for each, and changes that expired a
 * month ago. The ledger gets all their entries in one commit, because thousands of pushes would take hours.
 */
final class LargeInstallation {
    private static final int WRITERS = 6;

    private final TestInstallation place;
    private final CanonicalSettings texts = new CanonicalSettings();
    private final Queue<Fact> settings = new ConcurrentLinkedQueue<>();
    private final Queue<Fact> ends = new ConcurrentLinkedQueue<>();

    LargeInstallation(TestInstallation place) {
        this.place = place;
    }

    /** @param image the installed one */
    void fill(int stacks, int changes, String image) throws IOException {
        SshSigner ada = key("ada");
        try (KubernetesClient installer = new Replicas(place).installer()) {
            each(stacks, number -> stack(installer, ada, "stack-" + number));
        }
        if (changes > 0) {
            try (KubernetesClient operator = PaperPods.roleOn(place.installed(), image, "controller")) {
                change(operator, "ended", "stack-0");
            }
            copies(changes - 1, stacks);
        }
        record(Stream.concat(settings.stream(), ends.stream()).toList());
    }

    private void copies(int count, int stacks) throws IOException {
        String folder = "holdpoint.dev/infrastructurechanges/" + TestInstallation.AGENTS;
        new EtcdCopies(place.installed().cluster()).copy(folder, "ended", count, (copy, number) -> {
            String uid = UUID.randomUUID().toString();
            copy.withObject("/metadata").put("name", "ended-" + number).put("uid", uid);
            copy.withObject("/spec").putArray("stacks").add("stack-" + number % stacks);
            expired("ended-" + number, uid);
        });
        TestInstallation.until(
                () -> "the API server has the last copy",
                () -> count == 0 || place.status("ended-" + (count - 1)).phase == Phase.Expired);
    }

    /** Adds stacks while the roles run, and returns their names once the ledger has them. */
    List<String> recordedStacks(int count) throws IOException {
        SshSigner ada = key("ada");
        List<String> names =
                IntStream.range(0, count).mapToObj(number -> "stack-" + number).toList();
        try (KubernetesClient installer = new Replicas(place).installer()) {
            names.forEach(name -> stack(installer, ada, name));
        }
        try (JGitRepository git = open()) {
            GitLedgerReader ledger = new GitLedgerReader(git, Sha256.parse(place.rosterPin()));
            TestInstallation.until(() -> "the ledger has " + names + " and their guards", () -> {
                History history = ledger.read(Optional.empty());
                return names.stream()
                        .allMatch(name -> history.settings("InfrastructureStack", name)
                                        .isPresent()
                                && history.settings("DeletionGuard", name).isPresent());
            });
        }
        return names;
    }

    /** Appends the ledger entries of applied changes. The roles must be stopped, and no change may have been made yet. */
    void appliedChanges(List<String> stacks, int entries) throws IOException {
        try (JGitRepository git = open()) {
            History history = new GitLedgerReader(git, Sha256.parse(place.rosterPin())).read(Optional.empty());
            new LargeLedger(history, key("attestor"), Map.of("ada", key("ada"), "ben", key("ben")))
                    .append(place.repository(), stacks, entries, true);
        }
    }

    /** The attestor writes none in its first ten minutes. Returns at once if the ledger is too short for one. */
    void awaitCheckpoint() {
        Wait.until(
                "the ledger has a checkpoint",
                Duration.ofMinutes(15),
                () -> settings.size() + ends.size() < 128
                        || Command.of("git", "ls-tree", "--name-only", "holdpoint-ledger")
                                .in(place.repository())
                                .run()
                                .contains(LedgerFolder.CHECKPOINT));
    }

    /** Fetches the ledger, and no base branch. */
    private JGitRepository open() {
        GitRemote remote = new GitRemote(
                place.repository().toUri().toString(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                GitRemote.Limits.USUAL);
        return new JGitRepository(
                place.installed().folder().resolve("ledger-" + UUID.randomUUID()), remote, RefScope.ofRole("no-base"));
    }

    private static void each(int count, IntConsumer work) {
        try (ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
            IntStream.range(0, count)
                    .mapToObj(number -> CompletableFuture.runAsync(() -> work.accept(number), writers))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private SshSigner key(String name) throws IOException {
        return SshPrivateKey.parse(
                        Files.readString(place.installed().installed().people().resolve(name)))
                .orThrow();
    }

    private void stack(KubernetesClient installer, SshSigner signer, String name) {
        StackSpec spec = installer
                .resources(InfrastructureStack.class)
                .withName(TestInstallation.STACK)
                .require()
                .getSpec();
        spec.version = 1L;
        spec.path = "stacks/" + name;
        spec.accounts = new AccountsSpec();
        spec.accounts.plan = name;
        spec.accounts.apply = name;
        InfrastructureStack stack = new InfrastructureStack();
        stack.setSpec(spec);
        install(installer, signer, stack, name, signatures -> spec.signatures = signatures);

        DeletionGuard guard = new DeletionGuard();
        guard.setSpec(new GuardSpec());
        guard.getSpec().version = 1L;
        guard.getSpec().stack = name;
        guard.getSpec().addresses = List.of("terraform_data.database");
        guard.getSpec().reason = "It stores data.";
        install(installer, signer, guard, name, signatures -> guard.getSpec().signatures = signatures);

        StackState state = new StackState();
        state.getMetadata().setNamespace("holdpoint-state");
        state.getMetadata().setName(name);
        state.setSpec(new StackStateSpec());
        state.getSpec().stack = name;
        state.getSpec().applyAccount = name;
        installer.resource(state).create();
    }

    private void install(
            KubernetesClient installer,
            SshSigner signer,
            HasMetadata object,
            String name,
            Consumer<List<String>> sign) {
        object.getMetadata().setName(name);
        sign.accept(List.of(signer.sign(texts.document(object).canonical(), SettingsDocument.NAMESPACE)));
        settings.add(
                new SettingsRecorded(texts.document(installer.resource(object).create())));
    }

    /** A little larger than an applied change with its full status. */
    private void change(KubernetesClient operator, String name, String stack) {
        InfrastructureChange asked =
                Asks.create(name, "stacks/" + stack + "/more.tf", "# A line of an edit.\n".repeat(200), 1);
        asked.getSpec().stacks = List.of(stack);
        place.ask(asked);
        InfrastructureChange change = place.change(name);
        for (Phase phase : List.of(Phase.Pending, Phase.Expired)) {
            ChangeStatus status = new ChangeStatus();
            status.phase = phase;
            status.nextActor = "nobody";
            if (phase == Phase.Expired) {
                ChangeConditions.recorded(status, 1L, Instant.now().minus(Duration.ofDays(30)));
            }
            change.setStatus(status);
            change = operator.resource(change).updateStatus();
        }
        expired(name, change.getMetadata().getUid());
    }

    private void expired(String name, String uid) {
        ends.add(new ChangeEnded(
                ChangeEnded.End.EXPIRED,
                new ChangeEnded.Subject(TestInstallation.AGENTS + "/" + name, uid, 0),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "expired"));
    }

    private void record(List<Fact> facts) throws IOException {
        SshSigner attestor = key("attestor");
        Path clone = place.installed().folder().resolve("ledger");
        Command.of(
                        "git",
                        "clone",
                        "-q",
                        "-b",
                        "holdpoint-ledger",
                        place.repository().toString(),
                        clone.toString())
                .run();
        Entry last;
        try (Stream<Path> files = Files.list(clone.resolve(LedgerFolder.ENTRIES))) {
            Path newest = files.filter(file -> file.toString().endsWith(".txt"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            last = Entry.parse(Files.readAllBytes(newest)).orElseThrow();
        }
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        for (Fact fact : facts) {
            Map<String, Sha256> digests = new TreeMap<>();
            fact.attachments().forEach((name, bytes) -> digests.put(name, Sha256.of(bytes)));
            last = Entry.after(Optional.of(last), now, fact.kind(), fact.fields(), digests);
            SignedEntry signed =
                    LedgerFolder.entry(last, attestor.sign(last.bytes(), SignedEntry.NAMESPACE), fact.attachments());
            for (Map.Entry<String, byte[]> file : LedgerFolder.files(signed).entrySet()) {
                Files.createDirectories(clone.resolve(file.getKey()).getParent());
                Files.write(clone.resolve(file.getKey()), file.getValue());
            }
        }
        Command.of("git", "add", "-A").in(clone).run();
        Command.of(
                        "git",
                        "-c",
                        "user.name=bench",
                        "-c",
                        "user.email=bench@shop.example",
                        "commit",
                        "-qm",
                        "Record the past")
                .in(clone)
                .run();
        Command.of("git", "fetch", "-q", clone.toString(), "holdpoint-ledger:holdpoint-ledger")
                .in(place.repository())
                .run();
    }
}
