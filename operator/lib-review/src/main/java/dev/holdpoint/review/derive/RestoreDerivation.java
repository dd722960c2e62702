package dev.holdpoint.review.derive;

import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.DataConfirmation;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.RegisteredState;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.plan.RestoreEffects;
import dev.holdpoint.core.plan.RestoreEffects.Difference;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.dataloss.RecoveryNeeds;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.OrderEffects;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.state.StateOutputs;
import dev.holdpoint.review.text.PendingChanges;
import dev.holdpoint.review.text.RestoreReview;
import dev.holdpoint.review.text.TakeInText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Derives verdict and review of a restore from the restored state and the one that it replaces. The review contains the digest of the
 * restored state and the approval statement names the current serial, so an approval is bound to both.
 */
final class RestoreDerivation {

    private RestoreDerivation() {}

    /**
     * @param planned the ordinary derivation of the plan against the restored state, which it has read
     * @param scrub knows the secrets of both states
     */
    static Derived of(RoundSources sources, Derived planned, Derivation derivation, UnaryOperator<String> scrub) {
        byte[] bytes = sources.state().orElseThrow();
        RegisteredState restored = derivation.state(bytes).orElseThrow();
        Optional<RegisteredState> replaced = sources.replaced().flatMap(derivation::state);
        StateSource source = ChangeOperation.of(sources.change()).storedState().orElseThrow();
        RestoreSource from = source.restore;
        SettingsInForce settings = sources.settings();

        Optional<String> problem = problem(sources, from, replaced, restored);
        List<Difference> differences = problem.isPresent() || (from.discards() && replaced.isEmpty())
                ? List.of()
                : RestoreEffects.between(replaced.map(RegisteredState::held).orElse(Map.of()), restored.held());
        EffectivePolicy policy = settings.terms(derivation.catalog(List.of()), RoundDerivation.lifts(sources));
        UnaryOperator<String> shown = address -> Address.withKeys(address, scrub);
        Optional<TakeInFindings> takeIn = Optional.of(from)
                .filter(RestoreSource::takesIn)
                .map(any -> new TakeInFindings(
                        source,
                        replaced,
                        policy,
                        shown,
                        ChangeIds.of(sources.change()).toString()));
        Verdict verdict = problem.map(RestoreDerivation::refused)
                .or(() -> takeIn.map(it -> it.judge(differences)))
                .orElseGet(() -> RestoreFindings.judge(from.label(), differences, policy, shown));
        List<String> confirm = DataConfirmation.of(takeIn.filter(any -> !(verdict instanceof Verdict.Refused)).stream()
                .flatMap(it -> it.lifted(differences).stream())
                .map(one -> shown.apply(one.instance()))
                .distinct()
                .toList());
        Quorum quorum = settings.toApply(verdict.tier());
        RestoreReview review = new RestoreReview(
                ImportDerivation.subject(sources, scrub),
                new RestoreReview.Target(
                        settings.stack().getMetadata().getName(),
                        from.label(),
                        restored.lineage(),
                        from.discards()
                                ? Optional.ofNullable(sources.plan().getSpec().serial)
                                : replaced.map(RegisteredState::serial),
                        restored.serial(),
                        Sha256.of(bytes)),
                takeIn.map(any -> new TakeInText(from, confirm)),
                differences.stream().map(one -> redacted(one, shown, scrub)).toList(),
                from.skipsPlan() ? new PendingChanges(List.of()) : PendingChanges.read(planned.planJson()),
                verdict,
                quorum,
                sources.remarks());
        return new Derived(
                verdict,
                quorum,
                Optional.empty(),
                new ApprovalStatement.Actions(
                        0,
                        0,
                        0,
                        0,
                        (int) differences.stream().filter(Difference::forgets).count(),
                        confirm),
                from.discards() ? Map.of() : returning(differences, restored),
                review.markdown(settings.stack().getSpec().forgeReviews == ForgeReviews.Count),
                review.json(),
                RecoveryNeeds.NONE,
                takeIn.map(it -> it.effects(
                                differences,
                                sources.replaced()
                                        .filter(any -> replaced.isPresent())
                                        .map(before -> StateOutputs.changed(before, bytes))
                                        .orElse(Set.of())))
                        .orElse(OrderEffects.NONE),
                takeIn.map(it -> it.missingLifts(differences)).orElse(List.of()),
                Map.of(),
                List.of());
    }

    private static Optional<String> problem(
            RoundSources sources, RestoreSource from, Optional<RegisteredState> current, RegisteredState restored) {
        if (from.discards()) {
            return Optional.empty();
        }
        if (sources.replaced().isPresent() && current.isEmpty()) {
            return Optional.of("the current state cannot be read, so it is unknown what the restore would forget.");
        }
        return current.filter(now -> !now.lineage().equals(restored.lineage()))
                .map(now -> "the state to restore has another lineage than the current one.");
    }

    private static Verdict refused(String why) {
        Finding finding = RestoreFindings.RULE
                .refuse(Tier.CRITICAL)
                .saw(why)
                .requester("Withdraw this change. To start over from a state file, import it into a new stack.");
        return new Verdict.Refused(Tier.CRITICAL, List.of(finding));
    }

    /** The resources that the stack would manage again; another stack may have imported them since. */
    private static Map<String, ResourceIdentity> returning(List<Difference> differences, RegisteredState restored) {
        Map<String, ResourceIdentity> returning = new HashMap<>();
        differences.stream()
                .filter(one -> one.kind() == RestoreEffects.Kind.REVIVED || one.kind() == RestoreEffects.Kind.SWAPPED)
                .forEach(one -> restored.held()
                        .get(one.address())
                        .resource()
                        .ifPresent(identity -> returning.put(one.address(), identity)));
        return returning;
    }

    private static Difference redacted(Difference one, UnaryOperator<String> shown, UnaryOperator<String> scrub) {
        return new Difference(
                one.kind(),
                shown.apply(one.address()),
                one.movedTo().map(shown),
                one.attributes().stream().map(scrub).toList());
    }
}
