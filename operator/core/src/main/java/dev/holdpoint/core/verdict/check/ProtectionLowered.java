package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.scan.QuietChange;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Sentences;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.evidence.ByName;
import dev.holdpoint.core.verdict.evidence.Case;
import dev.holdpoint.core.verdict.evidence.Gone;
import dev.holdpoint.core.verdict.evidence.Lowered;
import dev.holdpoint.core.verdict.evidence.Weighed;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The quiet step before a loss. */
final class ProtectionLowered implements Check {
    static final Rule RULE = new Rule(
            "protection-lowered",
            "an attribute that protects moves off its safe side, shrinks, or becomes known only after apply; or"
                    + " `prevent_destroy` goes from the configuration; or a thing whose only work is to protect another one goes",
            "ask: critical if the thing holds data, keys or secrets and the protection keeps them, else high",
            "After this the next mistake is not stopped any more.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(Case seen) {
        List<Finding> found = new ArrayList<>();
        for (Weighed one : seen.weighed()) {
            for (Lowered lowered : Lowered.in(seen, one)) {
                if (lowered.ofBackups() || lowered.ofContents()) {
                    continue;
                }
                found.add(RULE.ask(lowered.tier())
                        .at(one.action())
                        .saw(lowered.sentence())
                        .approvers(
                                "Ask what this is needed for: most changes work with the protection on.",
                                "Ask when it comes back, and that a change for it is written already."));
            }
            found.addAll(byName(seen, one));
        }
        Gone gone = seen.made().gone();
        seen.quiet().orElse(List.of()).forEach(change -> {
            if (change instanceof QuietChange.Loosened(var provider, var setting)) {
                found.add(RULE.ask(Tier.HIGH)
                        .at("provider." + provider)
                        .saw("`" + Sentences.place(setting)
                                + "` changes: it says what this provider spares or keeps when it deletes.")
                        .approvers("Ask what it is needed for, and look it up in the provider's documentation."));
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
                        .saw("`prevent_destroy` goes from its configuration, so a later plan may destroy it.")
                        .approvers(
                                "Ask what this is needed for: most changes work with the protection on.",
                                "Ask when it comes back, and that a change for it is written already."));
            }
        });
        return found;
    }

    /** Of what no catalog names, in one finding: the values of a chart have many switches. */
    private static List<Finding> byName(Case seen, Weighed one) {
        List<String> lowered = ByName.in(seen, one).stream()
                .filter(hint -> !hint.backup())
                .map(ByName::words)
                .toList();
        return lowered.isEmpty()
                ? List.of()
                : List.of(RULE.ask(Tier.HIGH)
                        .at(one.action())
                        .saw(Sentences.first(lowered) + ": by its name this protects, or lets more in.")
                        .approvers(
                                "Look up in the provider's documentation what it does.",
                                "Ask what this is needed for, and what the thing is open to from then on."));
    }

    /** Of several instances some may go while the others stay without it. */
    private static boolean anyStays(Case seen, Gone gone, String configured) {
        Set<String> going = gone.at(configured).stream()
                .flatMap(one ->
                        Stream.concat(Stream.of(one.action().address()), one.action().previousAddress().stream()))
                .collect(Collectors.toSet());
        return !going.containsAll(seen.made().before(configured));
    }
}
