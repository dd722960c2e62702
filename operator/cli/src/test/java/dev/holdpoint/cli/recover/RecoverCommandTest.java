package dev.holdpoint.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.RecoveredStack;
import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.attestor.housekeeping.RecoveryGrants;
import dev.holdpoint.attestor.housekeeping.SettingsRecorder;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.init.RoleKeys;
import dev.holdpoint.core.backend.BackendMark;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Interventions;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.encryption.PrivateKeys;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.kubernetes.storage.KubeStateStore;
import dev.holdpoint.kubernetes.storage.KubeStateVersions;
import dev.holdpoint.kubernetes.storage.RestoreSources;
import dev.holdpoint.ports.backend.BackendStore;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.copies.CopyArchive;
import dev.holdpoint.ports.copies.CopyManifest;
import dev.holdpoint.ports.copies.StateIdentity;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.context.StateFloor;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.PendingSettings;
import dev.holdpoint.settings.SettingsFile;
import dev.holdpoint.settings.proposal.SettingsSet;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.MemoryCopyStore;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real ledger in Git, real copies in a bucket in memory, and a cluster that has nothing but settings. */
@Tag("slow")
@Tag("release")
class RecoverCommandTest {

    private static final String OBJECT = "s3://states/shop";
    private static final PlanApproved.Place ORDER = new PlanApproved.Place(Shop.STACK, 4);

    private final MemoryCopyStore bucket = new MemoryCopyStore();
    private final KubernetesSerialization yaml = new KubernetesSerialization();
    private final List<String> said = new ArrayList<>();

    /** The versions of the backend's state object, newest first. */
    private final List<BackendStore.Content> versions = new ArrayList<>();

    @TempDir
    private Path home;

    private GitShop git;
    private Shop shop;
    private Cipher cipher;

    @BeforeEach
    void anInstallationThatStartedAnOrder() throws Exception {
        git = new GitShop(home);
        shop = git.shop;
        shop.adjust = settings -> {
            if (settings instanceof ChangeRepository repository) {
                repository.getSpec().stateCopies = new StateCopiesSpec();
                repository.getSpec().stateCopies.bucket = "copies";
                repository.getSpec().stateCopies.region = "us-east-1";
            }
        };
        git.append(shop.founding().toArray(Fact[]::new));
        git.append(shop.vote("ada", "approve", 1), shop.approved(1, 4, "ada"), new PodIntended(ORDER, "a-pod"));
        String key = RoleKeys.newStatesKey();
        String publicKey = PrivateKeys.publicKeys(key).getFirst();
        cipher = HybridCipher.of(key, publicKey);
        Files.writeString(home.resolve("states.key"), key);
        Files.createDirectories(home.resolve("config/settings"));
        Files.writeString(
                home.resolve("config/values.yaml"),
                yaml.asYaml(Map.of(
                        "image", Shop.RELEASE.image(),
                        "rosterPin", shop.root().hex(),
                        "installers", List.of("installer"),
                        "statesKey", publicKey)));
        for (HasMetadata object :
                List.<HasMetadata>of(shop.roster(1), shop.repository(1, "attestor"), shop.policy(1), shop.stack(1))) {
            Files.writeString(file(object.getKind()), yaml.asYaml(shop.signed(object, "ada", "ben")));
        }
        waitingKeys("attestor2");
    }

    private Path file(String kind) {
        return home.resolve("config/settings/" + kind + ".yaml");
    }

    private void waitingKeys(String attestor) throws Exception {
        Files.writeString(
                home.resolve("secrets.yaml"),
                secret("operator-signing", "mallory") + secret("attestor-signing", attestor));
    }

    private String secret(String name, String key) throws Exception {
        return yaml.asYaml(new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .addToStringData("key", Files.readString(shop.keyFile(key)))
                .build());
    }

    private void endsAt(long serial) {
        git.append(new ChangeEnded(
                ChangeEnded.End.APPLIED,
                new ChangeEnded.Subject(
                        "agents/more-memory", shop.template(1).subject().uid(), 1),
                Optional.of(new ChangeEnded.Order(ORDER, shop.template(1).pins().plan())),
                Optional.of(new ChangeEnded.StateMove("one", 0, serial)),
                Optional.empty(),
                ""));
    }

    private static byte[] state(String lineage, long serial) {
        return "{\"version\":4,\"lineage\":\"%s\",\"serial\":%d,\"resources\":[{\"mode\":\"managed\"}]}"
                .formatted(lineage, serial)
                .getBytes(StandardCharsets.UTF_8);
    }

