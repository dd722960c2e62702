package dev.holdpoint.console;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.StackState;
import dev.holdpoint.console.data.ChangeRow;
import dev.holdpoint.console.data.ClusterView;
import dev.holdpoint.console.data.GitMirrors;
import dev.holdpoint.console.login.OidcLogin;
import dev.holdpoint.git.ledger.GitLedgerReader;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The console on the in-process shop, whose change the real operator and attestor have published for review. */
public final class ConsoleShop implements ClusterView, AutoCloseable {
    public static final List<String> HOSTILE_TITLES = List.of(
            "<script>document.title='taken'</script><img src=x onerror=alert(1)>",
            "\"><a href=\"javascript:alert(1)\" autofocus onfocus=alert(1)>{{{body}}} [x](javascript:1)",
            "Rename \u202egnp.exe\u202c and \u001b[31mred",
            "W".repeat(200));

    public final ShopWorld world;
    public final ShopAtWork work;
    /** Objects that the console sees and the roles do not. */
    public final List<HasMetadata> more = new CopyOnWriteArrayList<>();

    public volatile Instant now = ShopWorld.CLOCK.instant().plusSeconds(600);
    public final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);

    public ConsoleShop(Path folder) {
        world = new ShopWorld(folder);
        work = new ShopAtWork(world);
        work.publish();
        InfrastructureStack stack = stacks().getFirst();
        stack.setStatus(new SettingsStatus());
        stack.getStatus().inForce = stack.getSpec().version;
        world.kube.client().resource(stack).updateStatus();
    }

    public ConsoleServer serve(int port, Optional<OidcLogin> login) {
        var repository = world.ports().repositories().apply(world.repository());
        var access = new GitMirrors.Access(repository, new GitLedgerReader(repository, world.shop.root()));
        return new ConsoleServer(
                port, this, new GitMirrors(this, any -> access, clock, Duration.ofSeconds(30)), login, clock);
    }

    /** Adds a change like the shop's own, without a plan. */
    public InfrastructureChange add(String name, String title, Phase phase, String nextActor) {
        InfrastructureChange change = new KubernetesSerialization().clone(work.change());
        change.getMetadata().setName(name);
        change.getMetadata().setUid(name);
        change.getSpec().title = title;
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = phase;
        change.getStatus().nextActor = nextActor;
        more.add(change);
        return change;
    }

    public void add(String yaml) {
        for (String document : yaml.split("---\n")) {
            Class<? extends HasMetadata> kind = Stream.of(
                            InfrastructureStack.class, StackState.class, DeletionGuard.class)
                    .filter(it -> document.startsWith("kind: " + it.getSimpleName() + "\n"))
                    .findFirst()
                    .orElseThrow();
            more.add(new KubernetesSerialization().unmarshal(document, kind));
        }
    }

    /** A stack that is locked and has drifted, with a lifted guard and a failed drill. */
    public void addTroubledStack() {
        add("""
                kind: InfrastructureStack
                metadata: {name: payments-prod}
                spec: {version: 3, repository: REPOSITORY, path: live/prod/payments, drift: {interval: 6h}}
                status:
                  inForce: 3
                  conditions:
                  - {type: StateCopied, status: "True", message: Serial 41 is in the bucket.}
                  - {type: RestoreDrillPassed, status: "False", message: The copy of serial 40 cannot be decrypted.}
                  drift:
                    result: Drifted
                    checkedAt: "EARLIER"
                    report: {total: 1, resources: [{address: aws_security_group.db, cause: ChangedOutside, action: update}]}
                ---
                kind: StackState
                metadata: {name: payments-prod}
                spec: {stack: payments-prod}
                status:
                  lock: {holder: a-pod, change: holdpoint-agents/rotate-certificates, since: "EARLIER"}
                  current: {serial: 41, lineage: 3f6c1c1e-9b0d-4c02-9a55-0d3f3a2f4b61}
                ---
                kind: DeletionGuard
                metadata: {name: payments-data}
                spec:
                  version: 2
                  stack: payments-prod
                  types: [aws_db_*, aws_s3_bucket]
                  reason: Orders and invoices.
                  lifts: [{address: aws_s3_bucket.exports, until: "2030-01-01T00:00:00Z"}]
                status: {inForce: 2, covered: 4, lifted: [aws_s3_bucket.exports]}
                """.replace("REPOSITORY", world.repository().getMetadata().getName())
                .replace("EARLIER", now.minusSeconds(240).toString()));
    }

    private <T extends HasMetadata> List<T> all(Class<T> kind) {
        return Stream.concat(
                        world.kube.client().resources(kind).inAnyNamespace().list().getItems().stream(),
                        more.stream().filter(kind::isInstance).map(kind::cast))
                .toList();
    }

    @Override
    public Collection<ChangeRow> changes() {
        return all(InfrastructureChange.class).stream().map(ChangeRow::of).toList();
    }

    @Override
    public Optional<InfrastructureChange> change(String namespace, String name) {
        return all(InfrastructureChange.class).stream()
                .filter(it -> ChangeRow.of(it).id().equals(namespace + "/" + name))
                .reduce((earlier, later) -> later);
    }

    @Override
    public List<InfrastructureStack> stacks() {
        return all(InfrastructureStack.class);
    }

    @Override
    public List<StackState> states() {
        return all(StackState.class);
    }

    @Override
    public List<DeletionGuard> guards() {
        return all(DeletionGuard.class);
    }

    @Override
    public List<ChangeRepository> repositories() {
        return all(ChangeRepository.class);
    }

    @Override
    public Optional<String> trouble() {
        return Optional.empty();
    }

    @Override
    public void close() {
        world.close();
    }
}
