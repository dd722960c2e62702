package dev.holdpoint.attestor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PersonKey;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.RecoveryPointsSpec;
import dev.holdpoint.api.StagingSpec;
import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.attestor.copies.CopyDependencies;
import dev.holdpoint.core.apply.RecoveryPoint;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.StagingSkip;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.verdict.dataloss.DataKind;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import dev.holdpoint.core.verdict.dataloss.RecoveryNeeds;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.encryption.PrivateKeys;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.kubernetes.storage.KubeStateVersions;
import dev.holdpoint.kubernetes.storage.KubeStoredStates;
import dev.holdpoint.ports.RecoveryPoints;
import dev.holdpoint.ports.copies.CopyArchive;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunApi.RunPod;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.Derivation;
import dev.holdpoint.review.derive.Derived;
import dev.holdpoint.review.derive.PlanDerivation;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.PendingSettings;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.MemoryCopyStore;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One plan that waits for staging, a state copy and a recovery point. The test adds a database to what is derived from it. */
@Tag("slow")
class CombinedHoldsTest {
    private static final String BRANCH = "holdpoint/agents/more-memory";
    private static final DataResource ORDERS = new DataResource(
            DataKind.RDS_INSTANCE,
            "aws_db_instance.orders",
            "arn:aws:rds:eu-central-1:123456789012:db:orders",
            "eu-central-1",
            "db-ORDERS",
            false);

    private final MemoryCopyStore store = new MemoryCopyStore();
    private final Snapshots cloud = new Snapshots();
    private ShopWorld world;
    private ShopAtWork roles;
    private AttestorWiring attestor;

    private static final class Snapshots implements RecoveryPoints {
        final List<String> taken = new ArrayList<>();
        RecoveryPoint.State state = RecoveryPoint.State.IN_PROGRESS;

        @Override
        public Listing list(DataResource resource, String role) {
            return new Listing(
                    taken.stream()
                            .map(name -> new RecoveryPoint("arn:" + name, name, state, Optional.of(Shop.NOW), Set.of()))
                            .toList(),
                    Optional.empty());
        }

        @Override
        public void take(DataResource resource, String name, String role) {
            taken.add(name);
        }
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void the_holds_are_met_in_turn_and_one_ledger_entry_has_their_evidence(@TempDir Path folder) throws Exception {
        start(folder);
        store.setDown(true);
        roles.vote("ada", 1, "approve");
        attestUntil("waiting for staging");
        assertThat(store.requests()).as("before staging").isZero();

        skipStaging("ada");
        skipStaging("mallory");
        attestUntil("does not answer");
        assertThat(cloud.taken).as("snapshots before the copy").isEmpty();

        store.setDown(false);
        attestUntil("is being taken");
        assertThat(ledger().lastOrder(Shop.STACK)).isZero();

        cloud.state = RecoveryPoint.State.AVAILABLE;
        store.setDown(true);
        world.now = world.now.plusSeconds(31);
        attestUntil("does not answer");
        assertThat(ledger().lastOrder(Shop.STACK))
                .as("the store failed during the snapshot")
                .isZero();

        store.setDown(false);
        attestUntil("");
        PlanApproved entry =
                ledger().approval(new PlanApproved.Place(Shop.STACK, 1)).orElseThrow();
        assertThat(cloud.taken).hasSize(1);
        assertThat(entry.recovery()).extracting(it -> it.point()).containsExactly("arn:" + cloud.taken.getFirst());
        assertThat(entry.staging().orElseThrow().skip().orElseThrow().people()).containsExactly("ada", "mallory");
    }

    /** @param words of the status message; empty to wait for the phase Approved */
    private void attestUntil(String words) {
        for (int i = 0; i < 20; i++) {
            attestor.reconciler().step(roles.change());
            var status = roles.change().getStatus();
            if (words.isEmpty() ? status.phase == Phase.Approved : status.message.contains(words)) {
                return;
            }
        }
        throw new AssertionError("not '" + words + "': " + roles.change().getStatus().message);
    }

    private History ledger() {
        return world.context(roles.change()).history();
    }

