package dev.holdpoint.settings.proposal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.HoldsKind;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.core.verdict.input.Edition;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.derive.MinimumQuorum;
import dev.holdpoint.settings.CanonicalSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One way in which an edit makes data easier to destroy.
 *
 * @param subject the address, type or name that each signer must type
 * @param waits whether production data is concerned, so that the edit comes into force only after {@link #WAIT}
 */
public record ProtectionLoss(String subject, String text, boolean waits) {
    public static final Duration WAIT = Duration.ofHours(24);

    /** Judges an edit against the settings in force, because the proposal's other edits may never join them. */
    public static List<ProtectionLoss> of(SettingsEdit edit, SettingsProposal proposal) {
        return switch (edit.after()) {
            case DeletionGuard guard ->
                ofGuard(
                        edit,
                        comparesCoverage(proposal.inForce(), guard.getSpec().stack),
                        Stream.of(proposal.inForce(), proposal.after())
                                .flatMap(set -> set.find(InfrastructureStack.class, guard.getSpec().stack).stream())
                                .anyMatch(it -> it.getSpec().stage == Stage.Production));
            case InfrastructureStack stack
            when edit.before().isPresent() ->
                ofStack(edit, ((InfrastructureStack) edit.before().get()).getSpec(), stack.getSpec(), proposal);
            // A production stack of another repository may use the policy too.
            case ChangePolicy policy
            when edit.before().isPresent() && edit.changes("catalog") && !onlyAddsData(edit) ->
                List.of(new ProtectionLoss(
                        edit.name(),
                        "The policy " + edit.name() + " changes the catalog, which says what stores data.",
                        true));
            default -> List.of();
        };
    }

    private static boolean comparesCoverage(SettingsSet inForce, String stack) {
        return inForce.find(InfrastructureStack.class, stack)
                .map(InfrastructureStack::getSpec)
                .map(spec -> MinimumQuorum.under(
                        spec.policies.stream()
                                .flatMap(name -> inForce.find(ChangePolicy.class, name).stream())
                                .map(ChangePolicy::getSpec)
                                .toList(),
                        spec))
                .filter(policies -> EffectivePolicies.edition(policies).includes(Edition.SECOND))
                .isPresent();
    }

    /** Any other new entry could take an unknown type out of a guard on data. */
    private static boolean onlyAddsData(SettingsEdit edit) {
        List<JsonNode> old = edit.was("catalog").valueStream().toList();
        List<JsonNode> next = edit.is("catalog").valueStream().toList();
        return Edition.of(edit.was("edition").asInt()).includes(Edition.SECOND)
                && next.containsAll(old)
                && next.stream()
                        .allMatch(it ->
                                old.contains(it) || it.path("holds").asText().equals(HoldsKind.Data.name()));
    }

    /** @param byCoverage whether an entry may be replaced by a pattern that includes it */
    private static List<ProtectionLoss> ofGuard(SettingsEdit edit, boolean byCoverage, boolean production) {
        List<ProtectionLoss> losses = new ArrayList<>();
        for (String field : List.of("addresses", "types", "holds")) {
            List<JsonNode> kept = edit.is(field).valueStream().toList();
            edit.was(field)
                    .valueStream()
                    .filter(it -> !kept.contains(it))
                    .map(JsonNode::asText)
                    .filter(it -> !byCoverage || kept.stream().noneMatch(wider -> Guard.fits(wider.asText(), it)))
                    .forEach(it -> losses.add(new ProtectionLoss(
                            it, "The guard " + edit.name() + " no longer lists " + it + ".", production)));
        }
        edit.newLifts()
                .forEach(lift -> losses.add(new ProtectionLoss(
                        lift.address,
                        "The guard " + edit.name() + " is lifted for " + lift.address + " until " + lift.until
                                + (lift.dataNotNeeded == null ? "." : ", without a backup."),
                        false)));
        return losses;
    }

    private static List<ProtectionLoss> ofStack(
            SettingsEdit edit, StackSpec old, StackSpec next, SettingsProposal proposal) {
        List<String> effects = new ArrayList<>();
        if (next.stage.compareTo(old.stage) < 0) {
            effects.add("goes from stage " + old.stage + " down to " + next.stage);
        }
        if (next.disposable != null && edit.changes("disposable")) {
            effects.add("becomes disposable until " + next.disposable.until + ": one approval can destroy its data");
        }
        if (old.recoveryPoints != null && next.recoveryPoints == null) {
            effects.add("no longer needs a recovery point before data is destroyed");
        } else if (old.recoveryPoints != null
                && (edit.changes("recoveryPoints/readRole")
                        || next.recoveryPoints.maxAgeHours > old.recoveryPoints.maxAgeHours)) {
            effects.add("accepts older or other recovery points");
        }
        if (next.observes() && !old.observes()) {
            effects.add("only observes, so its guards block nothing");
        }
        if (!catalog(old, proposal).equals(catalog(next, proposal))) {
            effects.add("gets policies with another catalog, which says what stores data");
        }
        return effects.stream()
                .map(it -> new ProtectionLoss(
                        edit.name(), "The stack " + edit.name() + " " + it + ".", old.stage == Stage.Production))
                .toList();
    }

    private static List<JsonNode> catalog(StackSpec stack, SettingsProposal proposal) {
        return stack.policies.stream()
                .flatMap(name -> proposal
                        .inForce()
                        .find(ChangePolicy.class, name)
                        .or(() -> proposal.after().find(ChangePolicy.class, name))
                        .stream())
                .flatMap(policy ->
                        CanonicalSettings.fields(policy).path("catalog").valueStream())
                .toList();
    }
}
