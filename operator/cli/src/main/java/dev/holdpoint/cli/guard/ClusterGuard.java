package dev.holdpoint.cli.guard;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Pause;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.install.DocumentSearch;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.derive.MinimumQuorum;
import dev.holdpoint.review.derive.PlanDerivation;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.AddressPatterns;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** A guard as the cluster has it, with the settings that decide what its lift needs. */
record ClusterGuard(KubernetesClient client, DeletionGuard guard, StackSpec stack, ApproverRoster roster) {
    private static final Duration POLL = Duration.ofSeconds(1);

    static ClusterGuard read(KubernetesClient client, String name) {
        return of(client, named(client, DeletionGuard.class, name));
    }

    /** The stack's first guard. If it has none, version 0 of a new one for these addresses. */
    static ClusterGuard any(KubernetesClient client, String stack, List<String> addresses) {
        return of(
                client,
                all(client, DeletionGuard.class).stream()
                        .filter(it -> it.getSpec().stack.equals(stack))
                        .min(Comparator.comparing(it -> it.getMetadata().getName()))
                        .orElseGet(() -> {
                            DeletionGuard guard = new DeletionGuard();
                            guard.getMetadata().setName(stack);
                            guard.setSpec(new GuardSpec());
                            guard.getSpec().version = 0L;
                            guard.getSpec().stack = stack;
                            guard.getSpec().addresses = addresses;
                            return guard;
                        }));
    }

    boolean isNew() {
        return guard.getSpec().version == 0;
    }

    /** Whether this bound lift is in the cluster, and an order has used it. */
    boolean hasUsed(GuardLift lift) {
        return lift.resource != null
                && isInForce(guard, guard.getSpec().version)
                && !has(guard.getStatus().lifted, lift.address)
                && GuardFile.contains(guard, lift);
    }

    private static ClusterGuard of(KubernetesClient client, DeletionGuard guard) {
        List<ApproverRoster> rosters = all(client, ApproverRoster.class);
        if (rosters.size() != 1) {
            throw new UserError(Exit.STALLED, "the cluster has " + rosters.size() + " rosters; run `holdpoint doctor`");
        }
        return new ClusterGuard(
                client,
                guard,
                named(client, InfrastructureStack.class, guard.getSpec().stack).getSpec(),
                rosters.getFirst());
    }

    private static <T extends HasMetadata> List<T> all(KubernetesClient client, Class<T> kind) {
        return KubeFailure.of(
                "list the " + HasMetadata.getPlural(kind),
                () -> client.resources(kind).list().getItems());
    }

    private static <T extends HasMetadata> T named(KubernetesClient client, Class<T> kind, String name) {
        return all(client, kind).stream()
                .filter(it -> it.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new UserError(
                        Exit.BAD_INPUT,
                        "the cluster has no " + HasMetadata.getKind(kind) + " " + name + "; `kubectl get "
                                + HasMetadata.getPlural(kind) + "` lists them"));
    }

    /** The catalog's facts about a resource; an error unless the guard covers it. */
    TypeFacts covered(String address) {
        if (!AddressPatterns.isExact(address)) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    Sentences.visible(address)
                            + " is not the address of one resource. Write it as the refusal does, in single quotes if it has a key");
        }

        TypeFacts facts = new PlanDerivation(new EngineFormats(), CatalogFiles.load(), new CelRules())
                .catalog(policies())
                .facts(Address.type(address), address);
        if (!EffectivePolicies.guard(name(), guard.getSpec()).covers(address, facts)) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    "the guard " + name() + " does not cover " + address
                            + ", so there is nothing to lift; check the address");
        }
        return facts;
    }

    private List<PolicySpec> policies() {
        return stack.policies.stream()
                .map(name -> named(client, ChangePolicy.class, name).getSpec())
                .toList();
    }

    boolean allowsMaintenance() {
        return EffectivePolicies.allowMaintenance(MinimumQuorum.under(policies(), stack));
    }

    /** A version that is not in force may have edits that nobody signed. */
    void requireInForce() {
        if (!isNew() && !isInForce(guard, guard.getSpec().version)) {
            throw new UserError(
                    Exit.STALLED,
                    "version " + guard.getSpec().version + " of the guard " + name()
                            + " is not in force; `holdpoint doctor` says why");
        }
    }

    /** Replaces the spec, unless somebody else has since it was read. */
    void apply(DeletionGuard next) {
        if (isNew()) {
            KubeFailure.of(
                    "create the guard " + name() + " (its file is signed; an installer can apply it)",
                    () -> client.resource(next).create());
            return;
        }
        DeletionGuard current = named(client, DeletionGuard.class, name());
        if (!DocumentSearch.same(current, guard)) {
            throw new UserError(
                    Exit.UNAVAILABLE,
                    "somebody edited the guard " + name()
                            + " just now. Update the folder from Git, and run this command again");
        }
        if (!isInForce(current, next.getSpec().version)) {
            current.setSpec(next.getSpec());
            KubeFailure.of(
                    "apply the guard " + name() + " (its file is signed; an installer can apply it)",
                    () -> client.resource(current).update());
        }
    }

    /**
     * Waits until the ledger has the lift, because a change that is opened earlier stays refused.
     *
     * @return false if the state has no such resource, in which case the status never lists the lift
     */
    boolean await(long version, String address, Duration limit) {
        long start = System.nanoTime();
        do {
            DeletionGuard seen = named(client, DeletionGuard.class, name());
            // Also after success: the ledger counts whole seconds, and the next change must be later.
            Pause.of(POLL);
            if (isInForce(seen, version)
                    && (has(seen.getStatus().lifted, address) || has(seen.getStatus().missing, address))) {
                return has(seen.getStatus().lifted, address);
            }
        } while (System.nanoTime() - start < limit.toNanos());
        throw new UserError(
                Exit.UNAVAILABLE,
                "the lift is applied, but not in force after " + limit.toSeconds()
                        + " s. Check `holdpoint doctor`, then run this command again");
    }

    String name() {
        return guard.getMetadata().getName();
    }

    private static boolean isInForce(DeletionGuard guard, Long version) {
        return guard.getStatus() != null && version.equals(guard.getStatus().inForce);
    }

    private static boolean has(List<String> addresses, String address) {
        return addresses != null && addresses.contains(address);
    }
}
