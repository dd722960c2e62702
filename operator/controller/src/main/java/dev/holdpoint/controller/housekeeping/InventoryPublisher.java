package dev.holdpoint.controller.housekeeping;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.InventorySpec;
import dev.holdpoint.api.StackInventory;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.controller.runs.RunDriver;
import dev.holdpoint.controller.runs.UnstoredRuns;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Pages;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.MemoryBudget;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.branch.AppliedInputs;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.housekeeping.Throttle;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a {@link StackInventory} for each stack whose signed settings have {@code publishInventory}, and deletes the others. */
public final class InventoryPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(InventoryPublisher.class);
    private static final Duration EVERY = Duration.ofSeconds(5);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(10);
    private static final int LONGEST_MESSAGE = 1000;

    private final KubernetesClient client;
    private final Lister lister;
    private final Ports ports;
    private final MemoryBudget memory;
    private final UnstoredRuns contexts;
    private final Throttle pace;
    private final AtomicBoolean running = new AtomicBoolean();

    /** By stack, the revision of its stored inventory, which may be null. */
    private final Map<String, String> stored = new HashMap<>();

    private final Map<String, Attempt> attempts = new HashMap<>();
    private boolean listed;

    private record Attempt(String revision, Instant time, Duration delay) {}

    public InventoryPublisher(KubernetesClient client, Lister lister, Ports ports, MemoryBudget memory) {
        this.client = client;
        this.lister = lister;
        this.ports = ports;
        this.memory = memory;
        this.contexts = new UnstoredRuns(ports, new Changes(client), "inventory");
        this.pace = new Throttle(ports.steady(), EVERY);
    }

    /** Runs {@link #publish} in a thread of its own, because reading a large state would delay the next poll. */
    public void publishSoon() {
        if (pace.isDue() && running.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("inventories").start(() -> {
                try {
                    logged("(all)", this::publish);
                } finally {
                    running.set(false);
                }
            });
        }
    }

    /** Sends no request while no state and no settings change. */
    public void publish() {
        if (!listed) {
            Pages.each(
                    (ListOptions page) -> client.resources(StackInventory.class).list(page),
                    (StackInventory it) -> stored.put(it.getMetadata().getName(), it.getSpec().revision));
            listed = true;
        }
        Set<String> unwanted = new HashSet<>(stored.keySet());
        for (InfrastructureStack stack : lister.list(InfrastructureStack.class)) {
            String name = stack.getMetadata().getName();
            if (Boolean.TRUE.equals(stack.getSpec().publishInventory)) {
                unwanted.remove(name);
                lister.find(StackState.class, name)
                        .map(state -> revision(stack, state))
                        .filter(revision -> !revision.equals(stored.get(name)))
                        .ifPresent(revision -> logged(name, () -> attempt(name, revision)));
            }
        }
        for (String name : unwanted) {
            client.resources(StackInventory.class).withName(name).delete();
            stored.remove(name);
            attempts.remove(name);
        }
    }

    private static void logged(String stack, Runnable work) {
        try {
            work.run();
        } catch (Unavailable | Stalled | KubernetesClientException e) {
            LOG.warn("stack={} inventory not published: {}", stack, e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("stack={} inventory bug", stack, e);
        }
    }

    /** Agents read it, so it has the state's serial and not its digest, which could confirm a guessed password. */
    private String revision(InfrastructureStack stack, StackState state) {
        String settings = Stream.<Stream<? extends HasMetadata>>of(
                        Stream.of(stack),
                        stack.getSpec().policies.stream()
                                .flatMap(name -> lister.find(ChangePolicy.class, name).stream()),
                        lister.list(DeletionGuard.class).stream()
                                .filter(guard -> guard.getSpec()
                                        .stack
                                        .equals(stack.getMetadata().getName())))
                .flatMap(some -> some.map(
                        it -> it.getMetadata().getUid() + ":" + it.getMetadata().getGeneration()))
                .collect(Collectors.joining(" "));
        return Sha256.of((settings + new StateView(state).current().map(it -> it.serial))
                        .getBytes(StandardCharsets.UTF_8))
                .hex();
    }

    /** The same revision is tried again after a delay that doubles. */
    private void attempt(String stack, String revision) {
        Instant now = ports.steady().instant();
        Optional<Attempt> last = Optional.ofNullable(attempts.get(stack))
                .filter(it -> it.revision().equals(revision));
        if (last.filter(it -> now.isBefore(it.time().plus(it.delay()))).isPresent()) {
            return;
        }
        attempts.put(
                stack,
                new Attempt(
                        revision,
                        now,
                        last.map(it -> Collections.min(List.of(it.delay().multipliedBy(2), LONGEST_DELAY)))
                                .orElse(EVERY)));
        // Anyone with RBAC can edit the stack's object, so only its signed settings count.
        if (contexts.load(stack) instanceof ChangeContextLoader.Found.Set(var context)
                && Boolean.TRUE.equals(context.settings().stack().getSpec().publishInventory)) {
            StackInventory inventory = new StackInventory();
            inventory.getMetadata().setName(stack);
            inventory.setSpec(list(context, revision));
            client.resource(inventory).createOr(NonDeletingOperation::update);
            stored.put(stack, inventory.getSpec().revision);
        }
    }

    private InventorySpec list(ChangeContext context, String revision) {
        Optional<StateVersion> current = new StateView(context.state()).current();
        if (current.isEmpty() || context.settings().observes()) {
            InventorySpec none = new InventorySpec();
            none.revision = revision;
            none.message = context.settings().observes()
                    ? "The stack only observes, so Holdpoint does not have its state."
                    : "The stack has no state yet: nothing was applied or imported.";
            return none;
        }
        memory.enter(current.get().size);
        try {
            InventorySpec spec = redacted(context, ports.stateStore().bytes(current.get()));
            spec.serial = current.get().serial;
            spec.revision = spec.message == null ? revision : null;
            return spec;
        } finally {
            memory.leave();
        }
    }

    private InventorySpec redacted(ChangeContext context, byte[] state) {
        Set<String> secrets;
        try {
            Tree tree = AppliedInputs.of(context, ports.rounds())
                    .orElseThrow(() -> new Stalled("the ledger has no finished apply or import of the stack"))
                    .tree();
            secrets = RunDriver.of(ports)
                    .supplies(context, RunKind.PLAN)
                    .masked(tree, context.settings().stack().getSpec(), Optional.of(state))
                    .orElseThrow(() -> new Stalled("its sensitive variables cannot be read"));
        } catch (Stalled e) {
            InventorySpec spec = ports.rounds().inventory(state, context.settings(), Optional.empty());
            spec.message = Excerpt.marked(
                    "Ids, names and instance keys are withheld, because the stack's secrets are not known: "
                            + e.getMessage(),
                    LONGEST_MESSAGE);
            return spec;
        }
        return ports.rounds().inventory(state, context.settings(), Optional.of(secrets));
    }
}
