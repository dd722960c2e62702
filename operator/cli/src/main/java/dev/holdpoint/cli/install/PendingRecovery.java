package dev.holdpoint.cli.install;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.kubernetes.storage.StateClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Adapts {@code install} to a folder that {@code recover --prepare} has written to. */
record PendingRecovery(FolderSettings settings) {
    /** The stacks that the folder's recoveries name. */
    private Set<String> stacks() {
        return settings.all(ChangeRepository.class).stream()
                .filter(repository -> repository.getSpec().recovery != null)
                .flatMap(repository -> repository.getSpec().recovery.stacks.stream())
                .map(stack -> stack.name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Adds the settings that are in force by the ledger, which a new cluster cannot report yet. Their signatures may be
     * those of an earlier roster. {@code recover --prepare} has compared them with the ledger, and the cluster does so
     * again.
     */
    Map<String, HasMetadata> inForce(Map<String, HasMetadata> inCluster) {
        if (settings.all(ChangeRepository.class).stream().allMatch(it -> it.getSpec().recovery == null)) {
            return inCluster;
        }
        boolean newCluster = !inCluster.containsKey(settings.roster().id());
        Set<String> stacks = stacks();
        Map<String, HasMetadata> all = new HashMap<>(inCluster);
        for (FolderSettings.Document document : settings.documents()) {
            HasMetadata object = document.object();
            boolean recovered = object instanceof InfrastructureStack
                    && stacks.contains(object.getMetadata().getName());
            if (recovered || (newCluster && !(object instanceof ChangeRepository))) {
                all.putIfAbsent(document.id(), object);
            }
        }
        return all;
    }

    /** The stacks that cannot become ready before {@code holdpoint recover} has run. */
    Set<String> waiting(KubernetesClient client) {
        Set<String> waiting = stacks();
        if (!waiting.isEmpty()) {
            waiting.retainAll(settings.all(InfrastructureStack.class).stream()
                    .map(stack -> stack.getMetadata().getName())
                    .collect(Collectors.toSet()));
            new StateClient(client)
                    .stackStates().stream()
                            .filter(state -> state.getStatus() == null
                                    || state.getStatus().recovery == null
                                    || state.getStatus().current != null)
                            .forEach(state -> waiting.remove(state.getMetadata().getName()));
        }
        return waiting;
    }

    /** The folder's settings without these stacks. */
    FolderSettings without(Set<String> stacks) {
        return new FolderSettings(settings.documents().stream()
                .filter(document -> !(document.object() instanceof InfrastructureStack stack
                        && stacks.contains(stack.getMetadata().getName())))
                .toList());
    }
}
