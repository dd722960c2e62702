package dev.holdpoint.controller.runs;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.SettingsSource;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Runs of changes that exist only in memory, and so have no branch, no stored plan and no ledger entry. */
public final class UnstoredRuns {

    private final Ports ports;
    private final Changes changes;
    private final String namespace;
    private final Map<String, RunApi> running = new ConcurrentHashMap<>();

    /** @param namespace names the purpose in the labels of the runs; no such namespace needs to exist */
    public UnstoredRuns(Ports ports, Changes changes, String namespace) {
        this.ports = ports;
        this.changes = changes;
        this.namespace = namespace;
    }

    /** Loads the context of a new, empty change to this stack. */
    public ChangeContextLoader.Found load(String stack) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace(namespace);
        change.getMetadata().setName(stack);
        change.getMetadata().setUid(UUID.randomUUID().toString());
        change.setSpec(new ChangeSpec());
        change.getSpec().stacks = List.of(stack);
        return new ChangeContextLoader(ports).of(change);
    }

    /** @param serving answers the pods of this change until {@link #end} */
    public void begin(ChangeContext context, RunApi serving) {
        running.put(context.uid(), serving);
        changes.addUnstored(context.change());
    }

    /** If the Jobs cannot be removed now, they are orphans and are collected later. */
    public void end(ChangeContext context) {
        running.remove(context.uid());
        changes.removeUnstored(context.uid());
        ports.runs().discard(context.uid());
    }

    /** Serves the pods of these runs, and passes all others on. */
    public RunApi before(RunApi others) {
        return new RunApi() {
            @Override
            public Optional<Assignment> assignment(RunPod pod) {
                return running.getOrDefault(pod.changeUid(), others).assignment(pod);
            }

            @Override
            public Optional<Assignment> assignment(RunPod pod, SettingsSource settings) {
                return running.getOrDefault(pod.changeUid(), others).assignment(pod, settings);
            }

            @Override
            public Receipt failBeforeStart(RunPod pod, Delivery failure) {
                return running.getOrDefault(pod.changeUid(), others).failBeforeStart(pod, failure);
            }

            @Override
            public Receipt deliver(RunPod pod, Delivery delivery) {
                return running.getOrDefault(pod.changeUid(), others).deliver(pod, delivery);
            }
        };
    }
}
