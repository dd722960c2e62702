package dev.holdpoint.e2e.backend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.attestor.backend.BackendWriter;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.backend.BackendFlow.Work;
import dev.holdpoint.core.backend.BackendMark;
import dev.holdpoint.core.backend.BackendSnapshot;
import dev.holdpoint.core.backend.BackendStatus.Reason;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.BackendHistory;
import dev.holdpoint.core.ledger.BackendRecorded;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.Intervention;
import dev.holdpoint.core.ledger.OutsideState;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.backend.BackendStore;
import dev.holdpoint.ports.backend.S3Backend;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The real writer and adapter on one backend in moto. The test plays the cluster, the ledger and the people, and checks each
 * write and each start of an apply against the bucket itself.
 */
final class SimulatedStack implements BackendWriter.Authority, AutoCloseable {
    private static final String STACK = "shop";
    private static final Set<String> WRITES = Set.of("write", "lock", "unlock", "addChecksum", "removeChecksum");

    /** What happens to one write, to the backend or to the ledger. */
    enum Fault {
        NONE,
        LOST_REQUEST,
        LOST_REPLY
    }

    final OutsideClient laptop;

    /** Called before each write. It may also act on the backend. */
    Supplier<Fault> faults = () -> Fault.NONE;

    boolean bucketDown;
    boolean observes;
    int applies;
    int takeIns;

    private final S3Backend backend;
    private final BackendStore real;
    private final SshSigner signer;
    private final List<Proven> ledger = new ArrayList<>();
    private BackendWriter writer;

    private long serial;
    private String state;
    private boolean locked;
    private long orders;
    private Optional<BackendSnapshot.Order> order = Optional.empty();

    /** The cluster's states, and the outside ones that people approved. */
    private final Set<String> replaceable = new HashSet<>();

    /** Someone removed a lock or the object that Holdpoint kept, and no person has acted since. */
    private boolean needsPerson;

    private int outsideStates;

    /** The stack starts right after the import of the backend's state. */
    SimulatedStack(MotoBackends moto, String key, SshSigner signer) {
        this.laptop = new OutsideClient(moto, key);
        this.backend = moto.backend(key, MotoBackends.BOTH_LOCKS);
        this.real = MotoBackends.open(backend);
        this.signer = signer;
        restart();
        store();
        laptop.write(state);
        end(Optional.of(state));
    }

    void restart() {
        writer = new BackendWriter(backend, signer, Clock.systemUTC());
    }

    Reason settle() {
        return pass().status().reason();
    }

    private BackendWriter.Result pass() {
        BackendStore store = (BackendStore) Proxy.newProxyInstance(
                BackendStore.class.getClassLoader(),
                new Class<?>[] {BackendStore.class},
                (proxy, method, given) -> call(method, given));
        BackendWriter.Result result = writer.settle(
                new BackendSnapshot.Settings(STACK, backend.address(), backend.lockKinds(), observes, true),
                this,
                store);
        assertThat(result.status().reason()).as(result.status().message()).isNotEqualTo(Reason.STALLED);
        return result;
    }

    private Object call(Method method, Object[] given) {
        if (bucketDown) {
            throw new Unavailable("the bucket is down");
        }
        return !WRITES.contains(method.getName())
                ? invoke(method, given)
                : faulty(() -> {
                    Optional<String> before = laptop.state();
                    Object answer = invoke(method, given);
                    if (before.isPresent() && !before.equals(laptop.state())) {
                        assertThat(replaceable)
                                .as("the states that may be overwritten")
                                .contains(before.get());
                    }
                    assertThat(laptop.checksumFits())
                            .as("readers work after " + method.getName())
                            .isTrue();
                    return answer;
                });
    }

