package dev.holdpoint.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateSpec;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.KubeStateStore;
import dev.holdpoint.kubernetes.storage.StateBytes;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.ports.state.StateStore;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/** Stores the versions of one stack's state through the real state store, as applies do. */
public final class StoredHistory {
    private final KubernetesClient client;
    private final Cipher cipher;
    private final String stack;
    private final StateStore store;

    /** Creates the stack's StackState if it has none. */
    public StoredHistory(KubernetesClient client, Cipher cipher, String stack) {
        this.client = client;
        this.cipher = cipher;
        this.stack = stack;
        this.store = new KubeStateStore(client, Clock.systemUTC(), cipher);
        if (store.find(stack).isEmpty()) {
            StackState state = new StackState();
            state.getMetadata().setNamespace(Namespaces.STATE);
            state.getMetadata().setName(stack);
            state.setSpec(new StackStateSpec());
            state.getSpec().stack = stack;
            client.resource(state).create();
        }
    }

    /** A state without resources. */
    public static String empty(long serial) {
        return "{\"version\":4,\"serial\":" + serial + ",\"lineage\":\"a-lineage\",\"outputs\":{},\"resources\":[]}";
    }

    public StackState state() {
        return store.find(stack).orElseThrow();
    }

    /** One apply that posts these states. */
    public void apply(String change, String... states) {
        StackState held = state();
        long order =
                held.getStatus() == null || held.getStatus().lastOrder == null ? 1 : held.getStatus().lastOrder + 1;
        held = store.claim(held, new StateStore.Claim("a-pod", order, change)).orElseThrow();
        for (String state : states) {
            byte[] bytes = state.getBytes(UTF_8);
            StateHead head = StateHead.read(bytes).orElseThrow();
            held = store.write(held, "a-pod", new StateStore.NewState(bytes, head.lineage(), head.serial(), false))
                    .orElseThrow();
        }
        store.release(held, "a-pod", false);
    }

    /** Stores Secrets without a description, as release f4f5efe1 did. */
    public List<String> undescribed(String state) {
        return new StateBytes(client, cipher).store(stack, state.getBytes(UTF_8));
    }

    public List<String> candidate(String state) {
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(gzip)) {
            out.write(state.getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return store.keepCandidate(stack, gzip.toByteArray());
    }
}
