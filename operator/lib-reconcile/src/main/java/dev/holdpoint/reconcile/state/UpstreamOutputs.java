package dev.holdpoint.reconcile.state;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.OutsideWrites;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunVariables;
import dev.holdpoint.ports.run.SecretStore;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.ports.state.StateOutputs;
import dev.holdpoint.ports.state.UpstreamStates;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.review.derive.SettingsInForce;
import dev.holdpoint.review.derive.StackSecretValues;
import dev.holdpoint.review.derive.StackUpstreams;
import dev.holdpoint.review.redaction.SecretParts;
import dev.holdpoint.review.scan.RemoteStateOverride;
import dev.holdpoint.settings.RecordedStack;
import dev.holdpoint.settings.SettingsVerifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the outputs of a stack's upstreams for a plan run, and compares those in a stored plan with the current ones. */
public final class UpstreamOutputs {
    /** The summary of the engines' error for a state that does not exist. */
    public static final String NO_STATE = "Unable to find remote state";

    private final SecretStore secrets;

    /** Digest of the outputs, by the digests of the states that they come from. */
    private final BoundedCache<Sha256> ofState = new BoundedCache<>();

    /** Digest of each upstream's outputs, by the digest of the plan that was made with them. */
    private final BoundedCache<Map<String, Sha256>> ofPlan = new BoundedCache<>();

    public UpstreamOutputs(Ports ports) {
        this.secrets = ports.secrets();
    }

    /**
     * The current outputs.
     *
     * @throws Stalled with what an administrator must correct
     */
    public UpstreamStates read(ChangeContext context) {
        Map<String, String> outputs = new HashMap<>();
        long bytes = 0;
        for (String name : StackUpstreams.names(context.settings().stack().getSpec())) {
            StackSpec upstream = demandConsent(context, name);
            if (backend(context, name, upstream).isPresent()) {
                continue;
            }
            UpstreamChain.of(context.lookups().settings(), context.lookups().stateStore(), name)
                    .ifPresent(chain -> outputs.put(
                            name, StateOutputs.withSecretMarks(chain.outputs(), secretVariables(name, upstream))));
            bytes += outputs.getOrDefault(name, "").getBytes(StandardCharsets.UTF_8).length;
            if (bytes > UpstreamStates.MAX_BYTES) {
                throw stalled(
                        context,
                        name,
                        "the outputs of its upstreams exceed " + (UpstreamStates.MAX_BYTES >> 20) + " MiB in all",
                        "remove large outputs or list fewer upstreams");
            }
        }
        return new UpstreamStates(outputs);
    }

    /** The {@link RunVariables} with which a plan run reads the upstreams whose state is in the team's backend. */
    public Map<String, String> runVariables(ChangeContext context) {
        Map<String, StateBackend> backends = new HashMap<>();
        List<String> masked = new ArrayList<>();
        for (String name : StackUpstreams.names(context.settings().stack().getSpec())) {
            StackSpec upstream = demandConsent(context, name);
            backend(context, name, upstream)
                    .ifPresent(backend -> backends.put(
                            name, backend.readBy(context.settings().stack().getSpec())));
            // The run must not get the upstream's Secrets, so it cannot tell which outputs contain one.
            if (upstream.secrets != null
                    && upstream.secrets.variables != null
                    && !upstream.secrets.variables.isEmpty()) {
                masked.add(name);
            }
        }
        return backends.isEmpty()
                ? Map.of()
                : Map.of(
                        RunVariables.UPSTREAM_BACKENDS,
                        StateBackend.encode(backends),
                        RunVariables.MASKED_UPSTREAMS,
                        String.join(" ", masked));
    }

    /** Where an upstream's state is until Holdpoint stores it: while it observes, and between its cutover and its import. */
    private Optional<StateBackend> backend(ChangeContext context, String name, StackSpec upstream) {
        if (upstream.observes()
                || upstream.existingState == null
                || UpstreamChain.current(context.lookups().stateStore(), name).isPresent()) {
            return StateBackend.of(upstream);
        }
        return RecordedStack.lastObserving(
                        name, history(context, name, upstream).proven())
                .flatMap(it -> StateBackend.of(it.spec()));
    }

    private Set<String> secretVariables(String name, StackSpec stack) {
        return stack.secrets == null || stack.secrets.variables == null
                ? Set.of()
                : SecretParts.ofGiven(Set.copyOf(StackSecretValues.read(secrets, name, stack, RunKind.PLAN)
                        .variables()
                        .values()));
    }

    /** Why no plan run should start; empty if one can. */
    public Optional<String> problem(ChangeContext context) {
        try {
            RemoteStateOverride.addresses(context.settings().stack().getSpec());
            read(context);
            return Optional.empty();
        } catch (Stalled e) {
            return Optional.of(e.getMessage());
        }
    }

