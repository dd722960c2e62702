package dev.holdpoint.kubernetes.storage;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.StackState;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/**
 * The requests of a forced unlock, made with the user's own credentials. Admission policies L2 and L3 enforce that it takes two
 * people. Each write is conditional on the version that the user saw.
 */
public final class ForcedUnlock {

    private static final String ANNOTATION = "holdpoint.dev/unlock-confirmed-by";
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    private final KubernetesClient client;
    private final StackState seen;
    private final LockStatus lock;

    /** @param seen is locked */
    public ForcedUnlock(KubernetesClient client, StackState seen) {
        this.client = client;
        this.seen = seen;
        this.lock = seen.getStatus().lock;
    }

    /** The pod that has the lock, if it still exists. */
    public Optional<Pod> holder() {
        return KubeFailure.of(
                        "list the pods in " + Namespaces.RUNS_APPLY,
                        () -> client.pods().inNamespace(Namespaces.RUNS_APPLY).list())
                .getItems()
                .stream()
                .filter(pod -> lock.holder.equals(pod.getMetadata().getUid()))
                .findFirst();
    }

    /** The user who asked to free this lock. A request for an earlier lock does not count. */
    public Optional<String> requester() {
        String prefix = lock.fence + ":";
        return Optional.ofNullable(seen.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(ANNOTATION))
                .filter(value -> value.startsWith(prefix))
                .map(value -> value.substring(prefix.length()));
    }

    /** The first person's step. */
    public void request(String user) {
        annotate(lock.fence + ":" + user);
    }

    /** Removes the request. */
    public void cancel() {
        annotate(null);
    }

    /** The second person's step. */
    public void confirm() {
        String patch = json(Map.of(
                "metadata", Map.of("resourceVersion", seen.getMetadata().getResourceVersion()),
                "status", Collections.singletonMap("lock", null)));
        KubeFailure.of(
                "free the lock of " + seen.getSpec().stack,
                () -> object().subresource("status").patch(MERGE, patch));
    }

    private void annotate(String value) {
        String patch = json(Map.of(
                "metadata",
                Map.of(
                        "resourceVersion", seen.getMetadata().getResourceVersion(),
                        "annotations", Collections.singletonMap(ANNOTATION, value))));
        KubeFailure.of("annotate the StackState " + seen.getSpec().stack, () -> object().patch(MERGE, patch));
    }

    private Resource<StackState> object() {
        return client.resource(seen);
    }

    /** The client's own serializer drops null values, and a merge patch needs them to remove a field. */
    private static String json(Map<String, ?> patch) {
        return new ObjectMapper().valueToTree(patch).toString();
    }
}
