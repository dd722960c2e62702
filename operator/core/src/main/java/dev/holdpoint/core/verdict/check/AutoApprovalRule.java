package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Difference;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.Guard;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Describes harmless changes that may skip approval, because people signed for them in advance. It covers a whole plan
 * or none of it, and any finding that requires approval overrides it.
 *
 * @param name its name in the policy
 * @param types exact resource types
 * @param effects {@link Effect#CREATE}, {@link Effect#UPDATE} or both; no other effect is allowed
 * @param attributes the attributes that an update may change, including their nested values
 * @param addresses exact addresses, or patterns in which {@code *} matches any characters; patterns ignore instance
 *     keys, which the configuration's author chooses; empty for all addresses
 * @param atMost the maximum number of resources in one plan
 */
public record AutoApprovalRule(
        String name,
        Set<String> types,
        Set<Effect> effects,
        Set<String> attributes,
        List<String> addresses,
        int atMost) {
    private static final Set<Effect> HARMLESS = Set.of(Effect.CREATE, Effect.UPDATE);

    /** @throws IllegalArgumentException for an effect that takes something away */
    public AutoApprovalRule {
        if (!HARMLESS.containsAll(effects)) {
            throw new IllegalArgumentException("no auto-approval rule covers " + effects);
        }
        types = Frozen.set(types);
        effects = Frozen.set(effects);
        attributes = Frozen.set(attributes);
        addresses = List.copyOf(addresses);
    }

    /**
     * What it does not cover of a plan.
     *
     * @param verdict on the same case
     * @return one reason, which may name what others wrote; empty when it covers all of the plan
     */
    public Optional<String> objection(CheckInput seen, Verdict verdict) {
        return objection(verdict)
                .or(() -> whole(seen))
                .or(() -> seen.classified().stream()
                        .flatMap(one ->
                                objection(one, seen).map(why -> one.action().address() + " " + why).stream())
                        .findFirst());
    }

    private static Optional<String> objection(Verdict verdict) {
        return verdict.findings().stream()
                .filter(finding -> finding.severity() != Severity.NOTE
                        || finding.rule().equals(CodeRuns.RULE.name())
                        || finding.rule().equals(PartlyApplied.RULE.name()))
                .findFirst()
                .map(finding -> "the rule " + finding.rule() + " has a finding, which takes precedence");
    }

    private Optional<String> whole(CheckInput seen) {
        int resources = seen.classified().size();
        if (resources == 0) {
            return Optional.of("the plan changes no resources");
        }
        if (resources > atMost) {
            return Optional.of("the plan changes " + resources + " resources, and it covers " + atMost + " at once");
        }
        if (!seen.plan().outputs().isEmpty()) {
            return Optional.of("an output changes, and others may read it");
        }
        return seen.plan().actions().stream()
                .filter(action -> action.effect() == Effect.READ || action.effect() == Effect.OPEN)
                .findFirst()
                .map(action -> action.address() + " is read while the plan is applied, and nobody knows what it says");
    }

    private Optional<String> objection(ClassifiedChange one, CheckInput seen) {
        PlannedAction action = one.action();
        if (!action.managed() || !effects.contains(action.effect()) || action.importing() || action.moves()) {
            return Optional.of("has another effect than those that it covers");
        }
        if (!types.contains(action.type())) {
            return Optional.of("is of another type");
        }
        if (!addresses.isEmpty() && addresses.stream().noneMatch(pattern -> names(pattern, action.address()))) {
            return Optional.of("is not among its addresses");
        }
        return unfit(one.facts())
                .or(() -> action.effect() == Effect.CREATE
                        ? Optional.of("has a value that is known only after apply")
                                .filter(why -> isOpen(seen.chosen(one)))
                        : changed(action));
    }

    /** Where a guard covers more in doubt, a standing rule covers less. */
    private static boolean names(String pattern, String address) {
        return pattern.contains("*") ? Guard.fits(pattern, Address.configured(address)) : pattern.equals(address);
    }

    /** Why nothing of a type is ever covered, whatever people sign; empty when it may be. */
    public static Optional<String> unfit(TypeFacts facts) {
        if (!facts.known()) {
            return Optional.of("is of a type that is not in the catalog");
        }
        return facts.holds().compareTo(Holds.IDENTITY) <= 0
                ? Optional.of("holds " + facts.holds().word())
                : Optional.empty();
    }

    private Optional<String> changed(PlannedAction action) {
        List<Difference> changes = Difference.between(action.before(), action.after());
        if (changes.isEmpty()) {
            return Optional.of("changes in a way that the plan does not show");
        }
        for (Difference change : changes) {
            if (attributes.stream()
                    .noneMatch(
                            name -> change.path().equals(name) || change.path().startsWith(name + "."))) {
                return Optional.of("changes " + FindingPhrases.quoted(change.path()) + " as well");
            }
            if (isOpen(change.after())) {
                return Optional.of(
                        "gets a value for " + FindingPhrases.quoted(change.path()) + " that is known only after apply");
            }
        }
        return Optional.empty();
    }

    /** Whether anything in it is known only after apply. */
    private static boolean isOpen(Value value) {
        return switch (value) {
            case Value.Unknown u -> true;
            case Value.Secret(var inside) -> isOpen(inside);
            case Value.Many(var items) -> items.stream().anyMatch(AutoApprovalRule::isOpen);
            case Value.Fields(var entries) -> entries.values().stream().anyMatch(AutoApprovalRule::isOpen);
            case Value.Null n -> false;
            case Value.Flag f -> false;
            case Value.Digits d -> false;
            case Value.Text t -> false;
        };
    }
}
