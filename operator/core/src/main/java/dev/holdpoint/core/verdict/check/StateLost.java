package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingDraft;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.StateFacts;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Refuses plans made without the stack's state, which would create everything a second time. */
final class StateLost implements Check {
    static final Rule RULE = new Rule(
            "state-lost",
            Rule.Group.ATTENTION,
            "resources in the registered state are missing from the plan's prior state (allowing for moves and for"
                    + " deletions that the refresh found), or the plan has no prior state although the stack has had"
                    + " resources",
            "refuse; ask, high, for a stack's first plan, and for the first plan after everything was destroyed",
            "Applying this creates a second copy of existing infrastructure, and a cleanup may then destroy the"
                    + " wrong one.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        return switch (seen.registered()) {
            case StateFacts.Unproven u ->
                seen.plan().prior().isEmpty() && creates(seen) > 0 ? unproven(seen) : List.of();
            case StateFacts.None(boolean established, Optional<String> observed) -> {
                if (established && seen.plan().prior().isEmpty()) {
                    yield List.of(forgotten(seen));
                }
                yield outside(seen) == 0
                        ? List.of()
                        : List.of(observed.map(place -> notFound(seen, place)).orElseGet(() -> first(seen)));
            }
            case StateFacts.At at -> RepairFindings.movesUnlisted(seen) ? List.of() : missing(seen, at);
        };
    }

    private static List<Finding> missing(CheckInput seen, StateFacts.At at) {
        Set<String> registered = at.state().managed();
        Set<String> missing = new TreeSet<>();
        Map<String, String> moves = new HashMap<>();
        seen.plan()
                .actions()
                .forEach(action -> action.previousAddress().ifPresent(old -> moves.put(old, action.address())));
        registered.stream()
                .filter(address -> !seen.plan().prior().contains(address))
                .filter(address -> !seen.plan().prior().contains(moves.getOrDefault(address, address)))
                .forEach(missing::add);
        seen.plan().drift().stream()
                .filter(drifted -> drifted.effect() == Effect.DELETE)
                .forEach(drifted -> {
                    missing.remove(drifted.address());
                    drifted.previousAddress().ifPresent(missing::remove);
                });
        if (missing.isEmpty()) {
            return at.established()
                            && registered.isEmpty()
                            && seen.plan().prior().isEmpty()
                            && creates(seen) > 0
                    ? List.of(again(seen))
                    : List.of();
        }
        List<String> twice = seen.classified().stream()
                .filter(one -> one.action().effect() == Effect.CREATE
                        && missing.contains(one.action().address()))
                .sorted(Comparator.comparing(
                                (ClassifiedChange one) -> one.facts().holds())
                        .thenComparing(one -> one.action().address()))
                .map(one -> one.action().address()
                        + (one.facts().holds().stateful()
                                ? " (" + one.facts().holds().word() + ")"
                                : ""))
                .toList();
        String start = seen.plan().prior().isEmpty()
                ? "the plan started from an empty state"
                : "the plan started from a state with " + seen.plan().prior().size() + " resources";
        String doubled = twice.isEmpty()
                ? "Missing: " + FindingPhrases.list(missing) + "."
                : FindingPhrases.count(twice.size(), "existing resource", "existing resources")
                        + " would be created twice: " + FindingPhrases.first(twice) + ".";
        return List.of(RULE.refuse(Tier.CRITICAL)
                .saw("the state file is missing, not the infrastructure: " + registered.size()
                        + " resources are registered for this stack, " + start + ", and " + missing.size()
                        + " of them are not in it. " + doubled)
                .requester(steps()));
    }

    /** Nobody lost anything here: the newest state says that nothing is left. */
    private static Finding again(CheckInput seen) {
        return RULE.ask(Tier.HIGH)
                .saw("this stack had resources, its registered state is now empty, and the plan would create "
                        + FindingPhrases.count(creates(seen), "resource", "resources") + ".")
                .approvers(
                        "Approve only if everything in this stack was destroyed on purpose: the ledger names the change.",
                        "If any of its resources still exist, the requester writes `import` blocks for them.");
    }

    private static Finding forgotten(CheckInput seen) {
        return RULE.refuse(Tier.CRITICAL)
                .saw("the state file is missing, not the infrastructure: this stack has had resources before, yet"
                        + " the plan started from an empty state and would create "
                        + FindingPhrases.count(creates(seen), "resource", "resources") + ".")
                .platform(steps());
    }

    /**
     * A stack for what exists already begins without a state as well, and its first plan would double everything. What holds
     * nothing, as {@code terraform_data}, exists nowhere but in a state.
     */
    private static Finding first(CheckInput seen) {
        return RULE.ask(Tier.HIGH)
                .saw("this is the stack's first plan: no state is registered, so it would create "
                        + FindingPhrases.count(outside(seen), "resource", "resources")
                        + " whether or not they already exist.")
                .approvers(
                        "Check the cloud account: approve only if none of these resources exist yet.",
                        "If they are in an earlier state, do not approve: a person imports that state first, with `holdpoint state import`.",
                        "For existing resources that are in no state, the requester writes `import` blocks.");
    }

    private static Finding notFound(CheckInput seen, String place) {
        return RULE.ask(Tier.HIGH)
                .saw("the run found no state in " + place + ", so the plan would create "
                        + FindingPhrases.count(outside(seen), "resource", "resources")
                        + " whether or not they already exist.")
                .platform("If this stack has resources, correct its `observe` or its `workspace`, and sign it again.");
    }

    private static long outside(CheckInput seen) {
        return seen.classified().stream()
                .filter(one -> one.action().effect() == Effect.CREATE)
                .filter(one -> one.facts().holds() != Holds.NOTHING)
                .count();
    }

    /** Whoever has a plan alone cannot tell a new stack from a lost state, and the second is how it begins. */
    private static List<Finding> unproven(CheckInput seen) {
        long outside = outside(seen);
        FindingDraft draft = outside == 0 ? RULE.note(Tier.NONE) : RULE.ask(Tier.HIGH);
        return List.of(draft.saw("the plan starts from an empty state and would create "
                        + FindingPhrases.count(creates(seen), "resource", "resources")
                        + "; any that already exist would be duplicated.")
                .requester(
                        "Give the current state (`--state FILE`, from `state pull`) to compare it with the plan.",
                        "If this is a new stack, tell the approvers."));
    }

    private static long creates(CheckInput seen) {
        return seen.plan().actions().stream()
                .filter(action -> action.effect() == Effect.CREATE)
                .count();
    }

    private static String[] steps() {
        return new String[] {
            "Do not apply this, do not import by hand, and delete nothing to clean up: the existing resources are the real ones.",
            "Plan against the stack's registered state: through Holdpoint, or with this stack's backend in the"
                    + " configuration; a folder without its state always looks empty.",
            "If the registered state itself is lost, ask the platform team to restore the stack's StackState and its"
                    + " Secrets in the namespace holdpoint-state, then plan again.",
            "Expect few changes in the corrected plan.",
        };
    }
}