    /**
     * Whether a plan's upstreams still have the outputs that it was made with. Only a run can read a backend, so outputs from there are
     * not compared. An import stores the same state whatever the outputs are.
     */
    public Basis basis(ChangeContext context, InfrastructurePlan plan) {
        if (ChangeOperation.of(context.change()) instanceof ChangeOperation.Import) {
            return Basis.STANDS;
        }
        for (String name : StackUpstreams.names(context.settings().stack().getSpec())) {
            Optional<Sha256> now = UpstreamChain.of(
                            context.lookups().settings(), context.lookups().stateStore(), name)
                    .map(chain -> cached(ofState, chain.key(), () -> digest(chain.outputs())));
            if (!now.equals(Optional.ofNullable(cached(ofPlan, plan.getSpec().digest, () -> pinned(context, plan))
                            .get(name)))
                    && !isInBackend(context, name)) {
                return Basis.changed("the outputs of the stack " + name + " changed since it was planned");
            }
        }
        List<String> named = Objects.requireNonNullElse(plan.getSpec().outdatedUpstreams, List.of());
        List<String> outdated = outdated(context);
        return Stream.concat(
                        outdated.stream()
                                .filter(name -> !named.contains(name))
                                .map(name -> "the state of the stack " + name
                                        + " was written outside Holdpoint, so its outputs may be outdated"),
                        named.stream()
                                .filter(name -> !outdated.contains(name))
                                .map(name -> "the state of the stack " + name + " is current again"))
                .findFirst()
                .map(Basis::changed)
                .orElse(Basis.STANDS);
    }

    /** The upstreams with an outside write that is not taken in. A take-in of the reader applies no outputs, and must not start over. */
    public List<String> outdated(ChangeContext context) {
        return StackUpstreams.names(context.settings().stack().getSpec()).stream()
                .filter(any -> !ChangeOperation.of(context.change()).storesState())
                .filter(name -> context.lookups()
                        .settings()
                        .stack(name)
                        .map(InfrastructureStack::getSpec)
                        .filter(upstream -> context.lookups()
                                .settings()
                                .repository(upstream.repository)
                                .isPresent())
                        .filter(upstream -> OutsideWrites.isPending(history(context, name, upstream), name))
                        .isPresent())
                .toList();
    }

    /** Anyone with RBAC can edit the upstream's object, so its signatures are verified before it counts. */
    private boolean isInBackend(ChangeContext context, String name) {
        try {
            return backend(context, name, demandConsent(context, name)).isPresent();
        } catch (Stalled e) {
            // The next plan then reports what is wrong with the upstream.
            return false;
        }
    }

    /** Names the upstreams without a state in the engine's error about one, because the engine knows only a file. */
    public Delivery.Unplanned explained(ChangeContext context, Delivery.Unplanned failure) {
        List<String> empty = StackUpstreams.names(context.settings().stack().getSpec()).stream()
                .filter(name -> UpstreamChain.current(context.lookups().stateStore(), name)
                        .isEmpty())
                .toList();
        String detail = "These upstream stacks have no state yet: " + String.join(", ", empty)
                + ". Import or apply them first.";
        return new Delivery.Unplanned(failure.diagnostics().stream()
                .map(said -> !empty.isEmpty() && said.summary().equals(NO_STATE)
                        ? new Diagnostic(said.severity(), said.summary(), said.file(), said.line(), detail)
                        : said)
                .toList());
    }

    /** Anyone with RBAC can edit the upstream's object, so only its signed settings count. */
    private StackSpec demandConsent(ChangeContext context, String name) {
        if (name.equals(context.stack())) {
            throw stalled(context, name, "a stack cannot read itself", "remove it from `upstreams`");
        }
        InfrastructureStack upstream = context.lookups()
                .settings()
                .stack(name)
                .orElseThrow(() -> stalled(
                        context, name, "there is no such InfrastructureStack", "install it or correct `upstreams`"));
        switch (context.lookups()
                .settingsVerifier()
                .settings(name, history(context, name, upstream.getSpec())::settings)) {
            case SettingsVerifier.Finding.Missing<SettingsInForce>(var why) ->
                throw stalled(context, name, why, "correct and sign the settings of " + name);
            case SettingsVerifier.Finding.InForce<SettingsInForce>(var settings) -> {
                List<String> consumers = settings.stack().getSpec().outputConsumers;
                if (consumers == null || !consumers.contains(context.stack())) {
                    throw stalled(
                            context,
                            name,
                            name + " does not list it in `outputConsumers`",
                            "add it there and sign " + name + " again");
                }
                return settings.stack().getSpec();
            }
        }
    }

    /** The ledger of the upstream's repository, which records the newest version of its settings. */
    private History history(ChangeContext context, String name, StackSpec upstream) {
        String repository = upstream.repository;
        if (repository.equals(context.settings().stack().getSpec().repository)) {
            return context.history();
        }
        ChangeRepository spec = context.lookups()
                .settings()
                .repository(repository)
                .orElseThrow(() ->
                        stalled(context, name, "its ChangeRepository " + repository + " does not exist", "install it"));

        return context.lookups()
                .ledgers()
                .apply(spec)
                .read(context.lookups().stateStore().find(name).flatMap(LedgerHeads::of));
    }

    private static Map<String, Sha256> pinned(ChangeContext context, InfrastructurePlan plan) {
        Map<String, Sha256> digests = new HashMap<>();
        PlanBundle.read(context.lookups().plans().bytes(plan))
                .ifPresent(bundle ->
                        bundle.upstreams().outputs().forEach((name, outputs) -> digests.put(name, digest(outputs))));
        return digests;
    }

    private static Sha256 digest(String outputs) {
        return Sha256.of(StateOutputs.withoutSecretMarks(outputs).getBytes(StandardCharsets.UTF_8));
    }

    private static <V> V cached(BoundedCache<V> cache, String key, Supplier<V> compute) {
        V value = cache.get(key).orElseGet(compute);
        cache.put(key, value);
        return value;
    }

    private static Stalled stalled(ChangeContext context, String upstream, String why, String remedy) {
        return new Stalled("stack " + context.stack() + " reads the outputs of stack " + upstream + ", but " + why
                + ". An administrator must " + remedy);
    }
}
