package dev.holdpoint.controller.unapplied;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.Withdrawal;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.reconcile.branch.Baselines;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and withdraws the changes for unapplied commits. Acts only under signed settings, and never during a stack's apply. */
public final class UnappliedChanges {
    private static final Logger LOG = LoggerFactory.getLogger(UnappliedChanges.class);

    private final KubernetesClient client;
    private final ChangeContextLoader contextLoader;
    private final Baselines baselines = new Baselines();

    /** The watcher and a comment command must not both create a change. */
    private final ReentrantLock lock = new ReentrantLock();

    public UnappliedChanges(KubernetesClient client, ChangeContextLoader contexts) {
        this.client = client;
        this.contextLoader = contexts;
    }

    /**
     * Opens the change after {@code previous}, even for the same commits. Calling it again returns the same change.
     *
     * @param previous a change with {@code source.unapplied}
     * @return the change that now stands for the stack's unapplied commits, which is {@code previous} if it is approved and waits for
     *     its apply; empty if there are no such commits
     * @throws Unavailable while a change of the stack is being applied or merged
     * @throws Stalled if the stack's settings are not in force
     */
    public Optional<InfrastructureChange> reopen(InfrastructureChange previous) {
        lock.lock();
        try {
            ChangeContext context = load(previous.getSpec().stacks.getFirst());
            UnappliedCommits unapplied = unapplied(context);
            if (unapplied.isEmpty()) {
                return Optional.empty();
            }
            String name = previous.getMetadata().getName();
            StackChanges changes = changes(context.stack());
            Optional<InfrastructureChange> open = changes.open().stream().findFirst();
            return open.filter(change -> StackChanges.isFor(change, unapplied))
                    .filter(change -> !change.getMetadata().getName().equals(name)
                            || StackChanges.phase(change) == Phase.Approved)
                    .or(() -> Optional.of(create(context, unapplied, open.or(() -> Optional.of(previous)))));
        } finally {
            lock.unlock();
        }
    }

    /** Leaves the stack with one change for its unapplied commits, or none if there are none. Throws as {@link #reopen} does. */
    void update(String stack) {
        lock.lock();
        try {
            ChangeContext context = load(stack);
            UnappliedCommits unapplied = unapplied(context);
            StackChanges changes = changes(stack);
            List<InfrastructureChange> outdated = new ArrayList<>(changes.outdated(unapplied));
            if (changes.lack(unapplied)) {
                create(context, unapplied, outdated.isEmpty() ? Optional.empty() : Optional.of(outdated.removeFirst()));
            }
            outdated.forEach(change -> withdraw(change, context));
        } finally {
            lock.unlock();
        }
    }

    /** The loader reads the state before the ledger, so the ledger has the last apply of a stack that is free. */
    private ChangeContext load(String stack) {
        InfrastructureChange draft = new InfrastructureChange();
        draft.setSpec(new ChangeSpec());
        draft.getSpec().stacks = List.of(stack);
        return switch (contextLoader.of(draft)) {
            case ChangeContextLoader.Found.Missing missing -> throw new Stalled(missing.why());
            case ChangeContextLoader.Found.Set(var context) -> {
                StateView state = new StateView(context.state());
                if (state.lock().isPresent() || state.unmerged().isPresent()) {
                    throw new Unavailable("a change of the stack " + stack + " is being applied or merged");
                }
                yield context;
            }
        };
    }

    private UnappliedCommits unapplied(ChangeContext context) {
        String head = context.refs()
                .at(context.baseRef())
                .orElseThrow(
                        () -> new Stalled("the repository has no branch " + context.baseRef() + "; create it again"));
        return baselines.unapplied(context, head);
    }

    private InfrastructureChange create(
            ChangeContext context, UnappliedCommits unapplied, Optional<InfrastructureChange> supersedes) {
        InfrastructureChange created = client.resource(UnappliedChangeFactory.create(
                        context.stack(),
                        unapplied,
                        supersedes.map(change -> change.getMetadata().getName())))
                .create();
        LOG.info(
                "stack={} change={} opened for {}",
                context.stack(),
                created.getMetadata().getName(),
                unapplied.count());
        return created;
    }

    private void withdraw(InfrastructureChange change, ChangeContext context) {
        change.getSpec().withdrawal = new Withdrawal();
        change.getSpec().withdrawal.reason = StackChanges.OBSOLETE
                + (UnappliedCommits.areTracked(context.settings().stack().getSpec())
                        ? "its commits were reverted, or another change applied them"
                        : "the stack no longer has the trigger BaseBranch");
        client.resource(change).update();
    }

    private StackChanges changes(String stack) {
        return list(UnappliedChangeFactory.LABEL + "=" + stack, new ListOptions())
                .getOrDefault(stack, StackChanges.NONE);
    }

    /** By stack name, from the API server's cache, which may lag. Any other list can make it read every change from etcd. */
    Map<String, StackChanges> all() {
        return list(
                UnappliedChangeFactory.LABEL,
                new ListOptionsBuilder().withResourceVersion("0").build());
    }

    private Map<String, StackChanges> list(String selector, ListOptions options) {
        return client
                .resources(InfrastructureChange.class)
                .inNamespace(UnappliedChangeFactory.NAMESPACE)
                .withLabelSelector(selector)
                .list(options)
                .getItems()
                .stream()
                .filter(change -> ChangeOrigin.of(change) instanceof ChangeOrigin.Unapplied)
                .collect(Collectors.groupingBy(
                        change -> change.getSpec().stacks.getFirst(),
                        Collectors.collectingAndThen(Collectors.toList(), StackChanges::new)));
    }
}
