package dev.holdpoint.reconcile.state;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.verdict.dataloss.CloudResource;
import dev.holdpoint.core.verdict.dataloss.OutwardHarm;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.review.derive.GuardLifts;
import dev.holdpoint.review.derive.SettingsInForce;
import dev.holdpoint.settings.LiftHistory;
import dev.holdpoint.settings.SettingsVerifier;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Another stack's guards and lifts, as they apply to one change. */
record GuardingStack(String name, EffectivePolicy terms) {

    /** Empty if the stack was deleted, which takes two people. A retired stack keeps its guards. */
    static Optional<GuardingStack> read(ChangeContext context, StackState state) {
        String name = state.getSpec().stack;
        return context.lookups()
                .settings()
                .stack(name)
                .flatMap(stack -> repository(context, name, stack.getSpec().repository))
                .map(repository -> {
                    History history = repository
                                    .getMetadata()
                                    .getName()
                                    .equals(context.settings()
                                            .repository()
                                            .getMetadata()
                                            .getName())
                            ? context.history()
                            : context.lookups()
                                    .ledgers()
                                    .apply(repository)
                                    .read(
                                            context.lookups()
                                                    .repositories()
                                                    .apply(repository)
                                                    .fetch(),
                                            LedgerHeads.of(state));
                    SettingsInForce settings = settings(context, name, repository, history);
                    GuardLifts lifts = new GuardLifts(settings.guards().stream()
                            .collect(Collectors.toMap(
                                    guard -> guard.getMetadata().getName(), guard -> LiftHistory.of(history, guard))));
                    return new GuardingStack(
                            name,
                            settings.terms(
                                    context.lookups().rounds().catalog(List.of()),
                                    lifts.at(
                                            Instant.parse(context.change()
                                                    .getMetadata()
                                                    .getCreationTimestamp()),
                                            context.lookups().clock().instant())));
                });
    }

    /** An unsigned edit of a guard must not open it. */
    private static SettingsInForce settings(
            ChangeContext context, String name, ChangeRepository repository, History history) {
        if (context.lookups().settingsVerifier().settings(name, history::settings)
                instanceof SettingsVerifier.Finding.InForce<SettingsInForce>(var settings)) {
            return settings;
        }
        if (SettingsVerifier.lastRecorded(name, repository, history)
                instanceof SettingsVerifier.Finding.InForce<SettingsInForce>(var recorded)) {
            return recorded;
        }
        throw notInForce(name);
    }

    /** A stack's guards stay closed while it names a repository that does not exist. */
    private static Optional<ChangeRepository> repository(ChangeContext context, String stack, String name) {
        Optional<ChangeRepository> repository = context.lookups().settings().repository(name);
        if (repository.isEmpty() && !context.lookups().settings().guards(stack).isEmpty()) {
            throw notInForce(stack);
        }
        return repository;
    }

    private static Stalled notInForce(String stack) {
        return new Stalled("the plan may harm a resource of the stack " + stack
                + ", whose settings are not in force; `holdpoint doctor` says why");
    }

    /** The first guard of the resource that is not lifted for all of these harms. */
    Optional<Guard> against(CloudResource resource, List<OutwardHarm> harms) {
        return terms.guards().stream()
                .filter(guard ->
                        guard.covers(resource.address(), terms.catalog().facts(resource.type(), resource.address()))
                                || (resource.facts().known() && guard.covers(resource.address(), resource.facts())))
                .filter(guard -> !harms.stream()
                        .allMatch(harm -> guard.lifted().getOrDefault(resource.address(), List.of()).stream()
                                .anyMatch(lift -> harm.isAllowedBy(lift, resource, terms))))
                .findFirst();
    }
}