    private CopyManifest copy(String lineage, long serial, String signer) throws Exception {
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(gzip)) {
            out.write(state(lineage, serial));
        }
        return new CopyArchive(bucket, any -> true)
                .write(
                        new StateIdentity(Shop.STACK, lineage, serial, Sha256.of(state(lineage, serial))),
                        gzip.toByteArray(),
                        new CopyArchive.Keys(cipher, shop.key(signer)),
                        Shop.NOW,
                        Duration.ofDays(30));
    }

    private BackendStore backend(ChangeRepository repository, S3Backend backend) {
        assertThat(backend.address()).as(repository.getMetadata().getName()).isEqualTo(OBJECT);
        return (BackendStore) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {BackendStore.class},
                (proxy, method, given) -> switch (method.getName()) {
                    case "versions" ->
                        IntStream.range(0, versions.size())
                                .mapToObj(Integer::toString)
                                .toList();
                    case "head" ->
                        Optional.of(versions.get(Integer.parseInt((String) given[0]))
                                .head());
                    case "read" -> Optional.of(versions.get(Integer.parseInt((String) given[0])));
                    case "close" -> null;
                    default -> throw new AssertionError("a recovery only reads: " + method.getName());
                });
    }

    private void writtenBack(long serial, String signer, byte[] body) {
        BackendMark mark = new BackendMark(Shop.STACK, "one", serial, Sha256.of(state("one", serial)));
        versions.addFirst(
                new BackendStore.Content(new BackendStore.Head("", mark.metadata(OBJECT, shop.key(signer))), body));
    }

    @Test
    void a_marked_version_of_the_backend_recovers_a_repository_without_copies() throws Exception {
        shop.adjust = settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().backend =
                        Shop.backend(Map.of("bucket", "states", "key", "shop", "region", "eu-west-1"));
            }
        };
        for (HasMetadata object : List.<HasMetadata>of(shop.repository(2, "attestor"), shop.stack(2))) {
            git.append(shop.settings(object, "ada", "ben"));
            Files.writeString(file(object.getKind()), yaml.asYaml(shop.signed(object, "ada", "ben")));
        }
        endsAt(7);
        writtenBack(6, "attestor", state("one", 6));
        assertThat(prepare().output()).contains("REFUSED", "older (serial 6)");

        writtenBack(7, "attestor", state("one", 7));
        writtenBack(6, "attestor", state("one", 6));
        writtenBack(7, "attestor", state("one", 9));
        writtenBack(8, "mallory", state("one", 8));
        versions.addFirst(new BackendStore.Content(new BackendStore.Head("", Map.of()), state("one", 8)));
        Cli run = prepare();

        assertThat(run.exit()).as(run.output()).isZero();
        assertThat(prepared().getSpec().stateCopies).isNull();
        try (KubeServer kube = new KubeServer()) {
            KubeStateStore states = new KubeStateStore(kube.client(), Clock.systemUTC(), cipher);
            install(kube);
            History after = git.append(shop.settings(prepared(), "ada", "ben"));
            assertThatThrownBy(() -> recover(kube, false)).hasMessageContaining("has not set status.recovery");
            new RecoveryGrants(kube.client()).update(prepared().getMetadata().getName(), states.all(), after);

            assertThat(recover(kube, false)).isZero();
            assertThat(states.bytes(states.find(Shop.STACK).orElseThrow().getStatus().current))
                    .isEqualTo(state("one", 7));
        }
    }

    private Cli prepare(String... flags) {
        List<String> words = new ArrayList<>(List.of(
                home.resolve("config").toString(),
                "--prepare",
                "--state-key=" + home.resolve("states.key"),
                "--git-url=" + git.server,
                "--secrets=" + home));
        words.addAll(List.of(flags));
        return Cli.run(new RecoverCommand(Map.of(), any -> bucket, this::backend), words.toArray(String[]::new));
    }

    private ChangeRepository prepared() throws Exception {
        return (ChangeRepository) SettingsFile.read("", Files.readString(file("ChangeRepository")))
                .getFirst();
    }

    private RecoveredStack entry() throws Exception {
        return prepared().getSpec().recovery.stack(Shop.STACK).orElseThrow();
    }

    private int recover(KubeServer kube, boolean dryRun) throws Exception {
        RecoverySource source = new RecoverySource(
                shop.root(),
                Optional.of(git.server.toString()),
                Optional.empty(),
                any -> bucket,
                this::backend,
                cipher);
        return new StateRecovery(kube.client(), source, dryRun, said::add).run(prepared(), Duration.ZERO);
    }

    private void install(KubeServer kube) throws Exception {
        kube.client().resource(prepared()).create();
        kube.client().resource(shop.stack(1)).create();
    }

    @Test
    void the_signed_state_is_stored_once_the_ledger_has_the_takeover() throws Exception {
        endsAt(7);
        copy("one", 6, "attestor");
        copy("one", 7, "attestor");
        copy("one", 8, "mallory");

        Cli run = prepare();

        assertThat(run.exit()).as(run.output()).isZero();
        assertThat(prepared().getSpec().version).isEqualTo(2);
        assertThat(prepared().getSpec().attestorKey)
                .startsWith(shop.key("attestor2").key().line());
        assertThat(prepare().output()).contains("is prepared already");
        try (KubeServer kube = new KubeServer()) {
            KubeStateStore states = new KubeStateStore(kube.client(), Clock.systemUTC(), cipher);
            install(kube);
            assertThatThrownBy(() -> recover(kube, false))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("nothing was stored");
            History before = git.append();
            History after = git.append(shop.settings(prepared(), "ada", "ben"));
            assertThat(recover(kube, true)).isZero();
            assertThat(states.find(Shop.STACK)).isEmpty();

            assertThatThrownBy(() -> recover(kube, false)).hasMessageContaining("has not set status.recovery");
            RecoveryGrants attestor = new RecoveryGrants(kube.client());
            String repository = prepared().getMetadata().getName();
            attestor.update(repository, states.all(), before);
            assertThat(states.find(Shop.STACK).orElseThrow().getStatus()).isNull();
            attestor.update(repository, states.all(), after);

            assertThat(recover(kube, false)).isZero();
            assertThat(recover(kube, false)).isZero();

            StackState state = states.find(Shop.STACK).orElseThrow();
            assertThat(states.bytes(state.getStatus().current)).isEqualTo(state("one", 7));
            assertThat(state.getStatus().lock).isNull();
            onlyTheSignedStateCanBeRestored(kube, states, state);
            assertThat(state.getStatus().lastOrder).isEqualTo(4);
            assertThat(said.getLast()).contains("has state already");
            assertThat(StateFloor.problem(Shop.STACK, after, state)).isEmpty();
            assertThat(StateFloor.problem(Shop.STACK, before, state).orElseThrow())
                    .contains("no signed recovery");
            assertThat(StateFloor.problem(Shop.STACK, after, new StackState()).orElseThrow())
                    .contains("is not finished");
        }
    }

    private void onlyTheSignedStateCanBeRestored(KubeServer kube, KubeStateStore states, StackState state) {
        RestoreSource restore = new RestoreSource();
        restore.serial = 7L;
        StateSource source = new RestoreSources(kube.client()).reference(restore, state.getStatus().current.secrets);
        assertThat(states.uploaded(Shop.STACK, source)).isEqualTo(state("one", 7));

        StackState other = yaml.clone(state);
        other.getStatus().current = null;
        KubeStateVersions versions = new KubeStateVersions(kube.client(), cipher);
        assertThat(versions.list(other).versions()).hasSize(1);
        other.getStatus().recovery.digest = "a".repeat(64);
        assertThat(versions.list(other).versions()).isEmpty();
        kube.client().resource(other).updateStatus();

        assertThatThrownBy(() -> states.uploaded(Shop.STACK, source)).hasMessageContaining("signed recovery");
    }

    @Test
    void a_copy_that_is_older_than_the_ledger_is_refused() throws Exception {
        endsAt(7);
        copy("one", 6, "attestor");
        copy("another", 9, "attestor");
        bucket.damage(copy("one", 7, "attestor").objectKey());

        Cli run = prepare("--accept", Shop.STACK);

        assertThat(run.exit()).isEqualTo(4);
        assertThat(run.output()).contains("the ledger has serial 7", "older (serial 6)", "serial 7 is damaged");
        assertThat(prepared().getSpec().recovery).isNull();
        assertThat(prepare("--skip", Shop.STACK).exit()).isZero();
        assertThat(entry().skipped).isTrue();
    }

    @Test
    void an_older_copy_is_exported_with_a_warning_and_a_key_saved_on_windows() throws Exception {
        endsAt(7);
        copy("one", 6, "attestor");
        Path key = home.resolve("states.key");
        Files.writeString(key, "\uFEFF" + Files.readString(key).replace("\n", "\r\n"));
        ByteArrayOutputStream exported = new ByteArrayOutputStream();
        PrintStream out = System.out;

        System.setOut(new PrintStream(exported, true, StandardCharsets.UTF_8));
        try {
            Cli run = Cli.run(
                    new RecoverCommand(Map.of(), any -> bucket, this::backend),
                    home.resolve("config").toString(),
                    "--export=" + Shop.STACK,
                    "--state-key=" + key,
                    "--git-url=" + git.server);
            assertThat(run.exit()).as(run.output()).isZero();
            assertThat(run.output()).contains("this is serial 6, and the ledger has serial 7");
        } finally {
            System.setOut(out);
        }

        assertThat(exported.toByteArray()).isEqualTo(state("one", 6));
    }

    @Test
    void an_order_without_an_end_must_be_accepted() throws Exception {
        copy("one", 3, "attestor");

        Cli run = prepare();

        assertThat(run.exit()).isEqualTo(4);
        assertThat(run.output()).contains("UNCONFIRMED: order 4 (agents/more-memory");
        assertThat(prepare("--accept", Shop.STACK).exit()).isZero();
        assertThat(entry().accepted).contains("has no end in the ledger");
        assertThat(prepared().getSpec().recovery.gap)
                .as("later orders may be lost too")
                .isNotNull();
    }

    @Test
    void a_state_that_moved_after_the_preparation_is_refused_until_amended() throws Exception {
        assertThat(prepare("--accept", Shop.STACK).exit()).isZero();
        endsAt(5);
        copy("one", 5, "attestor");
        git.append(shop.settings(prepared(), "ada", "ben"));

        try (KubeServer kube = new KubeServer()) {
            install(kube);
            assertThat(recover(kube, false)).isEqualTo(1);
        }

        assertThat(said.getLast()).contains("older than serial 5");
        assertThat(prepare("--amend", Shop.STACK).exit()).isZero();
        assertThat(entry().state.serial).isEqualTo(5);
        assertThat(prepared().getSpec().version).isEqualTo(3);
    }

    @Test
    void former_keys_an_unsigned_url_and_another_state_key_are_refused() throws Exception {
        endsAt(7);
        copy("one", 7, "attestor");
        waitingKeys("attestor");
        assertThat(prepare().output()).contains("a takeover needs new ones");

        Path repository = file("ChangeRepository");
        Files.writeString(repository, Files.readString(repository).replace("git.shop.example", "other.example"));
        assertThat(prepare().output()).contains("would not be in force");

        Files.writeString(home.resolve("states.key"), RoleKeys.newStatesKey());
        assertThat(prepare().output()).contains("does not contain the private key");
    }

    @Test
    void a_new_cluster_that_accepts_a_shortened_ledger_records_the_lost_roster_and_the_gap() throws Exception {
        endsAt(7);
        copy("one", 9, "attestor");
        ApproverRoster roster = shop.signed(shop.roster(2), "ada", "ben");
        Files.writeString(file("ApproverRoster"), yaml.asYaml(roster));
        assertThat(prepare("--accept", Shop.STACK).output()).contains("pauses applies");

        try (ShopWorld empty = new ShopWorld(Files.createDirectory(home.resolve("new")));
                KubeServer kube = new KubeServer();
                JGitRepository repository = git.repository()) {
            kube.client().resource(roster).create();
            kube.client().resource(shop.signed(prepared(), "ada", "ben")).create();
            Ledger ledger = new GitLedger(repository, shop.root(), shop.key("attestor2"));
            new SettingsRecorder(
                            kube.client(),
                            empty.ports(),
                            any -> ledger,
                            new PendingSettings(new CanonicalSettings(), shop.root()))
                    .record();

            History history = ledger.read(Optional.empty());
            assertThat(SettingsSet.of(history).has(roster)).isTrue();
            assertThat(new Interventions(history).pause(Shop.STACK)).isPresent();
            assertThat(history.gaps().getFirst().stack(Shop.STACK).orElseThrow().unrecorded())
                    .isTrue();
        }
    }

    @Test
    void the_copies_of_an_attestor_key_that_the_ledger_has_lost_count() throws Exception {
        endsAt(7);
        copy("one", 7, "attestor");
        copy("one", 9, "ben");
        Files.writeString(file("ChangeRepository"), yaml.asYaml(shop.signed(shop.repository(2, "ben"), "ada", "ben")));
        assertThat(prepare("--accept", Shop.STACK).output()).contains("serial 9", "pauses applies");
        assertThat(prepare("--accept", Shop.STACK).output()).contains("is prepared already");
    }
}
