package dev.holdpoint.cli.guard;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.route.SettingsRoute;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.derive.MinimumQuorum;
import dev.holdpoint.review.derive.PlanDerivation;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.AddressPatterns;
import java.util.Comparator;
import java.util.List;

/** A guard as it is now, with the settings that decide what its lift needs. */
record AppliedGuard(SettingsRoute route, DeletionGuard guard, StackSpec stack) {
    static AppliedGuard read(SettingsRoute route, String name) {
        return of(route, route.named(DeletionGuard.class, name));
    }

    /** The stack's first guard. If it has none, version 0 of a new one for these addresses. */
    static AppliedGuard any(SettingsRoute route, String stack, List<String> addresses) {
        return of(
                route,
                route.current().all(DeletionGuard.class).stream()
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

    /** Whether this bound lift is in force, and an order has used it. */
    boolean hasUsed(GuardLift lift) {
        return lift.resource != null && GuardFile.contains(guard, lift) && route.hasUsed(guard, lift);
    }

    private static AppliedGuard of(SettingsRoute route, DeletionGuard guard) {
        return new AppliedGuard(
                route,
                guard,
                route.named(InfrastructureStack.class, guard.getSpec().stack).getSpec());
    }

    /** The catalog's facts about a resource; an error unless the guard covers it. */
    TypeFacts covered(String address) {
        if (!AddressPatterns.isExact(address)) {
            throw UserError.badInput(
                    Sentences.visible(address)
                            + " is not the address of one resource. Write it as the refusal does, in single quotes if it has a key");
        }

        TypeFacts facts = new PlanDerivation(new EngineFormats(), CatalogFiles.load(), new CelRules())
                .catalog(policies())
                .facts(Address.type(address), address);
        // A guard may cover a CloudFormation stack through a resource in its template.
        if (!facts.type().equals(Address.TEMPLATE_STACK)
                && !EffectivePolicies.guard(name(), guard.getSpec()).covers(address, facts)) {
            throw UserError.badInput("the guard " + name() + " does not cover " + address
                    + ", so there is nothing to lift; check the address");
        }
        return facts;
    }

    private List<PolicySpec> policies() {
        return stack.policies.stream()
                .map(name -> route.named(ChangePolicy.class, name).getSpec())
                .toList();
    }

    boolean allowsMaintenance() {
        return EffectivePolicies.allowMaintenance(MinimumQuorum.under(policies(), stack));
    }

    /** A version that is not in force may have edits that nobody signed. */
    void requireInForce() {
        if (!isNew() && !route.isInForce(guard)) {
            throw UserError.stalled("version " + guard.getSpec().version + " of the guard " + name()
                    + " is not in force; `holdpoint doctor` says why");
        }
    }

    String name() {
        return guard.getMetadata().getName();
    }
}
