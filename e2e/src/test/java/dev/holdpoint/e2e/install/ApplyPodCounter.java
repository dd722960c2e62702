package dev.holdpoint.e2e.install;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Counts apply pods from their watch events, because a poll would miss short overlaps. */
final class ApplyPodCounter implements ResourceEventHandler<Pod> {
    private final Set<String> onNode = new HashSet<>();
    private final Set<String> queued = new HashSet<>();
    private int most;

    @Override
    public synchronized void onAdd(Pod pod) {
        String uid = pod.getMetadata().getUid();
        if (List.of("Succeeded", "Failed").contains(pod.getStatus().getPhase())) {
            onNode.remove(uid);
        } else if (pod.getSpec().getNodeName() != null) {
            onNode.add(uid);
            most = Math.max(most, onNode.size());
        } else if (pod.getStatus().getConditions().stream().anyMatch(it -> "Unschedulable".equals(it.getReason()))) {
            queued.add(uid);
        }
    }

    @Override
    public void onUpdate(Pod before, Pod pod) {
        onAdd(pod);
    }

    @Override
    public synchronized void onDelete(Pod pod, boolean finalStateUnknown) {
        onNode.remove(pod.getMetadata().getUid());
    }

    synchronized int mostAtOnce() {
        return most;
    }

    synchronized int waitedForRoom() {
        return queued.size();
    }
}
