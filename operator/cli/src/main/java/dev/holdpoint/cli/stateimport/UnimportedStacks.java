package dev.holdpoint.cli.stateimport;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.kubernetes.storage.StateClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/** Finds the stacks that wait for the import of their existing state. */
public record UnimportedStacks(KubernetesClient client) {
    /** @param repository null if all stacks are in one. The same path in a checkout of another repository has another state. */
    public List<InfrastructureStack> of(String repository) {
        List<InfrastructureStack> stacks = ClusterObjects.all(client, InfrastructureStack.class);
        List<String> repositories = stacks.stream()
                .map(stack -> stack.getSpec().repository)
                .distinct()
                .sorted()
                .toList();
        if (repository == null ? repositories.size() > 1 : !repositories.contains(repository)) {
            throw UserError.badInput("name this checkout's repository with --repository. These have stacks: "
                    + String.join(", ", repositories));
        }
        return stacks.stream()
                .filter(stack -> repository == null || repository.equals(stack.getSpec().repository))
                .filter(this::waits)
                .toList();
    }

    boolean contains(String name) {
        return ClusterObjects.find(client, InfrastructureStack.class, name)
                .filter(this::waits)
                .isPresent();
    }

    private boolean waits(InfrastructureStack stack) {
        return stack.getSpec().existingState != null
                && !stack.getSpec().observes()
                && new StateClient(client)
                        .stackState(stack.getMetadata().getName())
                        .map(StackState::getStatus)
                        .map(status -> status.current)
                        .isEmpty();
    }
}