    private Object invoke(Method method, Object[] given) {
        try {
            return method.invoke(real, given);
        } catch (InvocationTargetException | IllegalAccessException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    private Object faulty(Supplier<Object> write) {
        Fault fault = faults.get();
        if (fault == Fault.LOST_REQUEST) {
            throw new Unavailable("the request was lost");
        }
        Object answer = write.get();
        if (fault == Fault.LOST_REPLY) {
            throw new Unavailable("the reply was lost");
        }
        return answer;
    }

    /** Asks as the hold does, before the order and before its pod. Returns whether the apply ran. */
    boolean apply(Runnable meanwhile) {
        if (!start(new Work.Apply())) {
            return false;
        }
        assertThat(needsPerson)
                .as("an apply started although no person acted after a loss")
                .isFalse();
        assertThat(laptop.state()).as("the object at the start of an apply").contains(state);
        assertThat(laptop.locks())
                .hasSize(2)
                .allSatisfy(lock -> assertThat(lock).contains("\"holdpoint-shop-behind\"", "order " + orders + " "));
        locked = true;
        order = Optional.of(new BackendSnapshot.Order(orders, "c0ffee", true));
        store();
        String unfinished = state;
        meanwhile.run();
        assertThat(laptop.state()).as("the object during an apply").isNotEqualTo(Optional.of(unfinished));
        store();
        locked = false;
        order = Optional.empty();
        applies++;
        return true;
    }

    /** People approve the object as it is now. */
    void takeIn(Runnable beforeApproval) {
        Optional<String> named = laptop.state();
        beforeApproval.run();
        if (start(new Work.TakeIn(named.map(SimulatedStack::digest)))) {
            assertThat(laptop.state())
                    .as("the object at the start of a take-in")
                    .isEqualTo(named);
            assertThat(laptop.locks()).noneMatch(lock -> lock.contains("ada@laptop"));
            named.ifPresent(replaceable::add);
            store();
            order = Optional.empty();
            end(named);
            needsPerson = false;
            takeIns++;
        }
    }

    private boolean start(Work work) {
        if (pass().blocks(work).isPresent()) {
            return false;
        }
        order = Optional.of(new BackendSnapshot.Order(++orders, "c0ffee", false));
        if (pass().blocks(work).isPresent()) {
            order = Optional.empty();
        }
        return order.isPresent();
    }

    void resume() {
        needsPerson &= lastMode()
                .filter(mode -> mode.matches("lock-lost|foreign-write"))
                .isEmpty();
        append(new Intervention(
                InterventionRequest.Action.RESUME,
                "ben",
                STACK,
                Optional.empty(),
                new Intervention.Evidence.Tag(new SignedTag("refs/tags/resume", new byte[0]))));
    }

    /** Does something that takes a lock or the object away from Holdpoint. */
    void tamper(Runnable action) {
        needsPerson |= ledger.reversed().stream()
                .filter(it -> !(it.fact() instanceof Intervention))
                .limit(1)
                .anyMatch(it -> it.entry().field("Mode").equals("kept"));
        action.run();
    }

    /** An apply with {@code -lock=false}. It has the cluster's serial, and other content. */
    void writeOutside() {
        laptop.write("{\"serial\":" + serial + ",\"outside\":" + ++outsideStates + "}");
    }

    /** Removes the laptop's own locks. */
    void endOutsideRun() {
        if (laptop.locks().stream().anyMatch(lock -> lock.contains("ada@laptop"))) {
            laptop.unlockFile();
            laptop.unlockTable();
        }
    }

    String clusterState() {
        return state;
    }

    List<String> modes() {
        return ledger.stream()
                .map(it -> it.entry().field("Mode"))
                .filter(mode -> !mode.isEmpty())
                .toList();
    }

    private Optional<String> lastMode() {
        return modes().reversed().stream().findFirst();
    }

    private void store() {
        state = "{\"serial\":" + ++serial + "}";
        replaceable.add(state);
    }

    private void end(Optional<String> named) {
        append(new ChangeEnded(
                ChangeEnded.End.APPLIED,
                new ChangeEnded.Subject("people/take-in", "uid-" + serial, 1),
                Optional.of(new ChangeEnded.Order(new PlanApproved.Place(STACK, ++orders), digest("plan"))),
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.of(new OutsideState(named.map(SimulatedStack::digest), false, Optional.empty()))));
    }

    private boolean append(Fact fact) {
        Optional<Entry> last = ledger.reversed().stream().findFirst().map(Proven::entry);
        return ledger.add(new Proven(Entry.after(last, Instant.EPOCH, fact.kind(), fact.fields(), Map.of()), fact));
    }

    private static Sha256 digest(String text) {
        return Sha256.of(text.getBytes(UTF_8));
    }

    @Override
    public BackendSnapshot.Cluster cluster() {
        return new BackendSnapshot.Cluster(
                Optional.of(new BackendMark(STACK, "lineage", serial, digest(state))), locked, order);
    }

    @Override
    public BackendHistory history() {
        return new BackendHistory(ledger);
    }

    @Override
    public byte[] state() {
        return state.getBytes(UTF_8);
    }

    @Override
    public void record(BackendRecorded entry) {
        faulty(() -> append(entry));
    }

    @Override
    public void close() {
        real.close();
    }
}