    private void start(Path folder) throws Exception {
        GitShop git = new GitShop(folder);
        git.shop.adjust = CombinedHoldsTest::withHolds;
        world = new ShopWorld(git, destroyingOrders());
        addThirdPerson();
        InfrastructureStack staging = world.shop.stack(1);
        staging.getMetadata().setName("stage");
        staging.getSpec().staging = null;
        git.append(world.shop.settings(staging, "ada", "ben"));
        roles = new ShopAtWork(world);
        roles.plan(ShopAtWork.RENDERED);
        roles.render(any -> new RunApi.Delivery.Rendered(ShopAtWork.RENDERED));

        GitLedger ledger = new GitLedger(
                world.ports().repositories().apply(world.repository()), world.shop.root(), world.shop.key("attestor"));
        ledger.read(Optional.empty());
        attestor = new AttestorWiring(
                new RoleDependencies(
                        world.kube.client(),
                        world.ports(),
                        OperatorSignatures::good,
                        Duration.ofMinutes(1),
                        Runnable::run,
                        Forges.NONE,
                        Lister.uncached(world.kube.client())),
                any -> ledger,
                new PendingSettings(new CanonicalSettings(), world.shop.root()),
                new RecoveryPointLookups(
                        () -> cloud, Runnable::run, world.ports().steady()),
                Optional.of(copies()));
        RunPod pod = new RunPod(
                RunKind.RENDER,
                "a-namespace",
                "a-pod",
                "a-pod-uid",
                "render-1",
                roles.change().getMetadata().getUid(),
                1);
        assertThat(attestor.desk().assignment(pod)).isPresent();
        attestor.desk().deliver(pod, new RunApi.Delivery.Rendered(ShopAtWork.RENDERED));
    }

    private CopyDependencies copies() throws Exception {
        byte[] key = KeyPairGenerator.getInstance("X25519")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        String pem = "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(key)
                + "\n-----END PRIVATE KEY-----\n";
        return new CopyDependencies(
                any -> store,
                new KubeStoredStates(world.kube.client()),
                new KubeStateVersions(world.kube.client(), Cipher.NONE),
                new CopyArchive.Keys(
                        HybridCipher.of(pem, PrivateKeys.publicKeys(pem).getFirst()), world.shop.key("attestor")));
    }

    /** Ben owns the agent, so a skip needs a third person. */
    private void addThirdPerson() {
        ApproverRoster roster = world.shop.roster(2);
        PersonKey key = new PersonKey();
        key.publicKey = world.shop.key("mallory").key().line();
        key.added = Shop.LONG_AGO;
        PersonSpec third = new PersonSpec();
        third.name = "mallory";
        third.emails = List.of("mallory@shop.example");
        third.keys = List.of(key);
        roster.getSpec().people = new ArrayList<>(roster.getSpec().people);
        roster.getSpec().people.add(third);
        world.git.append(world.shop.settings(roster, "ada", "ben", "mallory"));
        world.kube.client().resource(roster).update();
    }

    private static void withHolds(HasMetadata settings) {
        if (settings instanceof ChangeRepository repository) {
            repository.getSpec().stateCopies = new StateCopiesSpec();
            repository.getSpec().stateCopies.bucket = "copies";
            repository.getSpec().stateCopies.region = "us-east-1";
        } else if (settings instanceof InfrastructureStack stack) {
            stack.getSpec().staging = new StagingSpec();
            stack.getSpec().staging.stack = "stage";
            stack.getSpec().recoveryPoints = new RecoveryPointsSpec();
            stack.getSpec().recoveryPoints.maxAgeHours = 1;
            stack.getSpec().recoveryPoints.readRole = "arn:aws:iam::123456789012:role/read";
            stack.getSpec().recoveryPoints.backupRole = "arn:aws:iam::123456789012:role/backup";
        }
    }

    private static Derivation destroyingOrders() {
        Derivation real = new PlanDerivation(new EngineFormats(), CatalogFiles.load(), new CelRules());
        RecoveryNeeds needs = new RecoveryNeeds(List.of(ORDERS), Set.of(ORDERS.arn()));
        return (Derivation) Proxy.newProxyInstance(
                Derivation.class.getClassLoader(), new Class<?>[] {Derivation.class}, (proxy, method, given) -> {
                    Object answer = method.invoke(real, given);
                    return answer instanceof Derived it
                            ? new Derived(
                                    it.verdict(),
                                    it.quorum(),
                                    it.cover(),
                                    it.actions(),
                                    it.imported(),
                                    it.review(),
                                    it.planJson(),
                                    needs)
                            : answer;
                });
    }

    private void skipStaging(String person) {
        String text = world.git.atServer("show", BRANCH + ":.holdpoint/changes/agents/more-memory/APPROVE.txt") + "\n";
        ApprovalStatement round = ApprovalStatement.parse(text.getBytes(StandardCharsets.US_ASCII))
                .orThrow();
        String ref = StagingSkip.ref(round) + person;
        Processes.must(
                world.clone,
                "git",
                "-c",
                "user.name=" + person,
                "-c",
                "user.email=" + person + "@shop.example",
                "-c",
                "gpg.format=ssh",
                "-c",
                "user.signingkey=" + world.shop.keyFile(person),
                "tag",
                "-s",
                "--cleanup=verbatim",
                "-m",
                StagingSkip.message(round, "Checkout is down."),
                ref.substring("refs/tags/".length()),
                "origin/" + BRANCH);
        Processes.must(world.clone, "git", "push", "-q", "origin", ref);
    }
}
