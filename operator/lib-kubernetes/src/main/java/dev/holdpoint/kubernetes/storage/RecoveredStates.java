package dev.holdpoint.kubernetes.storage;

import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.RecoveredStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateSpec;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.copies.PackedState;
import dev.holdpoint.ports.copies.StateIdentity;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.ports.state.StoredVersion;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Stores a recovered state as the installer, in a StackState that has none. It takes the lock, writes and releases as an
 * apply does, so the CRD's rules need no exception. A call that was interrupted at any point can be repeated.
 */
public final class RecoveredStates {

    private final KubernetesClient client;
    private final Cipher cipher;
    private final StateStore store;

    /** @param cipher encrypts to the installation's key */
    public RecoveredStates(KubernetesClient client, Clock clock, Cipher cipher) {
        this.client = client;
        this.cipher = cipher;
        this.store = new KubeStateStore(client, clock, cipher);
    }

    /** The stack's state in this cluster, if it has one. */
    public Optional<StateVersion> current(String stack) {
        return store.find(stack).map(state -> status(state).current);
    }

    /** The stack's StackState, which is created empty if there is none. */
    public StackState create(String stack) {
        return store.find(stack).orElseGet(() -> {
            StackState state = new StackState();
            state.getMetadata().setNamespace(Namespaces.STATE);
            state.getMetadata().setName(stack);
            state.setSpec(new StackStateSpec());
            state.getSpec().stack = stack;
            state.getSpec().applyAccount = stack;
            return KubeFailure.of(
                    "create the StackState " + stack,
                    () -> client.resource(state).create());
        });
    }

    /** Whether the attestor has allowed this state to be stored. It does so only in a StackState that exists. */
    public boolean isGranted(String stack, RecoveredStack.State signed) {
        return store.find(stack)
                .filter(state -> signed.matches(status(state).recovery))
                .isPresent();
    }

    /**
     * @param lastOrder the stack's last order in the ledger. The lock claims it, so no earlier order can be applied here.
     * @throws Stalled if the stack has a state, or an apply has its lock
     */
    public void store(StateIdentity identity, PackedState state, long lastOrder) {
        String stack = identity.stack();
        StateHead head = state.head();
        if (current(stack).isPresent()) {
            throw new Stalled("the stack " + stack + " already has state, and a recovery replaces none");
        }
        // First, so that a missing permission for Secrets leaves no lock behind.
        List<String> secrets = new ByteSecrets(client, Namespaces.STATE, "holdpoint.dev/state")
                .store(
                        RecoveredStack.SECRET_PREFIX + stack,
                        state.encrypt(cipher, StoredState.WHAT),
                        Map.of(StateBytes.STACK_LABEL, stack),
                        Optional.of(VersionAnnotations.of(new StoredVersion.Facts(
                                head.lineage(),
                                head.serial(),
                                identity.digest().hex(),
                                state.size(),
                                Optional.empty(),
                                Optional.empty()))));
        StackState held = lock(create(stack), lastOrder);
        StackStateStatus status = held.getStatus();
        if (status.current != null) {
            store.release(held, RecoveredStack.LOCK_HOLDER, false);
            throw new Stalled("the stack " + stack + " got a state in the meantime, and a recovery replaces none");
        }
        status.current = new StateVersion();
        status.current.lineage = head.lineage();
        status.current.serial = head.serial();
        status.current.digest = identity.digest().hex();
        status.current.size = state.size();
        status.current.secrets = secrets;
        status.current.fence = status.lock.fence;
        status.lineage = head.lineage();
        status.established = head.holdsManaged() ? "Yes" : null;
        StackState written = KubeFailure.of(
                "write the state of " + stack,
                () -> client.resource(held)
                        .lockResourceVersion(held.getMetadata().getResourceVersion())
                        .updateStatus());
        store.release(written, RecoveredStack.LOCK_HOLDER, false);
    }

    /**
     * Whether a Secret has a recovery's name and does not describe the signed state. The installer can create such
     * Secrets, so they must not pass for versions or influence which versions expire.
     */
    static boolean isUnsigned(StatePart part, StackState state) {
        RecoveredStack.State signed = status(state).recovery;
        return part.name().startsWith(RecoveredStack.SECRET_PREFIX)
                && VersionAnnotations.read(part.annotations())
                        .filter(facts -> signed != null
                                && facts.digest().equals(signed.digest)
                                && facts.serial() == signed.serial
                                && facts.fence().isEmpty())
                        .isEmpty();
    }

    /** Releases the lock that an interrupted recovery left after it had stored the state. */
    public void finish(String stack) {
        store.find(stack).ifPresent(state -> store.release(state, RecoveredStack.LOCK_HOLDER, false));
    }

    private StackState lock(StackState state, long lastOrder) {
        LockStatus lock = status(state).lock;
        if (lock != null && RecoveredStack.LOCK_HOLDER.equals(lock.holder)) {
            return state;
        }
        long order = Math.max(lastOrder, Objects.requireNonNullElse(status(state).lastOrder, 0L) + 1);
        return store.claim(state, new StateStore.Claim(RecoveredStack.LOCK_HOLDER, order, null))
                .orElseThrow(() -> new Stalled("the lock of " + state.getSpec().stack + " cannot be taken, because an"
                        + " apply has it or waits for its merge; see `kubectl get stackstates -n " + Namespaces.STATE
                        + "`"));
    }

    private static StackStateStatus status(StackState state) {
        return Objects.requireNonNullElseGet(state.getStatus(), StackStateStatus::new);
    }
}
