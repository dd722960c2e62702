package dev.holdpoint.cli;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.MemberStatus;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.review.text.DiffBlocks;
import dev.holdpoint.review.text.Sentences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads the diff of a change's plan from its status; for a split change, those of its members. */
public record PlanDiffs(StateClient cluster) {
    /** Characters of a whole plan's diff, which an agent gets unasked. */
    private static final int OF_A_PLAN = 8_000;

    private static final int OF_A_RESOURCE = 24_000;

    /** Each stack of a split change gets at least this much, so only the first stacks are shown. */
    private static final int LEAST = 2_000;

    /** Empty if there is no plan, or if it changes nothing. */
    public Optional<String> of(InfrastructureChange change) {
        return Optional.of(joined(byHeading(change), OF_A_PLAN)).filter(text -> !text.isEmpty());
    }

    /** The part for one resource or module. */
    public String of(InfrastructureChange change, String address) {
        Map<String, DiffBlocks> diffs = byHeading(change);
        if (diffs.isEmpty()) {
            throw UserError.badInput(
                    ChangeIds.of(change) + " has no diff: it has no plan, changes nothing, or has ended");
        }
        String more = diffs.values().stream().anyMatch(DiffBlocks::isShortened)
                ? "The status has only a part of this large plan; the review has all of it."
                : "";
        diffs.replaceAll((heading, diff) -> diff.at(address));
        diffs.values().removeIf(diff -> diff.blocks().isEmpty());
        if (diffs.isEmpty()) {
            throw UserError.badInput(
                    "the diff of " + ChangeIds.of(change) + " has no resource " + Sentences.visible(address) + ". "
                            + (more.isEmpty() ? "Write the address as the diff does." : more));
        }
        return joined(diffs, OF_A_RESOURCE) + (more.isEmpty() ? "" : "\n  # " + more);
    }

    /** Stacks with the same diff share a heading. */
    private Map<String, DiffBlocks> byHeading(InfrastructureChange change) {
        Map<String, DiffBlocks> diffs = new LinkedHashMap<>();
        diff(change).ifPresent(diff -> diffs.put("", diff));
        Map<DiffBlocks, List<String>> stacks = new LinkedHashMap<>();
        for (MemberStatus member :
                Optional.ofNullable(change.getStatus()).map(it -> it.members).orElse(List.of())) {
            Optional.ofNullable(member.change)
                    .map(name -> name.split("/", 2))
                    .flatMap(name -> cluster.change(name[0], name[1]))
                    .flatMap(PlanDiffs::diff)
                    .ifPresent(diff -> stacks.computeIfAbsent(diff, any -> new ArrayList<>())
                            .add(member.stack));
        }
        stacks.forEach((diff, names) ->
                diffs.put((names.size() == 1 ? "Stack " : "Stacks ") + String.join(", ", names) + ":\n", diff));
        return diffs;
    }

    private static Optional<DiffBlocks> diff(InfrastructureChange change) {
        return Optional.ofNullable(change.getStatus()).map(it -> it.diff).map(DiffBlocks::of);
    }

    private static String joined(Map<String, DiffBlocks> diffs, int limit) {
        int shown = Math.min(diffs.size(), limit / LEAST);
        String text = diffs.entrySet().stream()
                .limit(shown)
                .map(it -> it.getKey() + it.getValue().within(limit / shown).stripTrailing())
                .collect(Collectors.joining("\n\n"));
        return text
                + (shown < diffs.size()
                        ? "\n\nThe diffs of the other stacks are left out. Each member change has its own."
                        : "");
    }
}
