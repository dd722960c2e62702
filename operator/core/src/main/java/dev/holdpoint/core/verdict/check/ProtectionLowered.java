package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.scan.QuietChange;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.dataloss.LoweredProtection;
import dev.holdpoint.core.verdict.dataloss.RemovedResources;
import dev.holdpoint.core.verdict.dataloss.WeakenedAttributes;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Flags changes that weaken a protection, such as turning off deletion protection. */
final class ProtectionLowered implements Check {
    static final Rule RULE = new Rule(
            "protection-lowered",
            Rule.Group.WEAKER_PROTECTION,
            "a protective attribute is weakened or becomes known only after apply; or `prevent_destroy` is"
                    + " removed; or a resource that exists only to protect another is destroyed",
            "ask: critical if the protection keeps data, keys or secrets, otherwise high",
            "Without this protection, nothing stops the next mistake.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        for (ClassifiedChange one : seen.classified()) {
            for (LoweredProtection lowered : LoweredProtection.in(seen, one)) {
                if (lowered.ofBackups() || lowered.ofContents()) {
                    continue;
                }
                found.add(RULE.ask(lowered.tier())
                        .at(one.action())
                        .saw(lowered.sentence())
                        .approvers(
                                "Ask why this is needed: most changes work with the protection on.",
                                "Ask when the protection will be restored, and whether that change is ready."));
            }
            found.addAll(byName(seen, one));
        }
        RemovedResources gone = RemovedResources.of(seen);
        seen.quiet().orElse(List.of()).forEach(change -> {
            if (change instanceof QuietChange.Loosened(var provider, var setting)) {
                found.add(RULE.ask(Tier.HIGH)
                        .at("provider." + provider)
                        .saw("`" + FindingPhrases.place(setting)
                                + "` changes; it controls what this provider keeps when it deletes a resource.")
                        .approvers("Ask why this is needed, and read the provider's documentation on it."));
            }
            // What goes in the same plan is refused: see UnprotectAndDestroy.
            if (change instanceof QuietChange.Unprotected(var address)
                    && (gone.at(address).isEmpty() || anyStays(seen, gone, address))) {
                boolean stateful = seen.terms()
                        .catalog()
                        .facts(Address.type(address), address)
                        .holds()
                        .stateful();
                found.add(RULE.ask(stateful ? Tier.CRITICAL : Tier.HIGH)
                        .at(address)
                        .saw("`prevent_destroy` is removed from its configuration, so a later plan may destroy it.")
                        .approvers(
                                "Ask why this is needed: most changes work with the protection on.",
                                "Ask when the protection will be restored, and whether that change is ready."));
            }
        });
        return found;
    }

    /** Of what no catalog names, in one finding: the values of a chart have many switches. */
    private static List<Finding> byName(CheckInput seen, ClassifiedChange one) {
        List<String> lowered = WeakenedAttributes.in(seen, one).stream()
                .filter(hint -> !hint.backup())
                .map(WeakenedAttributes::words)
                .toList();
        return lowered.isEmpty()
                ? List.of()
                : List.of(RULE.ask(Tier.HIGH)
                        .at(one.action())
                        .saw(FindingPhrases.first(lowered) + ". The name suggests a security setting.")
                        .approvers(
                                "Read the provider's documentation on this attribute.",
                                "Ask why this is needed, and what it exposes the resource to."));
    }

    /** Of several instances some may go while the others stay without it. */
    private static boolean anyStays(CheckInput seen, RemovedResources gone, String configured) {
        Set<String> going = gone.at(configured).stream()
                .flatMap(one ->
                        Stream.concat(Stream.of(one.action().address()), one.action().previousAddress().stream()))
                .collect(Collectors.toSet());
        return !going.containsAll(seen.made().before(configured));
    }
}
