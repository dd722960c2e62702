package dev.holdpoint.devtools.node;

import dev.holdpoint.devtools.cluster.Kubeconfig;
import dev.holdpoint.devtools.cluster.ProcessImages;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The process node's daemon. It signs in as a node, and starts a {@link PodWorker} for each pod that is scheduled to it. */
public final class NodeMain implements ResourceEventHandler<Pod> {
    private final NodeContext node;
    private final Map<String, PodWorker> workers = new ConcurrentHashMap<>();

    private NodeMain(NodeContext node) {
        this.node = node;
    }

    /** Arguments: the node's name, its kubeconfig, and the folders for images, pods and logs. Runs until it is killed. */
    public static void main(String[] words) throws InterruptedException {
        String name = words[0];
        try (KubernetesClient client = Kubeconfig.client(Path.of(words[1]))) {
            NodeMain main = new NodeMain(new NodeContext(
                    client, new ProcessImages(Path.of(words[2])), Path.of(words[3]), Path.of(words[4])));
            client.pods().inAnyNamespace().withField("spec.nodeName", name).inform(main);
            new NodeHeartbeat(client, name).run();
        }
    }

    @Override
    public void onAdd(Pod pod) {
        PodWorker worker = new PodWorker(node, pod);
        workers.put(pod.getMetadata().getUid(), worker);
        Thread.ofPlatform().name(pod.getMetadata().getName()).start(worker);
    }

    @Override
    public void onUpdate(Pod before, Pod now) {
        // After a broken watch, a new pod with an old name arrives as an update.
        if (before.getMetadata().getUid().equals(now.getMetadata().getUid())) {
            workers.get(now.getMetadata().getUid()).update(now);
        } else {
            onDelete(before, true);
            onAdd(now);
        }
    }

    @Override
    public void onDelete(Pod pod, boolean finalStateUnknown) {
        workers.remove(pod.getMetadata().getUid()).removed();
    }
}
