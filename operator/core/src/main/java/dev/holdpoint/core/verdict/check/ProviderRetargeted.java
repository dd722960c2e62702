package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.scan.QuietChange;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.StateFacts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Flags a provider that now points at another account, region or endpoint. */
final class ProviderRetargeted implements Check {
    static final Rule RULE = new Rule(
            "provider-retargeted",
            Rule.Group.EXPOSURE,
            "the account, region, project, endpoint or alias of a provider that manages resources changes. This"
                    + " check needs the configuration before and after the change",
            "refuse; ask, critical, if the value is computed from something that changes; ask, high, if another"
                    + " alias points at the same place",
            "The engine would look for every resource in the new place, and create it again or change someone"
                    + " else's.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        if (seen.quiet().isEmpty()) {
            found.add(RULE.note(Tier.NONE)
                    .saw(
                            Finding.NOT_CHECKED
                                    + "provider settings, `prevent_destroy` and other edits that no plan shows (needs `--base` and `--head`).")
                    .because("Only the configuration shows this.")
                    .requester(
                            "Give the configuration before and after the change as well (`--base DIR --head DIR`)."));
        }
        SortedMap<String, String> rebound = aliases(seen);
        SortedMap<String, String> renamed = new TreeMap<>();
        if (manages(seen)) {
            seen.quiet().orElse(List.of()).forEach(change -> {
                switch (change) {
                    case QuietChange.Retargeted(var provider, var setting, var sure, var resources) ->
                        found.add(retargeted("provider." + provider, setting, sure, resources));
                    case QuietChange.Rebound(var address, var before, var after, var same) ->
                        (same ? renamed : rebound).putIfAbsent(address, through(before, after));
                    case QuietChange.Unread u ->
                        found.add(RULE.ask(Tier.CRITICAL)
                                .saw(
                                        "the configuration before or after this change cannot be fully read, so a retargeted provider or a removed `prevent_destroy` would go unnoticed.")
                                .approvers(
                                        "Compare the `provider` and `lifecycle` blocks yourself.",
                                        "If a file is unreadable, have it fixed in a separate change."));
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
    private static boolean manages(CheckInput seen) {
        return !seen.plan().prior().isEmpty()
                || !seen.plan().drift().isEmpty()
                || (seen.registered() instanceof StateFacts.At(var state, var established)
                        && !state.managed().isEmpty());
    }

    private static Finding renamed(String address, String how) {
        return RULE.ask(Tier.HIGH)
                .at(address)
                .saw(how + " Both are configured for the same place.")
                .approvers("Check that both use the same account and credentials; those are not compared.");
    }

    private static Finding retargeted(String provider, String setting, boolean sure, int resources) {
        if (resources == 0) {
            return RULE.ask(Tier.CRITICAL)
                    .at(provider)
                    .saw(
                            "`" + FindingPhrases.place(setting)
                                    + "` of the provider changes, and data sources use it. They may now return other resources, also to providers configured from them.")
                    .approvers("Check that everything which uses this data still refers to the same place.");
        }
        String managed = FindingPhrases.count(resources, "resource is", "resources are") + " managed through it.";
        String name = "`" + FindingPhrases.place(setting) + "` of the provider ";
        return sure
                ? refuse(provider, name + "changes, and " + managed)
                : RULE.ask(Tier.CRITICAL)
                        .at(provider)
                        .saw(name + "may change: a value that it is computed from changes, and " + managed)
                        .approvers(
                                "Ask for the old and the new value; they must be the same place.",
                                "If they are not, reject: the engine would look for everything in the new place, find"
                                        + " nothing, and create it again.");
    }

    private static String through(String before, String after) {
        return "it was managed through " + FindingPhrases.quoted(before) + " and would be through "
                + FindingPhrases.quoted(after) + ".";
    }

    /** Things that another configuration of their provider would manage, by what the engine itself wrote down. */
    private static SortedMap<String, String> aliases(CheckInput seen) {
        SortedMap<String, String> found = new TreeMap<>();
        if (seen.contents().isPresent() && seen.registered() instanceof StateFacts.At(var state, var established)) {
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
                        "Leave the provider as it is, and add another one with an alias for new resources in the other place.",
                        "To move resources, plan a migration: create them there, switch over, then remove them here.",
                        "If only its name changes, keep the old name.");
    }
}
