package dev.holdpoint.review.text;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.text.NameList;
import java.util.List;
import java.util.Optional;

/** The stacks that use a file which a proposal edits, and that get no plan with it. */
public record UncoveredStacks(List<String> names) {
    /** @param changes one change, or those that are planned together */
    public static UncoveredStacks of(List<InfrastructureChange> changes) {
        return new UncoveredStacks(changes.stream()
                .map(InfrastructureChange::getStatus)
                .filter(it -> it != null
                        && it.plan != null
                        && it.plan.uncoveredStacks != null
                        && it.plan.round.equals(it.round))
                .flatMap(it -> it.plan.uncoveredStacks.stream())
                .distinct()
                .sorted()
                .toList());
    }

    /** Without a final period. */
    public Optional<String> sentence() {
        return names.isEmpty() ? Optional.empty() : Optional.of(words(names));
    }

    /** Empty or starting with an empty line. */
    String warning() {
        return names.isEmpty()
                ? ""
                : "\n> [!WARNING]\n> "
                        + words(names.stream().map(MarkdownText::code).toList()) + ".\n";
    }

    private static String words(List<String> stacks) {
        return "Not planned for " + NameList.of(stacks)
                + ", where the edited files are used too. The edit takes effect there with the next change";
    }
}
