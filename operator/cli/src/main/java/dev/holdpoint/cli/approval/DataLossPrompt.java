package dev.holdpoint.cli.approval;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.DataConfirmation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Makes an approver type the address of each resource whose data the plans destroy.
 *
 * @param given the values of {@code --confirm}; with any, nothing is asked
 * @param ask prints a prompt and returns the line that was typed, or nothing at the end of the input
 */
record DataLossPrompt(List<ApprovalStatement> plans, List<String> given, UnaryOperator<String> ask) {
    /** Every address that must be typed, once. */
    List<String> addresses() {
        return plans.stream()
                .flatMap(plan -> plan.actions().destroys().stream())
                .distinct()
                .toList();
    }

    /** Why the approval must not be signed; empty if all addresses were typed. */
    Optional<String> objection() {
        return given.isEmpty() ? asked() : flags();
    }

    private Optional<String> asked() {
        for (ApprovalStatement plan : plans) {
            for (String address : plan.actions().destroys()) {
                String typed = ask.apply(name(plan) + " destroys data. To confirm, type " + address + "\n> ")
                        .strip();
                if (!typed.equals(address)) {
                    return Optional.of("\n" + (typed.isEmpty() ? "nothing was typed for " : "what was typed is not ")
                            + address + ". Run the command again; without a terminal, add"
                            + addresses().stream()
                                    .map(it -> " --confirm " + ShellWord.of(it))
                                    .collect(Collectors.joining()));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> flags() {
        for (ApprovalStatement plan : plans) {
            List<String> missing = DataConfirmation.missing(plan, Set.copyOf(given));
            if (!missing.isEmpty()) {
                return Optional.of(name(plan) + " destroys data that --confirm does not name: "
                        + String.join(", ", missing) + ". Pass --confirm 'ADDRESS' for each, with the single quotes");
            }
        }
        List<String> wanted = addresses();
        return given.stream()
                .filter(address -> !wanted.contains(address))
                .findFirst()
                .map(address -> "--confirm names " + address + ", which is not among the addresses to confirm;"
                        + " check that this is the plan that you read");
    }

    private static String name(ApprovalStatement plan) {
        return plan.subject().id().toString();
    }
}
