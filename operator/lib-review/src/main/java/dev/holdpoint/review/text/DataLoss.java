package dev.holdpoint.review.text;

import dev.holdpoint.core.approval.AddressText;
import dev.holdpoint.core.approval.DataConfirmation;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.check.OrderSummary;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the resources whose addresses an approver must type, and asks for them. */
public final class DataLoss {
    private DataLoss() {}

    /**
     * At tier critical: destroyed or replaced resources that store data, keys or secrets, or whose type is unknown and so may; and
     * resources that overwrite data. The addresses are redacted as in the review.
     */
    public static List<String> toConfirm(ReviewModel model) {
        if (model.verdict().tier() != Tier.CRITICAL || model.verdict() instanceof Verdict.Refused) {
            return List.of();
        }
        Stream<String> destroyed = new LostResources(model)
                .destroyed().stream()
                        .filter(one ->
                                !one.facts().known() || one.facts().holds().stateful())
                        .map(one -> model.redactor().address(one.action().address()));
        Stream<String> overwritten = model.verdict().findings().stream()
                .filter(finding -> finding.rule().equals("data-overwritten"))
                .map(Finding::address);
        return DataConfirmation.of(Stream.of(
                        destroyed,
                        overwritten,
                        OrderSummary.emptied(model.seen()).map(model.redactor()::address))
                .flatMap(it -> it)
                .distinct()
                .toList());
    }

    /** A paragraph that lists the addresses, with a line end; empty if there are none. */
    static String request(List<String> addresses) {
        return addresses.isEmpty()
                ? ""
                : "**This plan destroys data. " + AddressText.REQUEST
                        + (addresses.size() == 1 ? " this address:** " : " each of these addresses:** ")
                        + addresses.stream().map(MarkdownText::code).collect(Collectors.joining(", ")) + "\n";
    }
}
