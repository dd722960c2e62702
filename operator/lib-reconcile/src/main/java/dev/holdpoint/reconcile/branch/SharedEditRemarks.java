package dev.holdpoint.reconcile.branch;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ChangeDiff;
import dev.holdpoint.reconcile.edits.OtherStacks;
import dev.holdpoint.reconcile.edits.SharedEdits;
import dev.holdpoint.review.text.Remarks;
import dev.holdpoint.settings.AutoApprovalHistory;
import dev.holdpoint.settings.RecordedStack;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Words the remarks on one change.
 *
 * @param unused the edited files that are no inputs of the change's own stack
 */
record SharedEditRemarks(OtherStacks others, String base, List<String> edited, List<String> unused)
        implements SharedEdits {
    private static final int FILES_NAMED = 3;

    /** More stacks take several remarks, so that none is cut off. */
    private static final int STACKS_PER_REMARK = 8;

    static SharedEdits of(OtherStacks others, ChangeDiff diff) {
        return new SharedEditRemarks(
                others,
                diff.base(),
                diff.edited(),
                diff.edited().stream().filter(file -> !diff.isInput(file)).toList());
    }

    @Override
    public List<String> uncovered(ChangeContext context, InfrastructurePlan plan) {
        return stacksByFiles(context, plan).values().stream()
                .flatMap(List::stream)
                .sorted()
                .toList();
    }

    private Map<List<String>, List<String>> stacksByFiles(ChangeContext context, InfrastructurePlan plan) {
        List<Proven> ledger = AutoApprovalHistory.upTo(
                context.history().proven(),
                Optional.ofNullable(plan.getSpec().ledger).flatMap(Sha256::tryParse));
        List<String> group = ChangeGroup.stacksOf(context.change());
        Map<List<String>, List<String>> stacksByFiles = new LinkedHashMap<>();
        for (RecordedStack other : RecordedStack.besides(context.stack(), ledger)) {
            List<String> files = group.contains(other.name()) ? List.of() : others.usedBy(context, other, base, edited);
            if (!files.isEmpty()) {
                stacksByFiles.computeIfAbsent(files, any -> new ArrayList<>()).add(other.name());
            }
        }
        return stacksByFiles;
    }

    @Override
    public List<String> remarks(ChangeContext context, InfrastructurePlan plan) {
        List<String> group = ChangeGroup.stacksOf(context.change());
        List<String> remarks = new ArrayList<>();
        if (group.size() > 1) {
            remarks.add(Remarks.severalStacks(group.size()));
        }
        if (ChangeGroup.isFollowUp(context.change())) {
            remarks.add(
                    "This is a follow-up: some edits of the pull request were merged with other stacks, and this plan includes them");
        }
        stacksByFiles(context, plan).forEach((files, stacks) -> {
            for (int from = 0; from < stacks.size(); from += STACKS_PER_REMARK) {
                remarks.add(alsoUsed(stacks.subList(from, Math.min(stacks.size(), from + STACKS_PER_REMARK)), files));
            }
        });
        if (!unused.isEmpty()) {
            remarks.add("This stack does not use " + files(unused)
                    + ", so the scan and the plan do not cover that edit. Read it in the diff");
        }
        return remarks;
    }

    private static String alsoUsed(List<String> stacks, List<String> files) {
        return (stacks.size() == 1
                        ? "Stack " + stacks.getFirst() + " also uses "
                        : "Stacks " + String.join(", ", stacks) + " also use ")
                + files(files) + ". This plan does not cover " + (stacks.size() == 1 ? "that stack" : "those stacks")
                + "; the edit takes effect there with the next change";
    }

    private static String files(List<String> files) {
        return files.stream().limit(FILES_NAMED).map(EditRules::printable).collect(Collectors.joining(", "))
                + (files.size() > FILES_NAMED ? " and " + (files.size() - FILES_NAMED) + " more" : "");
    }
}
