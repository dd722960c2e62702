package dev.holdpoint.reconcile.watch;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.ChangeReconciler;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.review.derive.StackUpstreams;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings and states that {@link ChangePoller} compares between polls. */
public final class PollSources {
    /** Namespace of all StackStates. */
    public static final String STATES = Lister.STATES;

    private final KubernetesClient client;
    private final Lister lister;
    private final Runnable moved;
    private String settings = "";

    /** The names of each stack's upstreams, as of the last look at the settings. */
    private final Map<String, Set<String>> upstreams = new HashMap<>();

    /** @param moved is run when settings are other ones than at the last look, before anybody is woken for it */
    public PollSources(KubernetesClient client, Lister lister, Runnable moved) {
        this.client = client;
        this.lister = lister;
        this.moved = moved;
    }

    /** What a role's watch sees; whom it wakes, the reconciler knows. */
    public ChangePoller.Eyes of(Function<ChangeRepository, Repository> repositories, ChangeReconciler reconciler) {
        return new ChangePoller.Eyes(
                () -> lister.list(ChangeRepository.class),
                repositories,
                this::settings,
                this::states,
                reconciler::known,
                reconciler::isOver);
    }

    private String settings() {
        String now = generations();
        if (!now.equals(settings)) {
            settings = now;
            moved.run();
        }
        return now;
    }

    private String generations() {
        upstreams.clear();
        List<HasMetadata> all = Stream.of(
                        ApproverRoster.class,
                        ChangePolicy.class,
                        ChangeRepository.class,
                        DeletionGuard.class,
                        InfrastructureStack.class)
                .<HasMetadata>flatMap(kind -> lister.list(kind).stream())
                .toList();
        for (HasMetadata object : all) {
            if (object instanceof InfrastructureStack stack) {
                upstreams.put(stack.getMetadata().getName(), StackUpstreams.names(stack.getSpec()));
            }
        }
        return all.stream().map(PollSources::generation).sorted().collect(Collectors.joining(","));
    }

    private static String generation(HasMetadata object) {
        return object.getMetadata().getUid() + ":" + object.getMetadata().getGeneration();
    }

    private Map<String, String> states() {
        Map<String, String> own = lister.list(StackState.class).stream()
                .collect(Collectors.toMap(state -> state.getMetadata().getName(), this::said));
        // A new state of an upstream may end the rounds of the stacks that read it.
        Map<String, String> all = new HashMap<>(own);
        all.replaceAll((stack, text) -> text
                + upstreams.getOrDefault(stack, Set.of()).stream()
                        .map(name -> own.getOrDefault(name, ""))
                        .collect(Collectors.joining()));
        return all;
    }

    /** All but the head of the ledger, which moves with every entry and is nobody's state. */
    private String said(StackState state) {
        String uid = state.getMetadata().getUid();
        if (state.getStatus() == null) {
            return uid;
        }
        StackStateStatus status = client.getKubernetesSerialization().clone(state.getStatus());
        status.ledger = null;
        return uid + ":" + client.getKubernetesSerialization().asJson(status);
    }
}
