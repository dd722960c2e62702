package dev.holdpoint.ports;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Lists Kubernetes objects page by page, never holding all of them: one change can be as large as etcd allows, 1.5 MB.
 */
public final class Pages {
    /** How many objects an answer of the API server may hold. */
    public static final long SIZE = 10;

    private Pages() {}

    /**
     * One after the other, all as they were when the first was read.
     *
     * @param list asks for one page
     */
    public static <T extends HasMetadata> void each(
            Function<ListOptions, KubernetesResourceList<T>> list, Consumer<T> take) {
        String next = null;
        do {
            KubernetesResourceList<T> page = list.apply(
                    new ListOptionsBuilder().withLimit(SIZE).withContinue(next).build());
            page.getItems().forEach(take);
            next = page.getMetadata() == null ? null : page.getMetadata().getContinue();
        } while (next != null && !next.isEmpty());
    }
}
