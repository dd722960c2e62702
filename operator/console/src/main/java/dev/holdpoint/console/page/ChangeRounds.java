package dev.holdpoint.console.page;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.console.data.ChangeRow;
import dev.holdpoint.console.data.GitSnapshot;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.ledger.Proven;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A change's rounds, and the review of the chosen one.
 *
 * @param review HTML; empty if Git does not have it
 * @param missing why there is no review
 * @param findings of the current round, shown in place of a missing review
 */
record ChangeRounds(
        int shown,
        boolean earlier,
        boolean several,
        List<Choice> tabs,
        String review,
        String missing,
        List<FindingStatus> findings) {
    private static final int MAX_TABS = 20;

    /**
     * @param entries the ledger's entries about this change
     * @param asked zero for the current round
     */
    static ChangeRounds of(ChangeRow change, ChangeStatus status, GitSnapshot git, List<Proven> entries, int asked) {
        int current = Objects.requireNonNullElse(status.round, 1);
        int shown = asked < 1 || asked > current ? current : asked;
        boolean planned = status.plan != null && Objects.equals(status.plan.round, shown);
        Optional<String> review = entries.reversed().stream()
                .filter(it -> it.entry().field("Round").equals(Integer.toString(shown)))
                .flatMap(it -> git.reviewInLedger(it.entry()).stream())
                .findFirst()
                .or(() -> planned
                        ? git.reviewOnBranch(new ChangeId(change.namespace(), change.name()), status.plan.review)
                        : Optional.empty());
        List<FindingStatus> findings =
                status.findings == null && status.permission != null ? status.permission.capabilities : status.findings;
        return new ChangeRounds(
                shown,
                shown < current,
                current > 1,
                IntStream.rangeClosed(Math.max(1, current - MAX_TABS + 1), current)
                        .mapToObj(round -> new Choice("?round=" + round, "Round " + round, round == shown))
                        .toList(),
                review.map(ReviewHtml::of).orElse(""),
                review.isPresent() ? "" : whyMissing(git, shown < current || change.hasEnded(), planned),
                review.isEmpty() && shown == current ? findings : null);
    }

    private static String whyMissing(GitSnapshot git, boolean over, boolean planned) {
        if (!over && !planned) {
            return "This round has no plan yet.";
        }
        if (git.problem().isPresent()) {
            return "The review cannot be read from Git at the moment.";
        }
        return over
                ? "This round has no review in Git. The ledger keeps only those of approved and refused plans."
                : "The change's branch does not have the review that the status names. If it was just published,"
                        + " reload in a moment.";
    }
}
