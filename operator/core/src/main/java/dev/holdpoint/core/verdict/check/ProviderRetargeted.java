package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.scan.QuietChange;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Sentences;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.evidence.Case;
import dev.holdpoint.core.verdict.evidence.Registered;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The same addresses, somewhere else: the engine then looks for every thing in the wrong place. */
final class ProviderRetargeted implements Check {
    static final Rule RULE = new Rule(
            "provider-retargeted",
            "account, region, project, endpoint or alias of a provider changes, through which things of this stack are managed; it"
                    + " is read from the configuration before and after, and not judged without both",
            "refuse; ask, critical, where the value is calculated from something that changes; ask, high, where another"
                    + " name stands for the same place",
            "The engine would look for everything in the new place, find nothing, and build it a second time; or change what"
                    + " belongs to others there.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(Case seen) {
        List<Finding> found = new ArrayList<>();
        if (seen.quiet().isEmpty()) {
            found.add(RULE.note(Tier.NONE)
                    .saw(
                            Finding.NOT_CHECKED
                                    + "edits to provider settings, `prevent_destroy`, `removed` blocks and expressions over computed names (needs `--base` and `--head`).")
                    .because("That stands in the configuration alone.")
                    .requester(
                            "Give the configuration before and after the change as well (`--base DIR --head DIR`)."));
        }
        SortedMap<String, String> rebound = aliases(seen);
        SortedMap<String, String> renamed = new TreeMap<>();
        if (manages(seen)) {
            seen.quiet().orElse(List.of()).forEach(change -> {
                switch (change) {
                    case QuietChange.Retargeted(var provider, var setting, var sure, var things) ->
                        found.add(retargeted("provider." + provider, setting, sure, things));
                    case QuietChange.Rebound(var address, var before, var after, var same) ->
                        (same ? renamed : rebound).putIfAbsent(address, through(before, after));
                    case QuietChange.Unread u ->
                        found.add(RULE.ask(Tier.CRITICAL)
                                .saw("the configuration before this change, or the one after it, cannot be read as a"
                                        + " whole, so nobody knows whether a provider points elsewhere or"
                                        + " `prevent_destroy` is gone.")
                                .approvers(
                                        "Compare the blocks of providers, and all `lifecycle` blocks, yourself.",
                                        "Have the file that cannot be read mended, in a change of its own."));
                    case QuietChange.Unprotected u -> {} // protection-lowered tells of these two
                    case QuietChange.Loosened l -> {}
                }
            });
        }
        // What the engine itself takes over from the provider `null` lies in no account.
        Set<String> builtIn = seen.plan().actions().stream()
                .filter(action -> action.type().equals("terraform_data") && Retyped.isSucceeded(action))
                .map(action -> Address.configured(action.address()))
                .collect(Collectors.toSet());
        rebound.forEach((address, how) -> {
            String place = Address.configured(address);
            if (!renamed.containsKey(place) && !builtIn.contains(place)) {
                found.add(refuse(address, how));
            }
        });
        renamed.forEach((address, how) -> found.add(renamed(address, how)));
        return found;
    }

    /** What the refresh looked for in the wrong place is not in the plan any more; it was there before. */
    private static boolean manages(Case seen) {
        return !seen.plan().prior().isEmpty()
                || !seen.plan().drift().isEmpty()
                || (seen.registered() instanceof Registered.At(var state, var established)
                        && !state.managed().isEmpty());
    }

    private static Finding renamed(String address, String how) {
        return RULE.ask(Tier.HIGH)
                .at(address)
                .saw(how + " Both are written to point at the same place.")
                .approvers("Check that both use the same account and credentials; those are not compared.");
    }

    private static Finding retargeted(String provider, String setting, boolean sure, int things) {
        if (things == 0) {
            return RULE.ask(Tier.CRITICAL)
                    .at(provider)
                    .saw("`" + Sentences.place(setting)
                            + "` of the provider changes, and data is read through it: what this finds may be another thing"
                            + " than before, also for a provider that is told its place by it.")
                    .approvers("Check that everything which uses this data still means the same place.");
        }
        String managed = Sentences.count(things, "resource is", "resources are") + " managed through it.";
        String name = "`" + Sentences.place(setting) + "` of the provider ";
        return sure
                ? refuse(provider, name + "changes, and " + managed)
                : RULE.ask(Tier.CRITICAL)
                        .at(provider)
                        .saw(name + "may change: something that it is made from does, and " + managed)
                        .approvers(
                                "Ask for the old and the new value; they must be the same place.",
                                "If they are not, reject: the engine would look for everything in the new place, find"
                                        + " nothing, and build it a second time.");
    }

    private static String through(String before, String after) {
        return "it was managed through " + Sentences.quoted(before) + " and would be through " + Sentences.quoted(after)
                + ".";
    }

    /** Things that another configuration of their provider would manage, by what the engine itself wrote down. */
    private static SortedMap<String, String> aliases(Case seen) {
        SortedMap<String, String> found = new TreeMap<>();
        if (seen.contents().isPresent() && seen.registered() instanceof Registered.At(var state, var established)) {
            Map<String, String> looked = seen.contents().get().providers();
            Map<String, String> moves = new HashMap<>();
            seen.plan()
                    .actions()
                    .forEach(action -> action.previousAddress().ifPresent(old -> moves.put(old, action.address())));
            state.held().forEach((address, was) -> {
                String there = moves.getOrDefault(address, address);
                String now = looked.get(there);
                if (now != null && !alias(was.provider()).equals(alias(now))) {
                    found.put(there, through(alias(was.provider()), alias(now)));
                }
            });
        }
        return found;
    }

    /** Namespace, name and alias: hosts differ between the engines, and modules may pass a provider on. */
    private static String alias(String provider) {
        return provider.replaceAll("^(module\\.[^.\\[]+(\\[[^]]*])?\\.)*+", "")
                .replaceAll("provider\\[\"(?:[^/\"]+/)?([^/\"]+/[^/\"]+)\"]", "$1");
    }

    private static Finding refuse(String place, String saw) {
        return RULE.refuse(Tier.CRITICAL)
                .at(place)
                .saw(saw)
                .requester(
                        "Leave the provider as it is, and add another one with an alias for what is new in the other place.",
                        "If things are to move there, plan that as a migration: made there first, then taken over, then removed here.",
                        "If only its name changes, keep the old name.");
    }
}
