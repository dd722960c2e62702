package dev.holdpoint.controller.unapplied;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import dev.holdpoint.reconcile.housekeeping.Throttle;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when a stack's unapplied commits and its changes no longer match, and has {@link UnappliedChanges} correct that. It reads
 * settings without verifying them, because it only decides where to look. For one thread.
 */
public final class BaseBranchWatcher implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(BaseBranchWatcher.class);

    /** No ref moves when a stack becomes free or somebody deletes a change. */
    private static final Duration RECHECK = Duration.ofSeconds(20);

    private final KubernetesClient client;
    private final Ports ports;
    private final UnappliedChanges changes;
    private final Throttle recheck;
    private final Map<String, TrackedRepository> repositories = new HashMap<>();
    private final Set<String> tracked = new HashSet<>();
    private boolean settingsMoved = true;

    /** Whether a stack had unapplied commits at the last check, or that check did not finish. */
    private boolean pending;

    public BaseBranchWatcher(KubernetesClient client, Ports ports, UnappliedChanges changes) {
        this.client = client;
        this.ports = ports;
        this.changes = changes;
        this.recheck = new Throttle(ports.steady(), RECHECK);
    }

    /** Stacks are listed again at the next run, and only then. */
    public void settingsMoved() {
        settingsMoved = true;
    }

    @Override
    public void run() {
        boolean moved = settingsMoved;
        if (moved) {
            readSettings();
            settingsMoved = false;
        }
        boolean unread = false;
        Map<String, UnappliedCommits> found = new HashMap<>();
        for (Map.Entry<String, TrackedRepository> repository : repositories.entrySet()) {
            try {
                moved |= repository.getValue().refresh();
                found.putAll(repository.getValue().unapplied());
            } catch (Unavailable | Stalled e) {
                LOG.warn("repository={} unapplied=unknown why={}", repository.getKey(), e.getMessage());
                unread = true;
            }
        }
        if ((recheck.isDue() && pending) || moved) {
            check(found);
        }
        pending |= unread;
    }

    private void readSettings() {
        Map<String, List<InfrastructureStack>> stacks =
                client.resources(InfrastructureStack.class).list().getItems().stream()
                        .filter(stack -> UnappliedCommits.areTracked(stack.getSpec()))
                        .collect(Collectors.groupingBy(stack -> stack.getSpec().repository));
        List<ChangeRepository> installed = client.resources(ChangeRepository.class).list().getItems().stream()
                .filter(repository ->
                        stacks.containsKey(repository.getMetadata().getName()))
                .toList();
        Map<String, TrackedRepository> before = new HashMap<>(repositories);
        repositories.clear();
        for (ChangeRepository repository : installed) {
            String name = repository.getMetadata().getName();
            repositories.put(
                    name,
                    new TrackedRepository(
                            ports.repositories(), ports.ledgers(), repository, stacks.get(name), before.get(name)));
        }
        tracked.clear();
        stacks.values()
                .forEach(all ->
                        all.forEach(stack -> tracked.add(stack.getMetadata().getName())));
    }

    private void check(Map<String, UnappliedCommits> found) {
        pending = true;
        Map<String, StackChanges> opened = changes.all();
        Set<String> stacks = new TreeSet<>(found.keySet());
        opened.keySet().stream().filter(stack -> !tracked.contains(stack)).forEach(stacks::add);
        boolean again = false;
        for (String stack : stacks) {
            UnappliedCommits unapplied = found.getOrDefault(stack, UnappliedCommits.NONE);
            boolean settled = opened.getOrDefault(stack, StackChanges.NONE).match(unapplied) || update(stack);
            again |= !settled || !unapplied.isEmpty();
        }
        pending = again;
    }

    /** Returns false if it must be tried again. */
    private boolean update(String stack) {
        try {
            changes.update(stack);
            return true;
        } catch (Unavailable e) {
            LOG.info("stack={} unapplied=later why={}", stack, e.getMessage());
        } catch (Stalled | KubernetesClientException e) {
            LOG.warn("stack={} unapplied=later why={}", stack, e.getMessage());
        }
        return false;
    }
}
